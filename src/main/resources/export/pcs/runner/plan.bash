## The plan and its approval

# The values of IMPACT, which are also the exit statuses of "helper plan"
readonly NO_CHANGE=0 ONLY_ADDS=3 CHANGES=4 REMOVES=5

# Precedes each plan and push, because a push aborts the present transition. If that migrates a VM, its guest is fenced.
require_stable() {
    local timeout=${SETTLE_TIMEOUT:-600}
    if ! is_live || [[ -n $ACCEPTS_PENDING ]] || capture crm_resource --wait --timeout=3s; then return; fi
    say "Pacemaker has pending actions. Waiting up to $timeout s (SETTLE_TIMEOUT) until the cluster is stable."
    if capture crm_resource --wait --timeout="${timeout}s"; then return; fi
    say "$(<output)
The cluster is not stable after $timeout s. A push interrupts these actions, which can cause fencing." >&2
    if [[ ${CONFIRM_PENDING-} != yes ]]; then
        [[ -t 0 ]] || stop "Wait for them. If this change is what lets them finish, set CONFIRM_PENDING=yes."
        ask_for continue 'Continue anyway?'
    fi
    ACCEPTS_PENDING=yes
}

# Writes what Pacemaker would do to the file "effects".
predict_effects() {
    capture helper predict before.xml new.xml leaving.xml || stop "$(cat output && helper unmanaged state-before.xml)"
    mv output effects
}

# Prints the effects that interrupt a resource or a node, without the nodes on which they happen.
interruptions() {
    sed -nE '/ later$/s/ +\(/(later) /
        s/^  > (Stop|Restart|Move|Migrate|Demote|Recover|Fence \([a-z]+\)) +([^ ]+).*/\1 \2/p' effects | sort
}

note_cluster_status() {
    read_status state-before.xml
    find_retired
    find_departed
    helper stopped state-before.xml "${RETIRED[@]}" "${DEPARTED[@]}" >>notes
    if ! is_change && [[ $(systemctl is-enabled pacemaker 2>/dev/null) == disabled ]]; then
        echo "  ! the cluster does not start at boot on this node;" \
            "to change that, run 'pcs cluster enable --all'" >>notes
    fi
}

# Sets LEAVING to the resources that must stop before the push removes them.
find_leaving() {
    must helper removed before.xml new.xml
    LEAVING=$(<output)
    find_retired
    capture helper managed state-before.xml "$LEAVING ${RETIRED[*]}" ||
        stop "The cluster cannot stop these resources for removal, because they are unmanaged: $(<output). \
Manage them again, or end maintenance mode."
}

# Shows the plan, and sets IMPACT and PLAN_CODE.
show_plan() {
    if has_status; then note_cluster_status; fi
    helper plan before.xml new.xml >changes || IMPACT=$?
    if [[ -s corosync-differences || -n $BACK ]] || is_change; then
        sed -i "s/^Nothing to do: .*/Nothing to do in Pacemaker's configuration./" changes
    fi
    say "$(cat notes changes)"
    ((IMPACT == NO_CHANGE || IMPACT >= ONLY_ADDS)) || stop 'The configurations could not be compared.'
    if [[ -n $FRESH ]]; then
        if ((IMPACT == NO_CHANGE)); then IMPACT=$ONLY_ADDS; fi
        declare -f form >>changes
    fi
    if ((IMPACT == NO_CHANGE)); then return; fi
    : >effects
    if has_status; then
        find_leaving
        predict_effects
    fi
    interruptions >approved
    PLAN_CODE=$(cat changes approved | sha256sum | cut -c1-8)
    if ! capture helper interrupted before.xml effects && ((IMPACT < CHANGES)); then IMPACT=$CHANGES; fi
    if has_status && [[ ! -s effects ]]; then echo '  Pacemaker would not start, stop or move anything.' >effects; fi
    { cat effects output && plan_footer; } >summary
    if [[ -s summary ]]; then say "$(<summary)"; fi
}

plan_footer() {
    if [[ -z $BACK ]] && grep -q '^      [~-]' changes; then
        echo "Old values come from the cluster and may have been set manually. To keep one, add it to the design."
    fi
    if [[ -z $BACK ]] && ((${#FORCED[@]})); then printf '  ! %s\n' "${FORCED[@]}"; fi
    helper address-advice before.xml new.xml state-before.xml
    if is_change; then return; fi
    helper advice new.xml
    echo "Code of this plan: $PLAN_CODE"
}

# Warns if the plan adds a stage although the cluster has no resource of the preceding one.
warn_of_skipped_stage() {
    local name stage=1 preceding='<primitive '
    for name in "${LATER_STAGES[@]}"; do
        if ! grep -qF -e "$preceding" -e " id=\"$name\"" before.xml; then
            say "WARNING: Stage $stage is not deployed, and $name cannot start before the tasks that follow it."
            say "  Unless these tasks are done, first run the script from 'quorate export --stage $stage'."
            touch warned
            return
        fi
        preceding=" id=\"$name\"" stage=$((stage + 1))
    done
}

# Stops unless an option or the administrator at the terminal approves the plan.
require_approval() {
    local word=yes verb=changes hint="use --yes=$PLAN_CODE to apply this plan."
    if ((IMPACT == REMOVES)); then word=remove verb=removes; fi
    case $APPROVAL in
        "$PLAN_CODE" | all) ;;
        additions) ((IMPACT == ONLY_ADDS)) || stop "This plan $verb existing objects: $hint" ;;
        ?*) stop "The plan has changed and no longer has the code $APPROVAL." ;;
        *)
            if [[ -t 0 ]]; then
                ask_for "$word" 'Apply this plan?'
            elif ((IMPACT == ONLY_ADDS)); then
                say 'Continuing without a terminal: this plan is a first build or only adds.'
            else
                stop "There is no terminal to ask for approval: $hint"
            fi
            ;;
    esac
}

# ask_for WORD QUESTION
ask_for() {
    local answer='' typed=''
    printf '%s Type "%s" to continue: ' "$2" "$1" >&2
    # bash notices a Ctrl-C that comes just before read only when read returns, so read has a timeout.
    until read -rt 2 typed || (($? <= 128)); do answer+=$typed; done
    [[ $answer$typed == "$1" ]] || stop 'Not changed.'
}

# reread EXPECTED [JOINED-NODE]...: reads the configuration again, and stops if it differs from the expected one.
reread() {
    cp "$1" expected.xml
    rm before.xml
    read_present
    capture helper unchanged expected.xml before.xml "${@:2}" || stop "$(<output) $TO_REPLAN to see the new plan."
}

# The configuration or the status of a node may have changed while the script waited for approval.
require_same_plan() {
    require_stable
    reread before.xml
    complete_copy
    predict_effects
    if interruptions | grep -vxFf approved >output; then
        stop "The cluster has changed since the plan. Pacemaker would now also do this: $(paste -sd, output). \
$TO_REPLAN to see the whole plan."
    fi
}
