# require_port NODE ADDRESS PORT: stops unless the port of pacemaker_remote answers.
require_port() {
    [[ -z ${SKIP_REMOTE_CHECK-} ]] || return 0
    local outcome='Nothing was pushed: '
    [[ -z ${CHANGED-} ]] || outcome=''
    # shellcheck disable=SC2016  # the inner bash expands these
    timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$2" "$3" 2>/dev/null && return 0
    echo "$outcome$1 does not answer at $2, port $3." \
        "Pacemaker would fail to connect and could fence $1." >&2
    echo "Check that $1 is up and has that address. If it is new, copy /etc/pacemaker/authkey to it," \
        "start pacemaker_remote there, and open the port in its firewall. Then push again." >&2
    echo "If only other cluster nodes can reach $1, push with SKIP_REMOTE_CHECK=yes." >&2
    exit 1
}
