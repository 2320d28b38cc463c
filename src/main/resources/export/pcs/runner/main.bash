## The course of a run

# Says what has changed if the run stops early. Keeps the folder of the run only if that is needed for a rollback.
on_exit() {
    local status=$?
    trap '' INT TERM HUP PIPE
    set +e
    progress ''
    if [[ $status != 0 && $status$MODE != 3--plan ]]; then
        report_fencing
        say "${CHANGED:-Stopped${CURRENT_STEP:+ at: $CURRENT_STEP}. Nothing has been changed.}${ADVICE:+ $ADVICE}"
        if [[ -n $FORMING ]]; then explain_interrupted_forming "$status"; fi
        show_way_back
    fi >&2
    rm -rf "$RUN_DIR/work"
    if is_change || [[ ! -e $FORMER && ($status == 0 || -z $CHANGED) ]]; then rm -rf "$RUN_DIR"; fi
}

# shellcheck disable=SC2317  # configuration calls the inner functions
dry_run() {
    local name
    for name in "${SECRETS[@]}"; do local "$name=@$name@"; done
    heading() { printf '    # %s\n' "$1"; }
    new() { printf '    pcs -f new.xml%s\n' "$(printf ' %q' "$@")"; }
    new_xml() { printf '    CIB_file=new.xml cibadmin --modify --allow-create -o %q --xml-text %q\n' "$@"; }
    new_cib() { printf '    CIB_file=new.xml cibadmin --replace -o configuration --xml-pipe <<\\XML\n%s\nXML\n' "$1"; }
    if phase auth; then declare -f auth; fi
    if phase setup; then declare -f form; fi
    if [[ -n $BACK ]]; then
        echo "    cp ${BACK@Q} new.xml"
    elif phase configure; then
        configuration
    fi
    if phase configure && [[ -z $OFFLINE ]]; then echo '    pcs cluster cib-push new.xml diff-against=before.xml'; fi
}

# enter_work_folder PARENT
# shellcheck disable=SC2034  # other parts of the runner read SELF and PYTHON
enter_work_folder() {
    local parent
    SELF=$(realpath -- "$0")
    parent=$(realpath -- "$1")
    RUN_DIR=$(mktemp -d "$parent/${CLUSTER//[^A-Za-z0-9_.-]/_}-$(date +%Y%m%dT%H%M%S)-XXXX")
    FORMER=$RUN_DIR/former.xml
    trap on_exit EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
    trap 'exit 129' HUP
    mkdir "$RUN_DIR/work"
    cd "$RUN_DIR/work" || exit
    # Use the interpreter of pcs: RHEL 8 has no python3 by default.
    PYTHON=$(sed -n '1s/^#! *\([^ ]*python[^ ]*\).*/\1/p' "$(type -P pcs || echo /dev/null)")
    write_python_modules
}

show_whole_plan() {
    if [[ -n $FRESH ]]; then
        show_forming
    elif can_form && [[ -z $OFFLINE$BACK ]]; then
        compare_corosync
    fi
    show_plan
    if [[ -s corosync-differences ]]; then say "$(<corosync-differences)"; fi
    if ((${#JOINING[@]})); then say "Joining: ${JOINING[*]} (pcsd distributes the key)"; fi
}

# shellcheck disable=SC2034  # other parts of the runner read the advice
run_guarded() {
    TO_REPLAN='Run the script again' TO_FINISH='run the script again for a new plan'
    TO_CHECK=--plan TO_VERIFY="'${0##*/} --phase verify'" TO_CONFIRM=--confirm-watchdog
    read_arguments "$@"
    if [[ $MODE == --dry-run ]]; then
        dry_run
        return
    fi
    enter_work_folder "${BACKUP_DIR:-${HOME:-/root}}"
    check_preconditions
    if phase configure keys; then
        build
        find_joining
        if [[ $MODE != --check ]]; then show_whole_plan; fi
        if [[ -z $BACK ]]; then warn_of_skipped_stage; fi
        find_watched
    fi
    case $MODE in
        --check)
            check_before_changes
            if [[ -e warned ]]; then
                say 'No check stops the deployment, but read the warnings above. --plan shows what would change.'
            else
                say 'All checks passed. --plan shows what would change.'
            fi
            ;;
        --plan) if [[ $IMPACT != "$NO_CHANGE" || -n $FRESH || -s corosync-differences ]]; then return 3; fi ;;
        *)
            if ((IMPACT != NO_CHANGE)) || ! phase configure keys; then apply; fi
            if [[ -s corosync-differences ]]; then
                say 'The design is not fully applied: corosync.conf differs, as shown with the plan.'
            fi
            ;;
    esac
}

# shellcheck disable=SC2034  # other parts of the runner read the options and the state of the run
main() {
    APPROVAL='' BACK='' OFFLINE='' MODE='' KEYS_IN_PLACE=${REMOTE_KEYS-} CONFIRMED='' ALL_CONFIRMED=''
    IMPACT=$NO_CHANGE CURRENT_STEP='' CHANGED='' ADVICE='' FRESH='' FORMING='' NEEDS_AUTH='' LEAVING=''
    REPORTED='' ACCEPTS_PENDING=''
    MISSING=() MISSING_AGENTS=() JOINING=() RETIRED=() WATCHED=() SALT=$RANDOM$RANDOM$RANDOM
    if is_change; then run_function "$@"; else run_guarded "$@"; fi
}

main "$@"
