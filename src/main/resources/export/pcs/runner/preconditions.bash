## Preconditions: tools, hosts and secrets. MISSING collects a sentence for each one that is not met.

COROSYNC_CONF=/etc/corosync/corosync.conf

# Succeeds if a corosync.conf is missing, or is the one that Debian's package installs.
is_fresh() {
    [[ -e $1 ]] || return 0
    grep -qE '^\s*cluster_name: *debian\s*$' "$1" && grep -qE '^\s*ring0_addr: *127\.0\.0\.1\s*$' "$1"
}

# Succeeds if the run works on a running cluster, rather than on a file or on fresh hosts.
is_live() {
    [[ -z $OFFLINE$FRESH ]]
}

# Succeeds if the run knows the cluster status. A change script also takes it from a file.
has_status() {
    is_live || { is_change && grep -q '<node_state ' before.xml; }
}

# port_answers ADDRESS PORT
port_answers() {
    # shellcheck disable=SC2016  # the inner bash expands these
    timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$1" "$2" 2>/dev/null
}

# Succeeds if pcs has access to pcsd on all given hosts.
is_authenticated() {
    capture pcs pcsd status "$@" && (($(grep -c ': Online$' output) == $#))
}

# Exports the named variable. Its value comes from the environment, or else from the terminal.
read_secret() {
    local value=${!1-}
    if [[ -z $value && -t 0 && -t 2 && $MODE != --check ]]; then
        read -rsp "$1: " value
        echo >&2
    fi
    if [[ $value == *[[:cntrl:]]* || $value == *'QUORATE-SECRET('* ]]; then
        MISSING+=("$1 holds a control character or a placeholder.")
    fi
    if [[ -n $value ]]; then
        export "$1=$value"
    elif [[ $MODE == --plan ]]; then
        say "  ! $1 is not set, so it was not compared."
    elif [[ $MODE != --check || ! -t 0 ]]; then
        MISSING+=("$1 is not set, and there is no terminal to ask.")
    fi
}

stop_if_missing() {
    if ((${#MISSING[@]})); then
        stop "$(printf '%s\n' 'Nothing has been changed, because:' "${MISSING[@]/#/  - }")"
    fi
}

check_tools() {
    local tool tools=(cibadmin crm_verify crm_simulate crm_resource)
    # An embedded CIB is written to a file without pcs.
    if [[ $BUILD == pcs || -z $OFFLINE ]]; then
        tools=(pcs "${tools[@]}")
        if [[ $(pcs --version 2>/dev/null) != "$PCS".* ]]; then say "Warning: this script is for pcs $PCS." >&2; fi
    fi
    for tool in "${tools[@]}"; do
        command -v "$tool" >/dev/null || MISSING+=("$tool is not installed here.")
    done
}

check_preconditions() {
    local name
    check_tools
    [[ -n $OFFLINE || $EUID == 0 ]] || MISSING+=('This script must run as root.')
    if [[ -z $OFFLINE ]] && is_fresh "$COROSYNC_CONF"; then FRESH=yes; fi
    if [[ -n $FRESH && ${PHASES[*]} != auth ]] && ! phase setup; then
        MISSING+=("These hosts are not a cluster yet. The setup phase must create it first. \
If this script lacks that phase, its header says why.")
    fi
    check_hosts
    if phase configure keys && [[ -z $BACK ]]; then
        for name in "${SECRETS[@]}"; do read_secret "$name"; done
    fi
    stop_if_missing
}
