## Hosts: what they need, and how fresh ones become a cluster

COROSYNC=/etc/corosync/corosync.conf

# Whether a corosync.conf is the one that Debian's package installs
untouched() {
    local text
    text=$(sed 's/#.*//')
    [[ $text =~ cluster_name:\ *debian[[:space:]] && $text =~ ring0_addr:\ *127\.0\.0\.1[[:space:]] ]]
}

listens() { timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$1" "$2" 2>/dev/null; }

# Whether pcs may speak to pcsd there
known() {
    local host
    hear pcs pcsd status "$@" || return 1
    for host in "$@"; do grep -qFx "  $host: Online" "$DIR/said" || return 1; done
}

# From the environment, else from a terminal
ask() {
    local answer=${!1-}
    if [[ -z $answer && -t 0 && -t 2 && $ONLY != --check ]]; then read -rsp "$1: " answer; echo >&2; fi
    if [[ $answer == *[[:cntrl:]]* || $answer == *'QUORATE-SECRET('* ]]; then MISSING+=("$1 holds a control character or a placeholder."); fi
    if [[ -n $answer ]]; then export "$1=$answer"
    elif [[ $ONLY == --plan ]]; then say "  ! $1 is not given, so it was not compared."
    elif [[ $ONLY != --check || ! -t 0 ]]; then MISSING+=("$1 is not set, and there is no terminal to ask."); fi
}

preconditions() {
    local i tool name present
    MISSING=() HOSTS=() AUTH=''
    for (( i = 1; i < ${#NODES[@]}; i += 2 )); do HOSTS+=("${NODES[i]}"); done
    if [[ -n $ARBITER ]]; then HOSTS+=("$ARBITER"); fi
    for tool in pcs cibadmin crm_verify crm_simulate crm_resource; do command -v "$tool" >/dev/null || MISSING+=("$tool is not installed here."); done
    [[ -n $OFFLINE || $EUID == 0 ]] || MISSING+=('Only root may do this.')
    if [[ $(pcs --version 2>/dev/null) != "$PCS".* ]]; then say "Warning: this script is for pcs $PCS." >&2; fi
    if phase auth && [[ -n $FRESH$EXPLICIT ]] && ! known "${HOSTS[@]}"; then AUTH=1; ask HACLUSTER_PASSWORD; fi
    if [[ -n $FRESH ]] && { phase auth || phase setup; }; then
        for i in "${!ADDRESSES[@]}"; do
            listens "${ADDRESSES[i]}" 2224 || MISSING+=("pcsd of ${HOSTS[i]} does not answer at ${ADDRESSES[i]}, port 2224.")
        done
        if [[ -n $ARBITER ]] && ! listens "$ARBITER" 5403; then
            MISSING+=("The quorum device at $ARBITER does not answer, port 5403: run 'pcs qdevice setup model net --enable --start' there.")
        fi
    elif [[ -n $FRESH ]]; then
        if declare -F form >/dev/null; then MISSING+=('These hosts are no cluster yet; the phases auth and setup make them one.')
        else MISSING+=('These hosts are no cluster yet, and the design lacks what is needed to make them one: see the head of this script.'); fi
    elif phase setup; then
        present=$(sed -n 's/^[[:space:]]*cluster_name:[[:space:]]*//p' "$COROSYNC")
        [[ $present == "$CLUSTER" ]] || MISSING+=("This host belongs to the cluster ${present@Q} already ($COROSYNC).")
    fi
    if phase configure || phase keys; then for name in "${SECRETS[@]}"; do ask "$name"; done; fi
    if (( ${#MISSING[@]} )); then stop "$(printf '%s\n' 'Nothing has been done, because:' "${MISSING[@]/#/  - }")"; fi
}

form_cluster() {
    local host force=()
    STAGE=auth
    if [[ -n $AUTH ]]; then auth < <(printf '%s\n' "$HACLUSTER_PASSWORD") >/dev/null; fi      # pcs would print its question
    if [[ -z $FRESH ]] || ! phase setup; then return; fi
    if [[ -e $COROSYNC ]]; then     # pcs puts another in its place only when it is forced to
        force=(--force)
        for host in "${HOSTS[@]}"; do
            if hear pcs cluster corosync "$host" && ! untouched <"$DIR/said"; then stop "$host belongs to a cluster already."; fi
        done
    fi
    pcs() { if [[ "$*" == *'cluster setup '* ]]; then command pcs "${force[@]}" "$@"; else command pcs "$@"; fi; }
    STAGE=form
    form
    unset -f pcs
    FRESH=''
}
