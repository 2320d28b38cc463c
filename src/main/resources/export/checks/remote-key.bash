# require_key NODE ADDRESS PORT: stops if pacemaker_remote rejects this node's key.
# Only for nodes that the cluster is not connected to: a second client ends the cluster's connection.
require_key() {
    [[ -z ${SKIP_REMOTE_CHECK-} ]] || return 0
    local outcome='Nothing was pushed: '
    [[ -z ${CHANGED-} ]] || outcome=''
    local settings key python status=0
    settings=$(cat /etc/sysconfig/pacemaker /etc/default/pacemaker 2>/dev/null || true)
    key=$(sed -n 's/^PCMK_authkey_location=//p' <<<"$settings" | tr -d "\"'")
    key=${PCMK_authkey_location:-${key:-/etc/pacemaker/authkey}}
    python=$(command -v python3 || echo /usr/libexec/platform-python)
    if grep -q '^PCMK_cert_file=' <<<"$settings"; then status=1; fi
    ((status)) || handshake_program | "$python" - "$2" "$3" "$key" 2>/dev/null || status=$?
    if ((status == 3)); then
        echo "$outcome$1 ($2, port $3) does not accept this node's key. Pacemaker could fence $1." >&2
        echo "Copy $key to $1, restart pacemaker_remote there, and push again." >&2
        exit 1
    elif ((status)); then
        echo "Warning: the key of $1 was not checked." \
            "The check needs $key, Python 3 and GnuTLS, and no certificates." >&2
    fi
}
