## Forming a cluster on fresh hosts, and comparing the corosync.conf of an existing cluster

can_form() {
    declare -F form >/dev/null
}

check_qdevice_package() {
    command -v corosync-qdevice-net-certutil >/dev/null ||
        MISSING+=('corosync-qdevice is not installed here. Install it on every cluster node.')
}

check_hosts() {
    local index present
    if phase auth && [[ -n $FRESH$CHOSEN_PHASES ]] && ! is_authenticated "${HOSTS[@]}"; then NEEDS_AUTH=yes; fi
    if [[ -n $NEEDS_AUTH && $MODE != --plan ]]; then read_secret HACLUSTER_PASSWORD; fi
    if [[ -n $FRESH ]] && phase auth setup; then
        for index in "${!ADDRESSES[@]}"; do
            port_answers "${ADDRESSES[index]}" 2224 ||
                MISSING+=("pcsd of ${HOSTS[index]} does not answer at ${ADDRESSES[index]}, port 2224.")
        done
        if [[ -n $QNETD_HOST ]] && ! port_answers "$QNETD_HOST" 5403; then
            MISSING+=("The quorum device at $QNETD_HOST does not answer on port 5403: \
run 'pcs qdevice setup model net --enable --start' there.")
        fi
        if [[ -n $QNETD_HOST ]] && ! port_answers "$QNETD_HOST" 2224; then
            MISSING+=("pcsd of the qnetd host does not answer at $QNETD_HOST, port 2224. Start it there.")
        fi
        if [[ -n $QNETD_HOST ]] && phase setup; then check_qdevice_package; fi
    elif phase setup; then
        present=$(sed -n 's/^[[:space:]]*cluster_name:[[:space:]]*//p' "$COROSYNC_CONF")
        [[ $present == "$CLUSTER" ]] ||
            MISSING+=("This host already belongs to the cluster ${present@Q} ($COROSYNC_CONF).")
    fi
}

# Succeeds if the administrator is to distribute a key that pcs has yet to create.
pauses_for_key() {
    [[ -n $FRESH && -n $KEYS_IN_PLACE ]] && phase keys
}

show_forming() {
    say 'These hosts are not a cluster yet. These commands would create it:'
    say "$(declare -f ${NEEDS_AUTH:+auth} form | sed -n 's/;$//; /^ /p')"
    say "pcs first removes any old cluster files from the hosts, and prints 'Destroying cluster'."
    say 'Its advice to destroy or restart the cluster needs no action. Some steps are silent for minutes.'
    if [[ -e $COROSYNC_CONF ]]; then
        say "  ! Replacing Debian's default corosync.conf needs --force. pcs checks the options without it first."
    fi
    if pauses_for_key; then
        say '  ! pcs creates a new key. This run only creates the cluster; then copy the key and run the script again.'
    fi
}

