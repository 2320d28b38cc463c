## Building: before.xml is the present configuration, and new.xml is the work copy

# Runs one pcs command on the work copy.
new() {
    CURRENT_STEP="pcs ${*//@$SALT:/@}"
    CURRENT_STEP=${CURRENT_STEP//[^[:print:]]/?}
    progress "$CURRENT_STEP"
    # pcs cannot add a remote or guest node that has an entry, as after a standby. Since 0.11.9, it cannot remove one.
    if is_change && [[ "${*:1:3}" =~ ^cluster\ node\ (add|remove)- ]]; then
        must helper set-entries-aside new.xml entries.xml
        run_pcs "$@"
        must helper restore-entries new.xml entries.xml
    elif is_change && [[ "${*:1:2}" == 'stonith remove' ]]; then
        # Since 0.11.10, pcs refuses to remove the last fence device, although a later command creates another.
        run_pcs --force "$@"
    else
        run_pcs "$@"
    fi
}

run_pcs() {
    if capture pcs -f new.xml "$@"; then
        printf '%s\n' "$(<output)" >>build.log
        return
    fi
    [[ -n $OFFLINE && $(<output) == *'is not installed or does not provide valid metadata'* ]] || stop "$(<output)"
    retry_without_agent "$@"
}

# Offline only: an agent that is not installed declares nothing, so pcs needs --force and checks no parameters.
# A resource gets a stand-in agent until the copy is complete, because later commands need metadata too.
retry_without_agent() {
    local words=("$@") name_index=3
    if [[ "$1 $2" == 'resource create' ]]; then
        if [[ $4 == -- ]]; then name_index=4; fi
        MISSING_AGENTS+=("${words[name_index]}" "${words[name_index + 1]}")
        words[name_index + 1]=ocf:pacemaker:Stateful
    fi
    must pcs -f new.xml --force "${words[@]}"
}

# new_xml, replace_xml and drop_xml SECTION XML: add, replace or delete a setting that pcs does not support.
new_xml() { edit_xml "$@" --modify --allow-create; }
replace_xml() { edit_xml "$@" --replace; }
drop_xml() { edit_xml "$@" --delete; }

edit_xml() {
    CURRENT_STEP="cibadmin -o $1"
    CIB_file=new.xml must cibadmin "${@:3}" -o "$1" --xml-text "$2"
}

# new_cib XML: loads a whole configuration. Like pcs, it upgrades the schema only if the configuration needs that.
new_cib() {
    local replace=(cibadmin --replace -o configuration --xml-file design.xml)
    CURRENT_STEP='loading the embedded CIB'
    printf '%s\n' "$1" >design.xml
    must helper adapt-embedded design.xml new.xml
    if CIB_file=new.xml capture "${replace[@]}"; then return; fi
    CIB_file=new.xml capture cibadmin --upgrade --force || true
    CIB_file=new.xml must "${replace[@]}"
}

read_present() {
    if [[ -e $OFFLINE ]]; then
        read_cib_file "$OFFLINE" before.xml
    elif ! is_live; then
        cibadmin --empty >before.xml
    elif ! capture pcs cluster cib before.xml; then
        if can_form && [[ ! -e /var/lib/pacemaker/cib/cib.xml ]]; then
            stop "The cluster has never run on this node. \
If the setup was interrupted, start again with: pcs cluster destroy --all"
        fi
        stop "The cluster is not running on this node. \
Run the script on an online node, or start the cluster with 'pcs cluster start --all'."
    elif ! grep -q ' join="member"' before.xml; then
        stop "The cluster is still starting. Run the script again when 'pcs status' shows its nodes as online."
    fi
}

# Reads twice: first to stop if the cluster does not run, and again once it is stable.
read_stable_cluster() {
    read_present
    if ! is_live; then return; fi
    require_stable
    rm before.xml
    read_present
}

# read_cib_file SOURCE COPY
read_cib_file() {
    CIB_file=$1 cibadmin --query >"$2" 2>/dev/null || stop "$1 is not a CIB that this Pacemaker can read."
}

# read_status FILE
read_status() {
    if is_live; then
        crm_mon -1r --output-as=xml >"$1"
    else
        CIB_file=before.xml crm_mon -1r --output-as=xml >"$1"
    fi
}

# run_commands FUNCTION: runs the commands of the script on the work copy.
run_commands() {
    local name
    # Commands get a placeholder for each secret, so no secret is ever an argument. complete_copy fills them in.
    for name in "${SECRETS[@]}"; do local "$name=@$SALT:$name@"; done
    "$1"
    CURRENT_STEP=''
    progress ''
    if ((${#MISSING_AGENTS[@]})); then show helper restore-agents new.xml "${MISSING_AGENTS[@]}"; fi
}

build_from_design() {
    must helper start before.xml new.xml "${NODES[@]}"
    run_commands configuration
}

build_from_backup() {
    if ! is_change; then capture cp "${BACK%/*}/hidden" . || true; fi
    read_cib_file "$BACK" former.xml
    capture cp "$BACK.settings" ended || : >ended
    must helper back before.xml former.xml new.xml
}

# Fills in the secrets, keeps what the cluster and its operators have set, and verifies the result.
complete_copy() {
    if is_live; then read_corosync_conf; fi
    must helper finish before.xml new.xml "$SALT"
    mv output notes
    if is_live && grep -Eq 'name="(stonith|fencing)-watchdog-timeout" value="[^0]' new.xml && ! sbd_runs; then
        stop "The configuration sets stonith-watchdog-timeout, but SBD is not running: \
Pacemaker would stop on every node. Enable SBD first: pcs stonith sbd enable. \
That removes the property, so restart the cluster and run this script again."
    fi
    # A change script may be the first of several that repair a configuration, so its build only reports errors.
    if [[ -z $BACK ]] && ! is_change; then must helper verify new.xml; fi
}

sbd_runs() {
    pgrep -x sbd >/dev/null && grep -q 'name="have-watchdog" value="true"' before.xml
}

build() {
    read_stable_cluster
    if [[ -n $BACK ]]; then build_from_backup; else build_from_design; fi
    complete_copy
}
