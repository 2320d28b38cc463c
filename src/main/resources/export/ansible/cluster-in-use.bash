# A stopped node has only its saved CIB, which the role then starts. The task before this one has checked that it can be read.
saved=/var/lib/pacemaker/cib/cib.xml
if ! cibadmin --query >/dev/null 2>&1; then
    [[ -e $saved ]] || exit 0
    export CIB_file=$saved
fi

# ids_of XPATH...: prints the first ids of what the paths find, and fails if a query fails.
ids_of() {
    local path status found='' no_match=105
    for path; do
        status=0
        found+=$(cibadmin --query --xpath "//configuration//$path" 2>/dev/null) || status=$?
        ((status == 0 || status == no_match)) || refuse "the CIB cannot be read."
    done
    { grep -o ' id="[^"]*"' <<<"$found" || true; } | sed -n 1,9p | tr -d '\n'
}

refuse() {
    echo "Nothing was changed: $1" >&2
    echo "Change this cluster with the script of 'quorate diff CIB DESIGN --format pcs'. ${2-}" >&2
    exit 1
}

# keep_settings XPATH...: stops if the cluster has settings of operators that the role would end.
keep_settings() {
    local ids
    ids=$(ids_of "$@")
    [[ -z $ids ]] || refuse "the role would end these settings of operators:$ids." "Or end them first."
}

# require_no_services REASON XPATH...: stops if a path finds something, unless no service runs or can start.
require_no_services() {
    local found services stop status
    found=$(ids_of "${@:2}")
    services=$(ids_of 'resources//primitive[not(@class="stonith")]')
    [[ -n $found && -n $services ]] || return 0
    stop=$(ids_of 'crm_config/*/nvpair[@name="stop-all-resources"][@value="true"]')
    if [[ -n $stop ]]; then
        status=$(crm_mon --output-as=xml) || refuse "the cluster status cannot be read."
        services=$(grep '<resource .* active="true"' <<<"$status" | grep -v 'resource_agent="stonith:' || true)
    fi
    [[ -z $services ]] ||
        refuse "the cluster has services, and $1." "Or run 'pcs property set stop-all-resources=true', and wait until all have stopped."
}
