## What a run has done to services and nodes. A change script keeps files for verify in the caller's folder:
## RECORD.xml is the status before its first change, RECORD.stops names the resources that the plan stops,
## RECORD.nodes has the new and readdressed nodes, and RECORD.done names the functions whose changes are complete.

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

# report_status EARLIER-STATUS: fails if something is down that is not in the file "stops", or if a node was fenced.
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
    must helper announced-stops effects
    cp output stops
    cp output "$RECORD.stops"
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

# shellcheck disable=SC2034  # on_exit reads CHANGED
verify_change() {
    local name
    CHANGED='The change is not verified. verify itself changes nothing.'
    if [[ -e $RECORD.stops ]]; then cp "$RECORD.stops" stops; fi
    if [[ ! -e $RECORD.xml ]]; then say 'The status before the change is unknown, so everything must run now.'; fi
    wait_for_complete_configuration
    require_new_nodes_answer
    report_status "$RECORD.xml"
    for name in "${FUNCTIONS[@]}"; do
        if contains "$name" build verify back || grep -qsxF "$name" "$RECORD.done"; then continue; fi
        stop "This script's $name has not finished in this folder. Run it, or run verify where it ran."
    done
}
