## Remote and guest nodes. Pacemaker fences such a node if the connection to it fails to start.

# Sets JOINING to the new nodes that get Pacemaker's key from pcsd.
find_joining() {
    if ! phase keys || [[ -n $KEYS_IN_PLACE ]]; then return; fi
    must helper new-nodes before.xml new.xml
    mapfile -t JOINING <output
}

# require_connections FILE [EXCEPT-NODE]...: stops unless each connection that FILE starts can succeed.
require_connections() {
    local name address port depth
    if is_live; then read_status state.xml; fi
    must helper new-connections before.xml "$1" state.xml "${@:2}"
    mv output connections
    while read -r name && read -r address && read -r port && read -r depth; do
        must_pass require_port "$name" "$address" "$port"
        if [[ $depth == key ]]; then
            must_pass require_key "$name" "$address" "$port"
        else
            say "Warning: the key of $name was not checked, because the cluster may be connected to that host." >&2
        fi
    done <connections
}

# Stops if a connected node has already given up its old address or port.
require_old_connections() {
    local name address port
    if [[ -n ${SKIP_REMOTE_CHECK-} ]]; then return; fi
    must helper old-connections before.xml new.xml state.xml
    mv output connections
    while read -r name && read -r address && read -r port; do
        port_answers "$address" "$port" ||
            stop "$name no longer answers at $address, port $port, although the cluster is connected there. \
Pacemaker fences $name when it notices that. Restore the address at once, and keep it during the change."
    done <connections
}

# Sets NODE_ADDRESS, NODE_PORT, and JOIN_COMMAND to the arguments of the pcs command that adds the node.
read_joining_node() {
    local lines
    must helper describe-node new.xml "$1"
    mapfile -t lines <output
    NODE_ADDRESS=${lines[0]} NODE_PORT=${lines[1]} JOIN_COMMAND=("${lines[@]:2}")
}

# wait_for_port ADDRESS PORT SECONDS
wait_for_port() {
    local deadline=$((SECONDS + $3))
    until port_answers "$1" "$2"; do
        ((SECONDS < deadline)) || return 1
        sleep 2
    done
}

# Checks the node that read_joining_node has read.
require_joinable() {
    local patience
    must helper pcsd-timeout new.xml "$1"
    patience=${REMOTE_TIMEOUT:-$(<output)}
    if [[ $MODE == --check ]]; then patience=0; fi
    if ((patience)) && ! port_answers "$NODE_ADDRESS" 2224; then
        say "Waiting up to $patience s for pcsd of $1 at $NODE_ADDRESS, port 2224." >&2
    fi
    wait_for_port "$NODE_ADDRESS" 2224 "$patience" ||
        stop "pcsd of $1 does not answer at $NODE_ADDRESS, port 2224. \
If the node is still booting, raise REMOTE_TIMEOUT. \
Otherwise start pcsd there, or copy the key, start pacemaker_remote (port $NODE_PORT) and use --keys-in-place."
    must_pass require_unblocked_port "$1" "$NODE_ADDRESS" "$NODE_PORT"
}

# Lets pcs validate the commands that add the nodes, on a file.
rehearse_joining() {
    local name
    must helper joining before.xml new.xml rehearsal.xml "${JOINING[@]}"
    for name in "${JOINING[@]}"; do
        read_joining_node "$name"
        capture pcs -f rehearsal.xml "${JOIN_COMMAND[@]}" || stop "pcs would refuse to add $name: $(<output)"
    done
}

# A guest node whose VM does not run yet is checked when it joins.
check_joining_nodes() {
    local name booted conf=want.conf
    if is_live; then
        conf=$COROSYNC_CONF
        read_status state.xml
    fi
    must helper cluster-accepts new.xml "$conf" "$FRESH$NEEDS_AUTH" "${JOINING[@]}"
    must helper booted-nodes new.xml state.xml "${JOINING[@]}"
    mapfile -t booted <output
    for name in "${booted[@]}"; do
        read_joining_node "$name"
        require_joinable "$name"
    done
    if ! is_authenticated "${JOINING[@]}"; then read_secret HACLUSTER_PASSWORD; fi
    stop_if_missing
    show helper joinable new.xml "${booted[@]}"
    rehearse_joining
}

check_new_nodes() {
    if pauses_for_key; then return; fi
    if ((${#JOINING[@]})); then check_joining_nodes; fi
    if ! phase configure; then return; fi
    require_connections new.xml "${JOINING[@]}"
    require_old_connections
}

# Pushes what the nodes need and a rule that keeps them empty, and then adds the nodes one by one.
# shellcheck disable=SC2034  # on_exit reads CHANGED
join_nodes() {
    local name
    forget_departed_before_push
    must helper joining before.xml new.xml joining.xml "${JOINING[@]}"
    require_connections joining.xml
    keep_former
    CHANGED='Stopped while nodes were joining. Joined nodes run no resources yet; run the script again to continue.'
    live_pcs cluster cib-push joining.xml diff-against=before.xml
    for name in "${JOINING[@]}"; do
        read_joining_node "$name"
        require_joinable "$name"
        if ! is_authenticated "$name"; then
            pcs host auth -u hacluster "$name" addr="$NODE_ADDRESS" < <(printf '%s\n' "$HACLUSTER_PASSWORD") >/dev/null
        fi
        live_pcs "${JOIN_COMMAND[@]}"
        say "$name has joined. It runs no resources until the final push."
        if [[ " ${WATCHED[*]} " == *" $name "* ]]; then require_watchdogs joined "$name"; fi
    done
    reread joining.xml "${JOINING[@]}"
    complete_copy
}
