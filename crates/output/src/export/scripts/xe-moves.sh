# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
prepare() {
  xe host-list --minimal >/dev/null || stop 'Cannot reach the pool. Run this script on its coordinator.'
}

parameter() {
  xe vm-param-get uuid="$vm" param-name="$1"
}

identify() {
  if [ -n "$id" ]; then set -- uuid="$id"; else set -- name-label="$name"; fi
  found "$(xe vm-list "$1" is-control-domain=false --minimal)"
}

# A halted VM is on no host, so its home server counts as its place.
locate() {
  state=$(parameter power-state) || stop 'Cannot read the state of the VM.'
  if [ "$state" = halted ]; then state=stopped; fi
  if [ "$state" = running ]; then host=$(parameter resident-on); else host=$(parameter affinity); fi
  case $host in
  '' | '<'*) if [ "$state" = stopped ]; then at=$from; else at='an unknown host'; fi ;;
  *) at=$(xe host-param-get uuid="$host" param-name=name-label) ;;
  esac
  if [ "$state" != running ] && [ "$mode" != stopped ]; then at=''; fi
  operations=$(parameter current-operations)
  if [ -n "$operations" ]; then state=busy; fi
}

check_target() {
  target_uuid=$(xe host-list name-label="$to" --minimal)
  case $target_uuid in *,*) stop "Several hosts are named $to." ;; '') bad_target ;; esac
  [ "$(xe host-param-get uuid="$target_uuid" param-name=enabled)" = true ] || bad_target
}

can_move() { :; }

# A USB or PCI device belongs to one host, so the VM would stay down.
check_move() {
  [ "$mode" = restart ] || return 0
  devices=$(xe vusb-list vm-uuid="$vm" --minimal 2>/dev/null) || devices=''
  address=$(xe vm-param-get uuid="$vm" param-name=other-config param-key=pci 2>/dev/null) || address=''
  case $address in */*:*) devices=$address ;; esac
  [ -z "$devices" ] || stop "The VM has a USB or PCI device of $from, and may not start on $to. Move it by hand."
}

migrate() {
  case $mode in
  live*) xe vm-migrate uuid="$vm" host-uuid="$target_uuid" live=true ;;
  stopped) xe vm-param-set uuid="$vm" affinity="$target_uuid" ;;
  quick)
    xe vm-suspend uuid="$vm" || return
    xe vm-resume uuid="$vm" on="$to" || stop 'The VM is suspended. Resume it, then run this script again.'
    ;;
  restart)
    xe vm-shutdown uuid="$vm" || return
    xe vm-start uuid="$vm" on="$to" || stop 'The VM is shut down. Start it, then run this script again.'
    ;;
  esac
}
