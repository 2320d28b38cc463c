# Stops if the cluster has remote or guest nodes. If the cluster is stopped, it checks the saved CIB.
saved=/var/lib/pacemaker/cib/cib.xml
unreadable() {
    echo "Nothing was changed: the CIB cannot be read, so this cluster may have remote or guest nodes." >&2
    echo "Start the cluster, or remove $saved, and run the playbook again." >&2
    exit 1
}
# A query can exit with the same code if it finds no match, and if it cannot connect.
no_match=105
if ! cibadmin --query >/dev/null 2>&1; then
    [[ -e $saved ]] || exit 0
    export CIB_file=$saved
    cibadmin --query >/dev/null 2>&1 || unreadable
fi
connections="//resources//primitive[@provider='pacemaker' and @type='remote']"
status=0
found=$(cibadmin --query --xpath "$connections | //resources//nvpair[@name='remote-node']" 2>/dev/null) || status=$?
((status != no_match)) || exit 0
((status == 0)) || unreadable
names=$(sed -n '/<primitive /s/.* id="\([^"]*\)".*/\1/p; /name="remote-node"/s/.* value="\([^"]*\)".*/\1/p' <<<"$found")
echo "Nothing was changed: the cluster has remote or guest nodes (${names//$'\n'/, }), and the role fails on them." >&2
echo "Change this cluster with the script of 'quorate export --format pcs' instead." >&2
exit 1
