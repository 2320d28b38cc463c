## Cluster nodes that leave. pcs destroys such a node, sends corosync.conf to the others, reloads Corosync, and
## deletes the node from the CIB. If the last step is missing, Pacemaker must fence the node after the next restart.

readonly REMOVAL_ATTEMPTS=30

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
    # These nodes never return.
    sed -i '/ later$/d; /^    later: /d' effects
    capture helper interrupted before.xml effects || true
    say "Putting ${nodes[*]} into standby."
    if [[ -s effects ]]; then say "$(cat effects output)"; fi
    CHANGED="Not finished. corosync.conf is unchanged. To end the standby, run: pcs node unstandby ${nodes[*]@Q}"
    cat effects >>"$RECORD.plan"
    live_pcs node standby "${nodes[@]}"
    wait_until_stable "the resources have left ${nodes[*]}."
    must helper empty-nodes state.xml "${nodes[@]}"
}

# require_replaceable NODE...: precedes the first change if these nodes leave only after the push.
require_replaceable() {
    read_present
    read_status state.xml || stop "Cannot read what runs on $*. 'pcs status' shows why."
    if contains "$(crm_node --name)" "$@"; then stop 'This node leaves. Run the script on one that stays.'; fi
    must helper vacatable before.xml state.xml "$@"
    must helper spare-vote state.xml
}

# Until the push, the services of the leaving nodes have no other place.
require_pushed() {
    require_finished_before corosync
    read_present
    if has_joining_rule before.xml; then stop 'The new nodes cannot run resources yet. Run build and push first.'; fi
}

remove_unused_fencing() {
    read_stable_cluster
    push_commands after_removal "The nodes are removed, but their fencing may remain. To finish, $TO_FINISH."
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

# retry COMMAND...: stops if the command still fails after a minute.
retry() {
    local attempt
    for ((attempt = 1; attempt < REMOVAL_ATTEMPTS; attempt++)); do
        if capture "$@"; then return; fi
        sleep 2
    done
    must "$@"
}

# The controller can miss a removal although crm_node succeeds. The next DC would then put the node back in the CIB.
is_forgotten() {
    crm_node --list >known-nodes || return
    if cut -d' ' -f2 known-nodes | grep -xF -- "$1" >/dev/null; then
        echo "Pacemaker still knows $1. Until 'crm_node --list' omits it, run: crm_node --force --remove ${1@Q}"
        return 1
    fi
}

purge_node() {
    crm_node --force --remove "$1" && is_forgotten "$1"
}

# confirm_removal NODE...: follows "pcs cluster node remove" in a running cluster.
confirm_removal() {
    local name
    for name in "$@"; do capture is_forgotten "$name" || retry purge_node "$name"; done
}

# Precedes a push that may remove the fence devices of cluster nodes.
warn_of_present_nodes() {
    if [[ " ${FUNCTIONS[*]} " == *' push '*'corosync '* ]]; then return; fi
    if is_live && ! capture helper unlisted present.conf "${REMOVED_NODES[@]}"; then
        say "Warning: corosync.conf still lists a node that this change removes, so the push can leave it unfenced." >&2
        say "Finish the earlier numbered steps, and run build again." >&2
    fi
}

# forget_cluster_nodes NODE...: does the last steps of pcs for nodes that corosync.conf no longer lists.
forget_cluster_nodes() {
    local name
    CHANGED="Not finished. corosync.conf no longer lists $*, but Corosync and Pacemaker may still count it. \
Keep the fence devices until you finish: $TO_FINISH."
    if corosync_may_count "$@"; then
        must pcs cluster sync
        # Corosync refuses a reload while its membership changes. With a quorum device, that can take 30 seconds.
        say 'Reloading Corosync.'
        retry pcs cluster reload corosync
    fi
    for name in "$@"; do retry purge_node "$name"; done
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
