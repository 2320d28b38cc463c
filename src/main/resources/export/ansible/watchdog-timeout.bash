# A stopped node has only its saved CIB, which the role then edits.
saved=/var/lib/pacemaker/cib/cib.xml
if ! cibadmin --query >/dev/null 2>&1; then
    [[ -e $saved ]] || exit 0
    export CIB_file=$saved
fi

# value_of PROPERTY: prints nothing if the property is not set.
value_of() {
    crm_attribute --type crm_config --name "$1" --query --quiet --default ''
}

# print_timeouts PROPERTY...: prints PROPERTY=VALUE for each that is set.
print_timeouts() {
    local name value
    for name; do
        value=$(value_of "$name")
        [[ -z $value ]] || echo "$name=$value"
    done
}

# is_shorter DURATION SECONDS: a negative duration adapts to sbd's timeout, and 0 disables watchdog fencing.
is_shorter() {
    [[ $1 =~ ^([1-9][0-9]*)\ *(ms|msec|s|sec|m|min|)$ ]] || return 1
    case ${BASH_REMATCH[2]} in
        ms | msec) ((BASH_REMATCH[1] / 1000 < $2)) ;;
        m | min) ((BASH_REMATCH[1] * 60 < $2)) ;;
        *) ((BASH_REMATCH[1] < $2)) ;;
    esac
}

# restore_timeouts SECONDS: sets again what print_timeouts has printed before the role, in EARLIER_TIMEOUTS.
# sbd may run with its old timeout or with the design's, so the longer wait is the safe one.
restore_timeouts() {
    local name value present
    while IFS='=' read -r name value; do
        [[ -n $name ]] || continue
        present=$(value_of "$name")
        [[ -z $present ]] || continue
        if is_shorter "$value" "$1"; then value=$1; fi
        crm_attribute --type crm_config --name "$name" --update="$value"
    done <<<"$EARLIER_TIMEOUTS"
}
