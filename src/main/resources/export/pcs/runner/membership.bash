## Change scripts: what their functions corosync, outage and join call.

# untouched OPTION VALUE...: stops if an option in corosync.conf has neither the old nor the new design's value.
untouched() {
    if [[ -n ${OVERWRITE-} ]]; then return; fi
    printf '%s\n' "${@:2}" >expected
    must sed -n "s/^\s*$1:\s*//p" "$COROSYNC_CONF"
    if grep -vxFf expected output >unexpected; then
        stop "$1 has the unexpected value $(<unexpected). OVERWRITE=yes replaces it."
    fi
}

# pcs sends corosync.conf to every cluster node, and stops half way if one does not answer.
require_cluster_nodes() {
    capture pcs pcsd status || stop "$(<output)
pcs must reach all cluster nodes. Start pcsd on each, and log in with 'pcs host auth NODE'."
}

# log_in HOST [addr=ADDRESS]: gives pcs access to pcsd on a host, unless it has that. The password can also be piped in.
log_in() {
    local HACLUSTER_PASSWORD=${HACLUSTER_PASSWORD-}
    if is_authenticated "$1"; then return; fi
    say "Logging in to pcsd on $1 as hacluster." >&2
    if [[ -z $HACLUSTER_PASSWORD && ! -t 0 ]]; then IFS='' read -r -t 10 HACLUSTER_PASSWORD || true; fi
    read_secret HACLUSTER_PASSWORD
    stop_if_missing
    # The standard output is only the password prompt of pcs.
    pcs -u hacluster -- host auth "$@" < <(printf '%s\n' "$HACLUSTER_PASSWORD") 2>output >/dev/null || stop "$(<output)
Cannot log in to $1. Start pcsd there, open port 2224, and check the password of hacluster."
}

# require_qnetd HOST PORT: pcs fetches the certificates of the nodes from that host.
require_qnetd() {
    check_qdevice_package
    stop_if_missing
    log_in "$1"
    show helper qnetd "$@"
}

# require_new_host NAME addr=ADDRESS...: precedes a change that comes before join.
require_new_host() {
    read_present
    show helper new-host before.xml "$@"
}

# require_shut_down NODE...: new nodes get their addresses, so pcs would add the old machine under a new name.
require_shut_down() {
    local name
    for name; do
        if is_authenticated "$name"; then
            stop "The machine of $name still answers. Shut it down, and give its address to the new machine. \
If both are the same machine, run: pcs host deauth ${name@Q}"
        fi
    done
}

# Fails unless all new cluster nodes are members. pcs checks only that their services have started.
have_joined() {
    local name members
    for name in "${NEW_NODES[@]}"; do
        read -ra members < <(crm_node --partition) || true
        contains "$name" "${members[@]}" && continue
        echo "$name has not joined. Check that it runs, and check its links with 'corosync-cfgtool -s'."
        return 1
    done
}

# set_node_id NAME ID: replaces the id that pcs has given to a node that has not started yet.
set_node_id() {
    must helper set-node-id "$COROSYNC_CONF" "$@"
    pcs cluster sync
}

read_corosync_conf() {
    must pcs cluster corosync
    mv output present.conf
}

# rehearse FUNCTION running|stopped: stops if pcs would refuse a command of the function in a cluster in that state.
# pcs itself tries the commands that it can run on a copy of corosync.conf.
# shellcheck disable=SC2317  # the function calls the inner one
rehearse() {
    read_corosync_conf
    cp present.conf rehearsed.conf
    (
        pcs() {
            printf '%s\0' "$@" '' >>commands
            case "$*" in
                *'cluster node '* | *'quorum device remove') must command pcs cluster cib before.xml ;;&
                *'cluster node '* | *'cluster link '* | *'cluster start '* | 'cluster reload '*) ;;
                *) must command pcs --corosync_conf rehearsed.conf "$@" ;;
            esac
        }
        set_node_id() { :; }
        "$1"
    )
    show helper rehearse commands present.conf before.xml "$2"
}

# Succeeds if an operator has put the cluster into maintenance mode. Stops if that is unknown.
is_in_maintenance() {
    capture crm_attribute --type crm_config --name maintenance-mode --query --quiet --default false ||
        stop "Cannot read whether the cluster is in maintenance mode: $(<output)"
    grep -qixE 'true|on|yes|y|1' output
}

# Succeeds if a CIB has the rule that keeps new cluster nodes empty.
has_joining_rule() {
    grep -q 'id="joining-nodes"' "$1"
}

# push_commands FUNCTION MESSAGE: applies commands of the script to before.xml, and pushes the result.
push_commands() {
    must helper start-change before.xml new.xml
    run_commands "$1"
    complete_copy
    forget_departed_before_push
    if_stopped "$2"
    push_stage new.xml
}

# Pushes what new cluster nodes need before they join, unless an earlier call has done that.
prepare_for_joining() {
    read_present
    if has_joining_rule before.xml; then return; fi
    push_commands for_joining 'Stopped while the fencing of the new nodes was being configured. Run join again.'
    wait_until_stable 'the fencing of the new nodes is configured.'
}
