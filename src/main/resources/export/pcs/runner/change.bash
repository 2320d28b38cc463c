## Change scripts. Each call runs one function. build leaves its result for push in the caller's folder, START_DIR.

is_change() {
    [[ $BUILD == change ]]
}

has_function() {
    contains "$1" "${FUNCTIONS[@]}"
}

# if_stopped MESSAGE: precedes commands of the script that change the cluster.
# shellcheck disable=SC2034  # on_exit reads CHANGED
if_stopped() {
    CHANGED=$1
}

# require_versions PACEMAKER OLDEST_PCS
require_versions() {
    local pacemaker pcs
    pacemaker=$(crm_resource --version) pcs=$(pcs --version)
    if ! grep -qwF "Pacemaker $1" <<<"$pacemaker" || ! printf '%s\n' "$2" "$pcs" | sort -CV; then
        stop "Nothing was changed: this step avoids restarts only with Pacemaker $1 and pcs $2 or later. \
This node has ${pacemaker%%$'\n'*} and pcs $pcs. Create the script again with these versions in the design."
    fi
}

build_checksum() {
    declare -f configuration | cksum
}

# The file "built" has the checksum of the commands, followed by the interruptions that the plan has shown.
# shellcheck disable=SC2034  # other parts of the runner read OFFLINE and ADVICE
build_change() {
    rm -f "$START_DIR/built"
    if [[ -n ${1-} ]]; then
        OFFLINE=$(cd "$START_DIR" && realpath -e -- "$1") || stop "Specify a CIB file, or none to read the cluster."
    fi
    read_stable_cluster
    must helper start-change before.xml new.xml
    ADVICE="If the cluster differs from the old design, create the script again from the cluster's files."
    run_commands configuration
    ADVICE=''
    complete_copy
    if ! capture helper verify new.xml; then say "$(<output) Read these errors before the push." >&2; fi
    show_plan
    if ! has_status; then
        say "Cannot predict Pacemaker's actions or detect unmanaged resources: this CIB has no status section."
        say "Build without a file, or from what 'pcs cluster cib' prints on the running cluster."
    fi
    find_watched
    warn_of_present_nodes
    cp before.xml new.xml build.log "$START_DIR"
    { build_checksum && cat approved; } >"$START_DIR/built"
    say 'new.xml is ready; the cluster is unchanged.'
}

push_change() {
    if [[ ! -e $START_DIR/built || $(head -n 1 "$START_DIR/built") != "$(build_checksum)" ]]; then
        stop "Not pushed: run this script's build first."
    fi
    cp "$START_DIR/before.xml" "$START_DIR/new.xml" .
    tail -n +2 "$START_DIR/built" >approved
    if has_function join && ! has_joining_rule before.xml; then
        stop 'Not pushed: run join first, then build again.'
    fi
    require_finished_before push
    must have_joined
    require_same_plan
    read_status state-before.xml
    find_leaving
    find_watched
    check_before_changes
    remember_status
    remember_plan
    push
    rm "$START_DIR/built"
    remember_function push
    verify_cluster
    say "After the remaining steps, run: bash ${SELF@Q} verify (exits with 1 if a service is down)"
    exit_if_fenced
    show_way_back
}

# back_change FILE: restores a saved configuration, apart from what agents and operators have set since.
# shellcheck disable=SC2034  # other parts of the runner read BACK and APPROVAL
back_change() {
    BACK=$(cd "$START_DIR" && realpath -e -- "${1-}" 2>/dev/null) || stop 'Specify the file that push has saved.'
    build
    show_plan
    find_watched
    rm -f "$RECORD.plan" "$RECORD.nodes" "$RECORD.restarts"
    if ((IMPACT != NO_CHANGE)); then read_announcements effects; fi
    if [[ -t 0 ]]; then APPROVAL=''; fi
    apply
    if has_joining_rule new.xml; then
        say "The new cluster nodes stay empty. To let them run resources: pcs constraint remove joining-nodes"
    fi
}

# A function that precedes the push stops if build would later stop for a missing secret.
require_secrets_for() {
    local each name
    if [[ $1 == verify ]]; then return; fi
    for each in "${FUNCTIONS[@]}"; do
        if [[ $each == push ]]; then return; fi
        if [[ $each == "$1" ]]; then break; fi
    done
    if [[ $1 != build && $1 != join && -t 0 && -t 2 ]]; then return; fi
    for name in "${SECRETS[@]}"; do read_secret "$name"; done
    stop_if_missing
}

# shellcheck disable=SC2034  # other parts of the runner read the options and the advice
run_function() {
    if ! has_function "${1-}"; then
        sed -n '/^$/q; /^#  /p' "$0"
        exit 2
    fi
    APPROVAL=all PHASES=(configure) NODES=() FORCED=() START_DIR=$PWD CONFIRMED=,${CONFIRM_WATCHDOG-}
    if [[ $CONFIRMED == ,yes ]]; then ALL_CONFIRMED=yes; fi
    TO_REPLAN='Run build again' TO_FINISH="create the script again from the cluster's files"
    TO_CHECK="'pcs config'" TO_VERIFY="'pcs status'" TO_CONFIRM=CONFIRM_WATCHDOG
    enter_work_folder "${TMPDIR:-/tmp}"
    FORMER=$START_DIR/former-$(date +%Y%m%dT%H%M%S)-${RUN_DIR##*-}.xml
    RECORD=$START_DIR/verify-$(cksum <"$SELF" | cut -d' ' -f1)
    touch build.log approved
    printf '%s\n' "${HIDDEN[@]}" >hidden
    printf '%s\0' "${RENAMED[@]}" >renamed
    printf '%s\0' "${ENDED[@]}" >ended
    printf '%s\0' "${REMOVED_NODES[@]}" >removed-nodes
    require_secrets_for "$1"
    case $1 in
        build | push | verify | back) "$1_change" "${@:2}" ;;
        *)
            if read_status state.xml 2>/dev/null; then require_stable; fi
            remember_status
            "$1"
            remember_function "$1"
            ;;
    esac
}
