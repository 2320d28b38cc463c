## What a run has done to services and nodes. A change script keeps files for verify in the caller's folder:
## RECORD.xml is the status before its first change, RECORD.plan has the actions that the plan has shown,
## RECORD.nodes has the new and readdressed nodes, RECORD.restarts has the connections that must leave an old address,
## and RECORD.done names the functions whose changes are complete.

# Prints the nodes that were fenced during a run that stops early.
report_fencing() {
    if [[ -z $CHANGED || -n $REPORTED || ! -s state-before.xml ]] || ! is_live; then return; fi
    if timeout 20 crm_mon -1r --output-as=xml >state.xml 2>/dev/null &&
        capture helper fenced state.xml state-before.xml; then
        if [[ -s output ]]; then say "$(<output)"; fi
    else
        say "The cluster status cannot be read. To see whether a node was fenced, run 'pcs stonith history'."
    fi
}

# report_status EARLIER-STATUS: fails if something is down or was fenced that is not in the file "announced".
report_status() {
    REPORTED=yes
    show helper running state.xml "$@"
}

# Precedes each function that changes the cluster. The cluster may be stopped, so its status can be unknown.
remember_status() {
    if ! read_status state-before.xml 2>/dev/null; then
        rm state-before.xml
    elif [[ ! -e $RECORD.xml ]]; then
        cp state-before.xml "$RECORD.xml"
    fi
}

remember_function() {
    echo "$1" >>"$RECORD.done"
}

remember_plan() {
    must helper new-connections before.xml new.xml state-before.xml
    cp output "$RECORD.nodes"
    must helper awaited-restarts before.xml new.xml state-before.xml
    cat output >>"$RECORD.restarts"
    cat effects >>"$RECORD.plan"
    read_announcements effects
}

# read_announcements PLAN
read_announcements() {
    must helper announcements "$1"
    mv output announced
}

# Ends a push after fencing that the plan has shown. A rollback would restore the state that needed the fencing.
# shellcheck disable=SC2034  # on_exit reads CHANGED and FORMER
exit_if_fenced() {
    must helper fenced state.xml state-before.xml
    if [[ ! -s output ]]; then return; fi
    CHANGED='The change is applied. push exits with 1 after any fencing, even if the plan has shown it.' FORMER=''
    exit 1
}

# Pacemaker notices a lost connection only with its next monitor, so the status can look healthy until then.
require_new_nodes_answer() {
    local name address port
    if [[ -n ${SKIP_REMOTE_CHECK-} || ! -e $RECORD.nodes ]]; then return; fi
    while read -r name && read -r address && read -r port && read -r _; do
        port_answers "$address" "$port" ||
            stop "$name does not answer at $address, port $port. Restore that at once, or Pacemaker fences $name."
    done <"$RECORD.nodes"
}

# require_finished_before FUNCTION: the functions that precede it must have changed the cluster.
require_finished_before() {
    local name
    for name in "${FUNCTIONS[@]}"; do
        if [[ $name == "$1" ]]; then return; fi
        if [[ $name == build ]] || grep -qsxF "$name" "$RECORD.done"; then continue; fi
        stop "This script's $name has not finished in this folder. Run it, or run $1 where it ran. \
If you made its changes in another way, $TO_FINISH."
    done
}

require_enabled_again() {
    local name
    for name in "${PAUSED[@]}"; do
        if capture helper inactive state.xml "$name"; then
            stop "$name does not run. If it is still disabled, run: pcs resource enable ${name@Q} --wait"
        fi
    done
}

# shellcheck disable=SC2034  # on_exit reads CHANGED
verify_change() {
    local status=0 name
    CHANGED='The change is not verified. verify itself changes nothing.'
    if [[ ! -e $RECORD.xml ]]; then say 'The status before the change is unknown, so everything must run now.'; fi
    wait_for_complete_configuration
    read_present
    if [[ -e $RECORD.plan ]]; then
        read_announcements "$RECORD.plan"
        show helper postponed before.xml "$RECORD.plan"
    fi
    require_new_nodes_answer
    (report_status "$RECORD.xml") || status=1
    require_finished_before verify
    must have_joined
    require_enabled_again
    must helper finished before.xml state.xml "$RECORD.restarts" "${REMOVED_NODES[@]}"
    for name in "${REMOVED_NODES[@]}"; do must is_forgotten "$name"; done
    exit "$status"
}
