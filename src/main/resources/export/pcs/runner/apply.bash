## Applying the plan. CHANGED is the message for a stop at this moment; it is empty while nothing has been changed.

# Matches the objects that only an interrupted run leaves in a configuration.
readonly UNFINISHED='id="(joining|[^"]*-stopped-for-removal|[^"]*-held-for-stage)"'

# Saves the configuration before its first change, and logs the rollback command in case the script is killed.
keep_former() {
    if [[ -e $FORMER || -n $OFFLINE && ! -e $OFFLINE ]]; then return; fi
    cp before.xml "$FORMER"
    helper changed-settings before.xml new.xml >"$FORMER.settings"
    capture cp hidden "$RUN_DIR" || true
    if is_change; then say "The present configuration is saved as $FORMER."; else show_way_back >/dev/null; fi
}

# finished_backup FILE...: prints this run's backup, or the last file if an interrupted run has preceded this one.
finished_backup() {
    local file=$FORMER
    if grep -qE "$UNFINISHED" "$file"; then file=$(grep -LE "$UNFINISHED" "$@" | tail -n 1) || true; fi
    printf '%s' "${file:-$FORMER}"
}

show_way_back() {
    local file prefix=${RUN_DIR%-*-*}
    local saved=("$prefix"-????????T??????-????/former.xml)
    if [[ ! -e $FORMER ]]; then return; fi
    if is_change; then
        file=$(finished_backup "$START_DIR"/former-*.xml)
        say "To roll back (shows a plan first): bash ${SELF@Q} back ${file@Q}"
        return
    fi
    file=$(finished_backup "${saved[@]}")
    say "To roll back (shows a plan first): bash ${SELF@Q}${OFFLINE:+ --offline ${OFFLINE@Q}} --back ${file@Q}"
    if ((${#JOINING[@]})); then
        say 'Nodes that have joined keep their key. After a rollback, add them again with --keys-in-place.'
    fi
    say "Backup folders $prefix-DATE-XXXX, which contain the cluster's passwords: ${#saved[@]}. \
Delete those that you no longer need for a rollback."
}

# push_stage FILE: pushes the differences between the present configuration and that file.
push_stage() {
    capture crm_diff --no-version -o before.xml -n "$1" || live_pcs cluster cib-push "$1" diff-against=before.xml
}

# end_stage FILE: makes that configuration the base of the next push, unless the cluster's differs from it.
end_stage() {
    reread "$1"
    cp "$1" before.xml
}

# Lets rules read copies of the node attributes whose writers the plan removes.
hold_attributes() {
    CHANGED="Stopped while rules read copies of node attributes. To finish, $TO_FINISH. Or roll back."
    push_stage stage-held.xml
    end_stage stage-held.xml
}

# Applies everything but the rules that need a node attribute, and waits for that attribute.
start_writers() {
    CHANGED="Stopped before the last stage: the rules that wait for a node attribute are not in effect. \
Fix the cause and $TO_FINISH, or roll back."
    push_stage stage-early.xml
    wait_until_stable 'the resources that write node attributes have started.'
    helper attributes new.xml 2>&1 | tee -a "$RUN_DIR/log" >&2 || exit 1
    end_stage stage-early.xml
}

# Stops the resources that the plan removes, in the present configuration and therefore with their present timeouts.
stop_leaving() {
    must helper leaving before.xml new.xml leaving.xml
    CHANGED="Stopped during the removal of: $LEAVING. These may be disabled, and their dependents stopped. \
To finish, $TO_FINISH."
    push_stage leaving.xml
    wait_until_stable "the resources to be removed have stopped: $LEAVING"
    capture helper inactive state.xml "$LEAVING" ||
        stop "Not removed, because still running: $(<output). 'crm_mon -1rf' shows why."
    end_stage leaving.xml
}

# shellcheck disable=SC2034  # on_exit reads CHANGED
push() {
    require_stable
    forget_departed_before_push
    if [[ -z $OFFLINE ]]; then must helper stages before.xml new.xml; fi
    keep_former
    if [[ -e stage-held.xml ]]; then hold_attributes; fi
    if [[ -n $LEAVING ]]; then stop_leaving; fi
    # Earlier steps take time, during which a new node may have gone down.
    if [[ -n $CHANGED && -z $OFFLINE ]]; then require_connections new.xml; fi
    CHANGED="Stopped while the configuration was being applied: \
it is applied completely or not at all${LEAVING:+ (apart from stopping $LEAVING and dependents)}. \
Check with $TO_CHECK."
    if [[ -e stage-early.xml ]]; then
        start_writers
        CHANGED="Stopped while the last stage was being applied. Check with $TO_CHECK."
    fi
    if [[ -z $OFFLINE ]]; then
        push_stage new.xml
    else
        cp new.xml "$OFFLINE.new"
        mv "$OFFLINE.new" "$OFFLINE"
        say "The configuration is in $OFFLINE."
    fi
    CHANGED="Stopped after the new configuration was applied. To check the cluster status, run $TO_VERIFY."
    forget_retired_nodes
}

wait_until_stable() {
    local timeout=${SETTLE_TIMEOUT:-600}
    say "Waiting until $1"
    crm_resource --wait --timeout="${timeout}s" ||
        stop "The cluster is not stable after $timeout s; 'crm_mon -1rf' shows why."
    read_status state.xml
}

wait_for_complete_configuration() {
    wait_until_stable 'the cluster is stable.'
    must cibadmin --query
    if grep -qE "$UNFINISHED" output; then
        stop "An earlier run did not finish. To see the remaining changes, $TO_FINISH."
    fi
}

verify_cluster() {
    wait_for_complete_configuration
    require_watchdogs present "${WATCHED[@]}"
    report_status state-before.xml
}

# Checks on the hosts whatever could stop the run later, or make its result unsafe.
check_before_changes() {
    if [[ -n $OFFLINE ]]; then return; fi
    if [[ -n $FRESH ]] && phase setup; then check_forming; fi
    if ! phase configure keys; then return; fi
    check_new_nodes
    require_watchdogs present "${WATCHED[@]}"
    if [[ $MODE == --check && -z $BACK ]]; then show helper other-watchdogs new.xml "${WATCHED[@]}"; fi
}

apply() {
    if phase configure keys; then require_approval; fi
    check_before_changes
    if phase configure keys; then
        if is_live; then require_same_plan; fi
        if [[ -z $OFFLINE ]] && ! is_change; then say "The log of this run is $RUN_DIR/log."; fi
    fi
    if [[ -n $FRESH$NEEDS_AUTH ]]; then form_cluster; fi
    if ((${#JOINING[@]})); then join_nodes; fi
    if phase configure; then push; fi
    if phase configure verify && [[ -z $OFFLINE ]]; then verify_cluster; fi
    show_way_back
}
