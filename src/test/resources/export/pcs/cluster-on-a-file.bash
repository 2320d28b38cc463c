# Stand-ins for the commands that need a running cluster. The cluster is live.xml, and crm_simulate carries out its
# transitions. The file "calls" lists the commands that would reach daemons or other hosts, and "transitions" has
# the output of crm_simulate. The file live.conf, if there is one, is the corosync.conf that pcs shows.
#   STRANGER=HOST  pcs has not logged in to that host; the password is "right"
#   PCSD_DOWN=NODE pcsd does not answer on that cluster node
#   UNREACHABLE=NODE  pcs adds and starts that node, but it does not join
#   FROZEN=yes     Pacemaker does nothing
#   PENDING=yes    Pacemaker cannot finish its actions before a push
#   UNSTABLE=yes   the wait after a push fails
#   FENCED=NODE    the status after a push reports that the node was fenced
export CIB_file=$PWD/live.xml CALLS=$PWD/calls TOOLS=$PATH

stand_in() {
    { printf '%s\n' '#!/bin/bash' 'PATH=$TOOLS' && cat; } >"bin/$1"
    chmod +x "bin/$1"
}

mkdir -p bin
touch calls
ln -sf /usr/bin/python3 bin/python3

stand_in pcs <<'END'
case "$1 $2" in
    -f*) exec pcs "$@" ;;
    --corosync_conf*) [[ -s $2 ]] || exit 0; exec pcs "$@" ;;
    'cluster corosync') cat "${CALLS%/*}/live.conf" 2>/dev/null; exit 0 ;;
    'pcsd status')
        [[ " ${*:3} " != *" ${STRANGER-?} "* && -z ${PCSD_DOWN-} ]] || { echo "  ${3-$PCSD_DOWN}: Offline"; exit 2; }
        exec printf '  %s: Online\n' "${@:3}" ;;
    '-u hacluster') read -r password; [[ $password == right ]] || { echo 'Error: Username and/or password is incorrect' >&2; exit 1; } ;;
    'cluster cib') exec cp "$CIB_file" "$3" ;;
esac
echo "pcs $*" >>"$CALLS"
if [[ $2 == cib-push || $2 == standby ]]; then exec pcs -f "$CIB_file" "$@"; fi
END

# crm_simulate records a remote or guest node as a cluster node.
stand_in settle <<'END'
crm_simulate -x "$CIB_file" "$@" -S -O "$CIB_file" >>"${CIB_file%/*}/transitions"
sed -Ei '/<node id="([a-z]+)" uname="\1"\/>/d
    s/<node_state id="([a-z]+)" uname="\1">/<node_state remote_node="true" id="\1" uname="\1" in_ccm="true">/' "$CIB_file"
END

stand_in crm_resource <<'END'
if [[ $1 == --refresh ]]; then
    echo "crm_resource $*" >>"$CALLS"
    [[ -n ${FROZEN-} ]] || cibadmin --delete-all --force --xpath "//lrm_resource[@id='$3']"
elif [[ $1 != --wait ]]; then
    exec crm_resource "$@"
elif [[ -n ${PENDING-} ]] && ! grep -q cib-push "$CALLS"; then
    echo 'Pending actions:'
    exit 124
elif [[ -n ${UNSTABLE-} ]] && grep -q 'cib-push new.xml' "$CALLS"; then
    exit 1
elif [[ -z ${FROZEN-} ]]; then
    "${0%/*}/settle"
    # A new remote or guest node comes online with the next transition.
    if grep -q 'type="remote"\|name="remote-node"' "$CIB_file"; then "${0%/*}/settle"; fi
fi
END

stand_in crm_node <<'END'
if [[ $1 == --partition ]]; then
    sed -n 's/^pcs.* cluster node add \([^ ]*\).*/\1/p' "$CALLS" | grep -vxF "${UNREACHABLE-}" | paste -sd' '
else
    echo "crm_node $*" >>"$CALLS"
fi
END

stand_in crm_mon <<'END'
event=''
if [[ -n ${FENCED-} ]] && grep -q cib-push "$CALLS"; then
    event="<fence_event target='$FENCED' action='reboot' status='success' completed='now'/>"
fi
crm_mon "$@" | sed "s|</pacemaker-result>|$event&|"
END

PATH=$PWD/bin:$PATH

# live ARGUMENT...: changes the cluster manually.
live() { pcs -f live.xml "$@"; }

# started [NODE]...: starts the cluster on the given nodes, or on node1 and node2.
started() {
    (($#)) || set -- node1 node2
    settle --quorum=1 "${@/#/--node-up=}"
}
