# require_unblocked_port NODE ADDRESS PORT: stops if the port of pacemaker_remote is blocked, unreachable or in use.
# pcs starts that daemon only while it adds the node, so on the default port a refused connection counts as an answer.
require_unblocked_port() {
    [[ -z ${SKIP_REMOTE_CHECK-} ]] || return 0
    local answer
    # shellcheck disable=SC2016  # the inner bash expands these
    if answer=$(LC_ALL=C timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$2" "$3" 2>&1); then
        echo "$1 was not added: pacemaker_remote already answers at $2, port $3, and pcs refuses such a node." >&2
        echo "Run 'systemctl stop pacemaker_remote' on $1, and run the script again." >&2
        echo "If $1 already has this cluster's key, use the guarded script with --keys-in-place instead." >&2
        exit 1
    fi
    [[ $answer != *'Connection refused'* || $3 != 3121 ]] || return 0
    echo "$1 was not added: it does not answer at $2, port $3. Pacemaker would fail to connect and could fence $1." >&2
    echo "Open the port in the firewall of $1, and run the script again." >&2
    [[ $3 == 3121 ]] || echo "Also set PCMK_remote_port=$3 there, and confirm both with SKIP_REMOTE_CHECK=yes." >&2
    exit 1
}
