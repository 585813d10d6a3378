#!/bin/bash
# etcd, kube-apiserver and kube-scheduler without kubelets. Nodes are plain objects, and a pod stands for a VM.
# Usage, as root: unshare --net --pid --fork --mount-proc kube-lab.sh FOLDER COLLECTOR
# For each FOLDER/N.before, it creates the objects, collects them, and creates the pods in N.after.
# It prints N, whether all of these pods were scheduled, and the link.
set -euo pipefail
[ $$ = 1 ]
cd "$1"
ip link set lo up
export HOME=$PWD KUBECONFIG=$PWD/config
openssl genrsa -out key 2048
echo 'lab,admin,1,system:masters' >tokens
echo '{"apiVersion":"v1","kind":"Config","current-context":"l","contexts":[{"name":"l","context":{"cluster":"l","user":"l"}}],
"users":[{"name":"l","user":{"token":"lab"}}],"clusters":[{"name":"l","cluster":{"server":"https://127.0.0.1:6443","insecure-skip-tls-verify":true}}]}' >config
etcd --unsafe-no-fsync >etcd.log 2>&1 &
kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=. --{bind,advertise}-address=127.0.0.1 --endpoint-reconciler-type=none \
  --token-auth-file=tokens --service-account-{,signing-}key-file=key --service-account-issuer=lab \
  --disable-admission-plugins=ServiceAccount,TaintNodesByCondition >api.log 2>&1 &
for _ in $(seq 60); do sleep 2; ! kubectl get namespace default >/dev/null 2>&1 || break; done
kube-scheduler --kubeconfig=config --leader-elect=false --secure-port=0 >scheduler.log 2>&1 &

# KubeVirt does not run, but the API server stores its objects for the collector.
for names in VirtualMachine:vm VirtualMachineInstance:vmi VirtualMachineInstancetype:vmf VirtualMachineClusterInstancetype:vmcf; do
  jq -n --arg kind "${names%:*}" --arg short "${names#*:}" '($kind + "s" | ascii_downcase) as $plural | {
    apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata: {name: "\($plural).kubevirt.io"},
    spec: {group: "kubevirt.io", scope: "Namespaced", names: {$kind, $plural, shortNames: [$short]}, versions: [{
      name: "v1", served: true, storage: true,
      schema: {openAPIV3Schema: {type: "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}'
done | kubectl create -f - >&2
kubectl wait --for=condition=Established crd --all >&2
kubectl api-resources >/dev/null

for before in *.before; do
  number=${before%.*}
  kubectl create --validate=false -f - <"$before" >&2
  link=$(sh "$2")
  kubectl create --validate=false -f - <"$number.after" >&2
  for _ in $(seq 120); do
    sleep 0.5
    scheduled=$(kubectl get pods -l restarted -o json |
      jq '[.items[].status.conditions[0].status] | if all then all(. == "True") else null end')
    [ "$scheduled" = null ] || break
  done
  echo "$number $scheduled $link"
  kubectl delete pods,vmi,nodes --all --force --wait=false >&2
done
