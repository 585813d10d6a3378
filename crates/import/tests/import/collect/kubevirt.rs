//! Tests of `kubevirt.sh`. The fixture follows the API references of kubevirt.io/v1 and Kubernetes'
//! `Node`.

use super::{MockTool, assert_safe, script, summary};

const FIXTURE: &str = r#"
@@ list
{"kind":"List","items":[
{"kind":"Node","metadata":{"name":"k1","labels":{"kubevirt.io/schedulable":"true","kubernetes.io/hostname":"k1"}},"status":{"capacity":{"cpu":"32","memory":"64Gi"}}},
{"kind":"Node","metadata":{"name":"k2","labels":{"kubevirt.io/schedulable":"true"}},"status":{"capacity":{"cpu":"32","memory":"64Gi"}}},
{"kind":"Node","metadata":{"name":"k3","labels":{"kubevirt.io/schedulable":"true"}},"status":{"capacity":{"cpu":"32","memory":"64Gi"}}},
{"kind":"VirtualMachine","metadata":{"name":"db","namespace":"prod"},"spec":{"runStrategy":"Always",
 "template":{"spec":{"volumes":[{"name":"root","dataVolume":{"name":"db"}}],"domain":{"cpu":{"cores":2},"memory":{"guest":"8Gi"}}}}},
 "status":{"printableStatus":"Running"}},
{"kind":"VirtualMachineInstance","metadata":{"name":"db","namespace":"prod"},
 "spec":{"volumes":[{"name":"root","dataVolume":{"name":"db"}}],"domain":{"cpu":{"cores":2},"memory":{"guest":"8Gi"}}},
 "status":{"nodeName":"k1","phase":"Running","conditions":[{"type":"LiveMigratable","status":"True"}]}},
{"kind":"Pod","metadata":{"name":"cache"},"spec":{"nodeName":"k2","containers":[{"resources":{"requests":{"cpu":"100m","memory":"500Mi"}}}]}},
{"kind":"Pod","metadata":{"name":"queue"},"spec":{"nodeName":"k3","containers":[{"resources":{"requests":{"cpu":"100m","memory":"500Mi"}}}]}},
{"kind":"VirtualMachineClusterInstancetype","metadata":{"name":"u1.small"},"spec":{"cpu":{"guest":1},"memory":{"guest":"2Gi"}}}]}"#;

#[test]
fn unsafe_clusters_are_never_safe() {
    if !test_support::require_tool("jq") {
        return;
    }
    let cluster =
        MockTool::new("kubevirt", "kubectl", r#"[ "$1" = get ] && cat files/list"#, FIXTURE);
    let script = script("kubevirt.sh");
    assert_safe(&cluster.collect_plan(&script, &[]));
    for edit in [
        (r#"schedulable":"true"}"#, r#"schedulable":"false"}"#),
        ("Always", "Manual"),
        ("500Mi", "56Gi"),
        ("100m", "31900m"),
        (r#""cores":2"#, r#""cores":32,"dedicatedCpuPlacement":true"#),
        (r#""domain":{"#, r#""domain":{"resources":{"requests":{"memory":"65000Mi"}},"#),
        (r#""domain":{"#, r#""domain":{"devices":{"gpus":[{"name":"a","deviceName":"b"}]},"#),
        (r#""dataVolume":{"name":"db"}"#, r#""hostDisk":{"path":"/db.img","type":"Disk"}"#),
        (r#""volumes""#, r#""nodeSelector":{"kubernetes.io/hostname":"k1"},"volumes""#),
        (r#""status":"True""#, r#""status":"False","reason":"DisksNotLiveMigratable""#),
    ] {
        let summary = summary(&cluster.collect_plan(&script, &[edit]));
        assert!(!summary.status.recovers(), "{edit:?}: {summary:#?}");
    }
    cluster.check_secrets(
        &script,
        &[
            (
                r#"{"name":"root""#,
                r#"{"name":"init","cloudInitNoCloud":{"userData":"password: S3CRET"}},"#,
            ),
            (
                r#""namespace""#,
                r#""annotations":{"last-applied":"S3CRET"},"labels":{"token":"S3CRET"},"#,
            ),
            (r#""resources""#, r#""env":[{"name":"KEY","value":"S3CRET"}],"#),
            (r#""type":"Live"#, r#""message":"S3CRET","#),
            (r#""cpu":{"cores""#, r#""firmware":{"kernelBoot":{"kernelArgs":"S3CRET"}},"#),
        ],
    );
    cluster.check_failures(&script, &["get"]);
}
