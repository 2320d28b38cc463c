## Remote and guest nodes that a push removes. Pacemaker lists such a node as offline until its state is deleted.

# Sets RETIRED to their names.
find_retired() {
    must helper retired-nodes before.xml new.xml
    mapfile -t RETIRED <output
    helper unused-daemons before.xml new.xml >daemon-advice
}

# Succeeds only if cibadmin reports that nothing matches an XPath. After any other error, that is unknown.
is_absent() {
    local status=0 no_such_object=105
    capture cibadmin --query --xpath "$1" || status=$?
    ((status == no_such_object))
}

# Deletes the history of a node's connection. Fails if some of it remains.
# Pacemaker deletes it by itself, but not on cluster nodes that are in standby, in maintenance or offline.
clear_connection_history() {
    local history="lrm/lrm_resources/lrm_resource[@id='$1']"
    local is_offline="not(@crmd) or @crmd='offline' or @crmd='0'"
    if is_absent "//node_state/$history"; then return 0; fi
    capture cibadmin --delete-all --force --xpath "//node_state[$is_offline]/$history" || true
    capture timeout 120 crm_resource --refresh --resource "$1" || true
    capture crm_resource --wait --timeout="${SETTLE_TIMEOUT:-600}s" || return 1
    is_absent "//node_state/$history"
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
            say "Warning: the status still lists $name, because a cluster node may have a history of its connection. \
Do not run 'crm_node --remove' before 'crm_resource --refresh --resource $name' has succeeded." >&2
        fi
    done
    if [[ -s daemon-advice ]]; then say "$(<daemon-advice)"; fi
}
