## Change scripts: what their functions corosync, outage and join call.

# untouched OPTION VALUE...: stops if an option in corosync.conf has neither the old nor the new design's value.
untouched() {
    if [[ -n ${OVERWRITE-} ]]; then return; fi
    printf '%s\n' "${@:2}" >expected
    if sed -n "s/^\s*$1:\s*//p" "$COROSYNC_CONF" | grep -vxFf expected >output; then
        stop "$1 has the unexpected value $(<output). OVERWRITE=yes replaces it."
    fi
}

# Succeeds if an operator has put the cluster into maintenance mode.
is_in_maintenance() {
    capture crm_attribute --type crm_config --name maintenance-mode --query --quiet &&
        grep -qixE 'true|on|yes|y|1' output
}

# Succeeds if a CIB has the rule that keeps new cluster nodes empty.
has_joining_rule() {
    grep -q 'id="joining-nodes"' "$1"
}

# Pushes what new cluster nodes need before they join, unless an earlier call has done that.
# shellcheck disable=SC2034  # on_exit reads CHANGED
prepare_for_joining() {
    read_present
    if has_joining_rule before.xml; then return; fi
    must helper start-change before.xml new.xml
    run_commands for_joining
    complete_copy
    CHANGED='Stopped while the fencing of the new nodes was being configured. Run join again.'
    push_stage new.xml
    wait_until_stable 'the fencing of the new nodes is configured.'
}