# Adds auto_tie_breaker to want.conf if "pcs stonith sbd enable", whose arguments these are, has set it in the cluster.
# shellcheck disable=SC2317  # write_designed_conf calls it from an inner function
break_ties_for_sbd() {
    if [[ $* == *' device='* || -n $QNETD_HOST ]] || ((${#ADDRESSES[@]} % 2)); then return; fi
    if grep -q auto_tie_breaker: want.conf || ! grep -qsE '^\s*auto_tie_breaker: *1' "$COROSYNC_CONF"; then return; fi
    command pcs --corosync_conf want.conf quorum update auto_tie_breaker=1 || exit
}

# Runs form so that it only writes the corosync.conf of the design to want.conf.
# shellcheck disable=SC2317  # form calls the inner functions
write_designed_conf() (
    pcs() {
        case "$*" in
            'cluster setup '* | '-- cluster setup '* | 'quorum device add '* | '-- quorum device add '*)
                command pcs --corosync_conf want.conf "$@" || exit
                ;;
            'stonith sbd enable'* | '-- stonith sbd enable'*) break_ties_for_sbd "$@" ;;
        esac
    }
    sbd() { :; }
    rm -f want.conf
    form
    [[ -e want.conf ]]
)

# shellcheck disable=SC2317  # form calls the inner functions
write_sbd_arguments() (
    pcs() {
        if [[ $* =~ ^(-- )?'stonith sbd enable' ]]; then printf '%s\n' "$@" >sbd-arguments; fi
    }
    sbd() { :; }
    form
)

check_forming() {
    local index nodes=()
    # Early releases of pcs 0.10 cannot write a corosync.conf to a file.
    capture write_designed_conf || grep -q -e --corosync_conf output || stop "$(<output)"
    write_sbd_arguments
    for index in "${!ADDRESSES[@]}"; do nodes+=("${HOSTS[index]}" "${ADDRESSES[index]}"); done
    show helper formable new.xml "$COROSYNC_CONF" "$MODE" "$QNETD_HOST" "${nodes[@]}"
}

# --force would also override invalid options and destroy another cluster, so both are ruled out first.
check_forced_setup() {
    local host
    must write_designed_conf
    for host in "${HOSTS[@]:0:${#ADDRESSES[@]}}"; do
        if capture pcs cluster corosync "$host" && ! is_fresh output; then
            stop "$host already belongs to a cluster."
        fi
    done
}

# pcs takes Debian's default corosync.conf for its cluster, and would store the tokens only on the node in that file.
authenticate() (
    if [[ -n $FRESH && -e $COROSYNC_CONF ]]; then
        trap 'mv "$COROSYNC_CONF.during-auth" "$COROSYNC_CONF"' EXIT
        mv "$COROSYNC_CONF" "$COROSYNC_CONF.during-auth"
    fi
    # The output is only the password prompt of pcs.
    auth < <(printf '%s\n' "$HACLUSTER_PASSWORD") >/dev/null
)

# shellcheck disable=SC2034,SC2317  # on_exit reads CHANGED, and form calls the inner function
form_cluster() {
    local force=()
    CHANGED='Stopped while pcs was authenticating to the hosts. Nothing else has been changed.'
    if [[ -n $NEEDS_AUTH ]]; then authenticate; fi
    if [[ -z $FRESH ]] || ! phase setup; then return; fi
    if [[ -e $COROSYNC_CONF ]]; then
        check_forced_setup
        force=(--force)
    fi
    pcs() {
        case "$*" in
            'cluster setup '* | '-- cluster setup '*) live_pcs "${force[@]}" "$@" ;;
            *) live_pcs "$@" ;;
        esac
    }
    FORMING=yes CHANGED='Stopped while the cluster was being created.'
    form
    unset -f pcs
    FORMING='' FRESH='' CHANGED='Stopped. The cluster is created; run the script again to continue.'
    if phase keys && [[ -n $KEYS_IN_PLACE ]]; then
        stop "Copy this node's /etc/pacemaker/authkey to the remote nodes and into the guest images \
(0400 hacluster:haclient), enable pacemaker_remote there, and run the script again."
    fi
    if phase configure keys; then
        read_present
        complete_copy
    fi
}

# explain_interrupted_forming EXIT-STATUS
explain_interrupted_forming() {
    local start
    if is_fresh "$COROSYNC_CONF" && (($1 < 128)); then
        say 'These hosts are not a cluster yet. Correct the error that pcs reported above, then run the script again.'
    elif is_fresh "$COROSYNC_CONF"; then
        say 'These hosts are not a cluster yet. Run the script again.'
    elif [[ -z $KEYS_IN_PLACE ]] && pgrep -x corosync >/dev/null; then
        start=$(declare -f form | sed -n 's/^ *\(pcs cluster start [^;]*\).*/\1/p')
        say "The cluster did not finish starting. Run '$start', then this script again."
    else
        say 'Start again with: pcs cluster destroy --all'
    fi
}

# Writes the file "corosync-differences".
compare_corosync() {
    local add_device
    if ! capture write_designed_conf; then
        say "corosync.conf was not compared: $(tail -n 1 output)"
        return
    fi
    add_device=$(declare -f form | sed -n 's/^ *\(pcs quorum device add [^;]*\).*/\1/p')
    must helper corosync "$COROSYNC_CONF" want.conf "$add_device" "${MANUAL_OPTIONS[@]}"
    mv output corosync-differences
}
