## Cluster nodes that leave. pcs destroys such a node, sends corosync.conf to the others, reloads Corosync, and
## deletes the node from the CIB. If the last step is missing, Pacemaker must fence the node after the next restart.

readonly RELOAD_ATTEMPTS=30

# vacate NODE...: shows what moves, and then moves it off the nodes. Stops first if anything could stay behind.
# shellcheck disable=SC2034  # on_exit reads CHANGED
vacate() {
    local nodes
    read_present
    read_status state.xml || stop "Cannot read what runs on $*. 'pcs status' shows why."
    must helper vacatable before.xml state.xml "$@"
    mapfile -t nodes <output
    if ((${#nodes[@]} == 0)); then return; fi
    cp before.xml new.xml
    run_pcs node standby "${nodes[@]}"
    predict_effects
    capture helper interrupted before.xml effects || true
    say "Putting ${nodes[*]} into standby."
    if [[ -s effects ]]; then say "$(cat effects output)"; fi
    CHANGED="Not finished. corosync.conf is unchanged. To end the standby, run: pcs node unstandby ${nodes[*]@Q}"
    live_pcs node standby "${nodes[@]}"
    wait_until_stable "the resources have left ${nodes[*]}."
    must helper empty-nodes state.xml "${nodes[@]}"
}

# resume_removal NODE...: follows a "pcs cluster node remove" that has failed in a running cluster.
resume_removal() {
    local later=$CHANGED
    read_corosync_conf
    capture helper unlisted present.conf "$@" || stop "$(<output)"
    say 'pcs has stopped half way. The script does the remaining steps.'
    forget_cluster_nodes "$@"
    CHANGED=$later
}

# Succeeds unless the running Corosync is known to lack all given nodes.
corosync_may_count() {
    capture corosync-cmapctl nodelist.node || return 0
    sed 's/.* = //' output >counted
    grep -qxF "${@/#/--regexp=}" counted
}

# Corosync refuses a reload while its membership changes. With a quorum device, that can take 30 seconds.
reload_corosync() {
    local attempt
    say 'Reloading Corosync.'
    for ((attempt = 1; attempt < RELOAD_ATTEMPTS; attempt++)); do
        if capture pcs cluster reload corosync; then return; fi
        sleep 2
    done
    must pcs cluster reload corosync
}

# forget_cluster_nodes NODE...: does the last steps of pcs for nodes that corosync.conf no longer lists.
forget_cluster_nodes() {
    local name
    CHANGED="Not finished. corosync.conf no longer lists $*, but the CIB does, and the running Corosync may. \
Keep the fence devices until you finish: $TO_FINISH."
    if corosync_may_count "$@"; then
        must pcs cluster sync
        reload_corosync
    fi
    for name in "$@"; do must crm_node --force --remove "$name"; done
    CHANGED="Stopped after the removal of $* was complete. For the remaining changes, $TO_FINISH."
    say "Removed from the CIB: $*"
}

# Sets DEPARTED to the unwanted cluster nodes that are in the CIB, but no longer in corosync.conf.
find_departed() {
    must helper departed-nodes before.xml new.xml
    mapfile -t DEPARTED <output
    if ((${#DEPARTED[@]} == 0)); then return; fi
    read_status state.xml
    must helper gone state.xml "${DEPARTED[@]}"
}

# Precedes each push, which may remove the fence devices of these nodes.
forget_departed_before_push() {
    find_departed
    if ((${#DEPARTED[@]} == 0)); then return; fi
    forget_cluster_nodes "${DEPARTED[@]}"
    reread before.xml "${DEPARTED[@]}"
    complete_copy
}

forget_departed_before_outage() {
    if ((${#REMOVED_NODES[@]} == 0)); then return; fi
    read_present
    read_corosync_conf
    cp before.xml new.xml
    find_departed
    if ((${#DEPARTED[@]})); then forget_cluster_nodes "${DEPARTED[@]}"; fi
}
