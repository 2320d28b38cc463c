# require_key NODE ADDRESS PORT: exits with 1 if pacemaker_remote rejects this node's key, or with 2 if unknown.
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
    local obstacle="The check needs $key, Python 3 and GnuTLS"
    if grep -qE "^\s*PCMK_cert_file=[\"']?[^\"'[:space:]]" <<<"$settings"; then
        status=1 obstacle='The cluster uses certificates, which this script cannot test'
    fi
    ((status)) || handshake_program | "$python" - "$2" "$3" "$key" 2>/dev/null || status=$?
    if ((status == 3)); then
        echo "$outcome$1 ($2, port $3) does not accept this node's key. Pacemaker could fence $1." >&2
        echo "Copy $key to $1, restart pacemaker_remote there, and push again." >&2
        exit 1
    elif ((status)); then
        echo "$outcome$1 ($2, port $3) cannot be checked. $obstacle." >&2
        echo "Pacemaker could fence $1 if the connection fails. Check the key or the certificates of $1 yourself," \
            "and push again with SKIP_REMOTE_CHECK=yes." >&2
        exit 2
    fi
}
