# With remote or guest nodes, the play could not run again to complete the cluster nodes.
if [[ -n ${FAILED_HOSTS-} ]]; then
    echo "No remote or guest node was added, because the play has failed on $FAILED_HOSTS." >&2
    echo "Correct the error, and run the playbook again." >&2
    exit 1
fi

# check_node NODE ADDRESS PORT SECONDS: notes a failure unless pacemaker_remote accepts this node's key.
# SECONDS is the time to boot, counted from the start of the task.
failed=0
check_node() {
    local problem=
    until (require_port "$1" "$2" "$3") 2>/dev/null; do
        if ((SECONDS >= $4)); then
            problem="does not answer. Start pacemaker_remote there, and open the port in its firewall."
            break
        fi
        sleep 2
    done
    if [[ -z $problem ]]; then
        (require_key "$1" "$2" "$3") 2>/dev/null || case $? in
            1) problem="does not accept the cluster's key." ;;
            *) problem="cannot be checked. The check needs Pacemaker's key, Python 3 and GnuTLS, and no certificates." ;;
        esac
    fi
    [[ -n $problem ]] || return 0
    echo "$1 ($2, port $3) $problem" >&2
    failed=1
}

require_checked_nodes() {
    ((failed)) || return 0
    echo "The nodes were not added, because Pacemaker would fail to connect and could fence them." >&2
    echo "Copy /etc/pacemaker/authkey from a cluster node to each of them, and restart pacemaker_remote there." >&2
    echo "Then run the playbook again. If you have checked port and key yourself, add -e skip_remote_check=true." >&2
    exit 1
}
