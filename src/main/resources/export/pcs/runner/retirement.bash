## Remote and guest nodes that a push removes. Pacemaker lists such a node as offline until its state is deleted.

# Sets RETIRED to their names.
find_retired() {
    must helper retired-nodes before.xml new.xml
    mapfile -t RETIRED <output
    helper unused-daemons before.xml new.xml >daemon-advice
}

# Deletes the history of a node's connection. Fails if some of it remains.
# Pacemaker deletes it by itself, but not on cluster nodes that are in standby, in maintenance or offline.
clear_connection_history() {
    local history="lrm/lrm_resources/lrm_resource[@id='$1']"
    local is_offline="not(@crmd) or @crmd='offline' or @crmd='0'"
    if ! capture cibadmin --query --xpath "//node_state/$history"; then return 0; fi
    capture cibadmin --delete-all --force --xpath "//node_state[$is_offline]/$history" || true
    capture timeout 120 crm_resource --refresh --resource "$1" || true
    capture crm_resource --wait --timeout="${SETTLE_TIMEOUT:-600}s" || return 1
    ! capture cibadmin --query --xpath "//node_state/$history"
}

# Pacemaker would fence a node that has no state, but whose connection has a history. So the history is deleted first.
forget_retired_nodes() {
    local name
    if ((${#RETIRED[@]} == 0)); then return; fi
    wait_until_stable "the cluster no longer uses: ${RETIRED[*]}"
    for name in "${RETIRED[@]}"; do
        if capture helper inactive state.xml "$name" && clear_connection_history "$name"; then
            must crm_node --force --remove "$name"
        else
            say "Warning: the status still lists $name, because a cluster node has a history of its connection. \
Do not run 'crm_node --remove' before 'crm_resource --refresh --resource $name' has succeeded." >&2
        fi
    done
    if [[ -s daemon-advice ]]; then say "$(<daemon-advice)"; fi
}
