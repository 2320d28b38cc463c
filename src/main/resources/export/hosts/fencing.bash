## Fence devices. The only actions are metadata and status.

# need_fence_status DEVICE TARGET PORT AGENT [PARAMETER]...
# A parameter is NAME=VALUE, or NAME@VARIABLE for a secret. Without a PORT, the agent does not get the target.
need_fence_status() {
    local item="Fence device $1" parameter variable input=("nodename=$2") secrets=() output status
    [[ -z $PLANNING ]] || return
    [[ $2$3 != *[[:cntrl:]]* ]] || give_up "$item: the target contains a control character" || return
    for parameter in "${@:5}"; do
        if [[ $parameter != *=* ]]; then
            variable=${parameter#*@}
            [[ -n ${!variable-} ]] || give_up "$item, status of $2: set $variable" || return
            secrets+=("${!variable}") parameter=${parameter%@*}=${!variable}
        fi
        [[ $parameter != *[[:cntrl:]]* ]] || give_up "$item: ${parameter%%=*} contains a control character" || return
        input+=("$parameter")
    done
    # Repeated wrong logins can lock the account that the cluster fences with, and each unreachable device takes long.
    [[ -z ${UNREADABLE[$1]-} && ${#UNREADABLE[@]} -lt 10 ]] || give_up "$item, status of $2: correct the failed queries first" || return
    cached "$4" -o metadata
    [[ $REPLY == *'<action name="status"'* ]] || give_up "$item, status of $2: $4 is missing or has no status action" || return
    if [[ -n $3 && $REPLY =~ '<parameter name="'(plug|port)'"' ]]; then input+=("${BASH_REMATCH[1]}=$3"); fi
    output=$(printf '%s\n' "${input[@]}" action=status | timeout 120 "$4" 2>&1)
    status=$?
    # Agents also exit with 0 for a status such as UNKNOWN.
    if [[ $status == 0 && ${output//Status: ON/} != *Status:* ]]; then passed "$item reports that $2 is on" && return; fi
    for parameter in "${secrets[@]}"; do output=${output//"$parameter"/***}; done
    if [[ $status == 2 && $output != *ERROR* ]]; then
        failed "$item reports that $2 is off" '' "Start $2. If it runs, the device controls another machine: correct the design."
    else
        UNREADABLE["$1"]=yes
        output=$(grep -m 1 -o 'ERROR.*' <<<"$output" || tail -n 1 <<<"$output")
        failed "$item cannot read the status of $2: ${output:-no answer}" '' 'Check the address, user, password and port of the device.'
    fi
}

# The same for a device that knows a node only after that node has joined.
need_later_fence_status() {
    if [[ -n $IN_CLUSTER ]]; then need_fence_status "$@"; else unchecked "Fence device $1, status of $2: check after the deployment"; fi
}
