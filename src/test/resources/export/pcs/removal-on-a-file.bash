# Adds the removal of nodes to the stand-ins of cluster-on-a-file.bash. running.conf is what Corosync has loaded.
#   STOP_AFTER=N  kills the script that "change" has started after its Nth change to the cluster
#   BUSY=N        Corosync refuses the first N reloads
#   MISSED=yes    the controller misses the first request to forget oak1
#   REFUSED=yes   pcs refuses to remove a cluster node
export HERE=$PWD
for name in pcs crm_resource crm_node; do mv "bin/$name" "bin/plain-$name"; done
[[ -e running.conf ]] || cp live.conf running.conf

stand_in changed <<'END'
echo "$*" >>"$HERE/changes"
if [[ $(wc -l <"$HERE/changes") == "${STOP_AFTER-}" ]]; then kill -KILL "$SCRIPT"; exit 1; fi
END

stand_in pcs <<'END'
PATH=$HERE/bin:$PATH
set -e
case "$*" in
    'cluster node remove '*)
        [[ -z ${REFUSED-} ]] || { echo 'Error: This action will cause a loss of the quorum' >&2; exit 1; }
        crm_mon -1 --output-as=xml >"$HERE/destroyed.xml"
        settle --node-down="$4"
        changed destroy
        python3 -c 'import re, sys; print(re.sub(r"node {[^}]*name: %s\n[^}]*}" % sys.argv[1], "", sys.stdin.read()))' "$4" \
            <"$HERE/running.conf" >"$HERE/live.conf"
        changed corosync.conf
        pcs cluster reload corosync
        crm_node --force --remove "$4" ;;
    'cluster reload corosync')
        echo >>"$HERE/reloads"
        (($(wc -l <"$HERE/reloads") > ${BUSY-0})) || { echo 'Error: CS_ERR_TRY_AGAIN' >&2; exit 1; }
        cp "$HERE/live.conf" "$HERE/running.conf"
        changed reload ;;
    'node standby '* | 'cluster cib-push '*) plain-pcs "$@"; changed "$2" ;;
    *) exec plain-pcs "$@" ;;
esac
END

stand_in crm_resource <<'END'
"$HERE/bin/plain-crm_resource" "$@" || exit
if [[ $1 == --refresh ]]; then "$HERE/bin/changed" refresh; fi
END

stand_in crm_node <<'END'
[[ $1 != --partition ]] || exec "$HERE/bin/plain-crm_node" "$@"
if [[ $1 == --list ]]; then
    if [[ -n ${MISSED-} && $(grep -c crm_node "$HERE/changes") == 1 ]]; then echo '1 oak1 lost'; fi
    exit
fi
cibadmin --delete-all --force --xpath "//nodes/node[@uname='$3'] | //node_state[@uname='$3']"
"$HERE/bin/changed" crm_node
END

stand_in corosync-cmapctl <<'END'
sed -n 's/^ *name: /nodelist.node.0.name (str) = /p' "$HERE/running.conf"
END

stand_in sleep </dev/null

# change: runs all functions of the script in their order.
change() {
    local name
    : >changes
    for name in $(sed -n 's/^FUNCTIONS=(\(.*\))$/\1/p' change.bash); do
        if [[ $name == back ]]; then continue; fi
        TMPDIR=$HERE bash -c 'export SCRIPT=$$; exec bash change.bash "$1"' _ "$name" || return
    done
}

# restarted: prints what Pacemaker does when the nodes of corosync.conf have started again, and the resulting status.
restarted() {
    cibadmin --replace -o status --xml-text '<status/>'
    : >transitions
    started $(sed -n 's/^ *name: //p' live.conf)
    settle
    cat transitions
}
