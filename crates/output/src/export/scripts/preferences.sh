# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
count=0 kept=''

# Keeps a preference of an earlier run that the plan relies on. Arguments: id, name.
keep() {
  id=$1 name=$2 context="$2: "
  identify
  kept="$kept $vm" context=''
}

# Counts the VM, and stops unless it runs where the plan expects it.
check_vm() {
  context="$name: " count=$((count + 1))
  identify
  locate
  [ "$state $at" = "running $from" ] ||
    stop "The VM is $state on ${at:-no host}, but should be running on $from." \
      'Import a new inventory and export the script again.'
}

# Arguments: id, name, current host, restart host.
prefer() {
  id=$1 name=$2 from=$3 to=$4
  check_vm
  check_target
  add_preference
  printf '%srestarts on %s if %s fails\n' "$context" "$to" "$from"
  context=''
}

main() {
  undo=''
  for option; do
    case $option in
    --dry-run) dry_run=yes ;;
    --undo) undo=yes ;;
    *) stop "Unknown option $option. The options are --dry-run and --undo." ;;
    esac
  done
  prepare
  [ -n "$undo" ] || steps
  check_preferences
  if [ -n "$dry_run" ]; then
    echo 'Dry run: all checks passed. Nothing was changed.'
  else
    replace_preferences
    if [ -n "$undo" ]; then echo "Done. Headroom's preferences are removed."; else echo "Done. Preferences set: $count."; fi
  fi
}
