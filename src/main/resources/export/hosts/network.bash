## Addresses, bonds, names and the firewall

is_numeric() { [[ $1 == *:* || $1 =~ ^[0-9.]+$ ]]; }
interfaces_in() { ip -o address show to "$1" 2>/dev/null | awk '{print $2}'; }

# shellcheck disable=SC2153  # check_all sets ROLE
need_own_addresses() {
    local address
    for address in ${ADDRESSES[$NAME]}; do
        if ! is_numeric "$address" && [[ $ROLE != cluster_node ]]; then
            unchecked "The name $address leads to this machine: see its address in the check of a cluster node"
        elif ! is_numeric "$address"; then
            need_name "$address"
        elif [[ -n $(interfaces_in "$address") ]]; then
            passed "This machine has the address $address"
        else
            failed "This machine does not have the address $address" '' 'Configure the address, or correct the design.'
        fi
    done
}

# need_bond NETWORK SUBNET PORTS
need_bond() {
    local device bond each ports working use="the network $1"
    read -r device < <(interfaces_in "$2")
    if [[ -z $device ]]; then
        failed "This machine has no address in $2 ($use)" '' "Configure it on a bond of $3 ports, or correct the design." && return
    fi
    for each in $(interfaces_below "$device"); do
        case $(ip -d -o link show dev "$each" 2>/dev/null) in
            *'\    bond '*) bond=$each && break ;;
            *'\    team '* | *'\    openvswitch '* | '') unchecked "The bond of $use: verify the ports of $each manually" && return ;;
        esac
    done
    if [[ -z ${bond-} ]]; then
        failed "$device ($use) is not on a bond" '' "Bond $3 ports, as predictions assume, or correct the design." && return
    fi
    ports=$(ip -o link show master "$bond" | grep -c .) working=$(ip -o link show master "$bond" | grep -c '[<,]LOWER_UP[,>]')
    if ((working >= $3)); then
        passed "The bond $bond ($use) has $working ports with a link"
    else
        failed "The bond $bond ($use) has a link on $working of $ports ports; expected $3" '' 'Add the missing ports, and check their cables.'
    fi
}

# Prints an interface, and those that carry it: the parent of a VLAN, and the ports of a bridge.
interfaces_below() {
    local each line
    echo "$1"
    line=$(ip -d -o link show dev "$1" 2>/dev/null)
    if [[ $line =~ ^[0-9]+:\ [^\ ]+@([^\ ]+):\ .*'\    '(vlan|macvlan|ipvlan)\  ]]; then
        interfaces_below "${BASH_REMATCH[1]}"
    elif [[ $line == *'\    bridge '* ]]; then
        for each in $(ip -o link show master "$1" | awk -F '[ :@]+' '{print $2}'); do interfaces_below "$each"; done
    fi
}

# need_names ROLE...: the names of the machines with these roles, and addresses that are names.
need_names() {
    local name role address numeric
    for role; do
        for name in "${MACHINES[@]}"; do
            [[ ${ROLES[$name]} == *$role* ]] || continue
            numeric=()
            for address in ${ADDRESSES[$name]}; do
                if is_numeric "$address"; then numeric+=("$address"); elif ! on "$name"; then need_name "$address"; fi
            done
            # A name that is the address of one link must not get the address of another.
            [[ " ${ADDRESSES[$name]}" != *" $name "* && $role != qnetd_host ]] || continue
            if ((${#numeric[@]})); then need_name "$name" "${numeric[@]}"; fi
        done
    done
}

# need_name NAME [ADDRESS]...: a loopback address for the own name is harmless if the cluster uses numeric addresses.
need_name() {
    local found
    read -r found _ < <(timeout 10 getent ahosts -- "$1")
    if [[ -z $found && -n ${2-} && $1 =~ ^[[:alnum:]._-]+$ ]]; then
        routine "The name $1 does not resolve" "sed -i '\$a\\' /etc/hosts; echo $(quoted "$2 $1$(free_short_name "$1")") >>/etc/hosts"
    elif [[ -z $found ]]; then
        failed "The name $1 does not resolve" '' 'Add it to DNS or to /etc/hosts.'
    elif [[ $found =~ ^(127\.|::1$|fe80:) ]] && [[ $1 != "$NAME" || -z ${2-} ]]; then
        failed "The name $1 resolves to the local address $found" '' "Give it ${2:-its real address} in /etc/hosts."
    elif [[ -z ${2-} && " ${ADDRESSES[$NAME]}" == *" $1 "* && -z $(interfaces_in "$found") ]]; then
        failed "The name $1 resolves to $found, which this machine does not have" '' 'Correct it in DNS or in /etc/hosts.'
    elif [[ -z ${2-} || " ${*:2} " == *" $found "* || $found =~ ^(127\.|::1$|fe80:) ]]; then
        passed "The name $1 resolves to $found"
    elif [[ " ${ADDRESSES[*]} " == *" $found "* ]]; then
        failed "The name $1 resolves to $found, which is another machine" '' "Change it to $2 in DNS or in /etc/hosts."
    else
        unchecked "The name $1 resolves to $found, which is not in the design: verify that it is the machine with $2"
    fi
}

# Prints a space and the short form of a qualified name, unless it is in use. libvirt migrates to the host name, which may be short.
free_short_name() {
    local short=${1%%.*} each
    for each in "${MACHINES[@]}"; do
        [[ $each == "$1" || ${each%%.*} != "$short" ]] || return 0
    done
    [[ $short == "$1" ]] || timeout 10 getent ahosts -- "$short" >/dev/null || printf ' %s' "$short"
}

# cached COMMAND...: sets REPLY to the output.
cached() {
    local key=$*
    [[ -n ${CACHE[$key]+set} ]] || CACHE["$key"]=$("$@" 2>/dev/null)
    REPLY=${CACHE[$key]}
}

# covers PORT OPENING...: both have the form 5405/udp or 49152-49215/tcp.
covers() {
    local wanted=${1%/*} each
    for each in "${@:2}"; do
        [[ $each =~ ^([0-9]+)([-:]([0-9]+))?(/${1#*/})?$ ]] || continue
        ((BASH_REMATCH[1] <= ${wanted%-*} && ${wanted#*-} <= ${BASH_REMATCH[3]:-${BASH_REMATCH[1]}})) && return
    done
    return 1
}

# need_port PORT USE [SUBNET]...: checks the firewall of this machine, not those in the network.
need_port() {
    local item="Port $1 ($2)" subnets=${*:3} subnet interface zone
    local -A zones=()
    if cached firewall-cmd --state && [[ $REPLY == running ]]; then
        for subnet in ${subnets:-${ADDRESSES[$NAME]%% *}}; do
            for interface in $(interfaces_in "$subnet"); do
                cached firewall-cmd "--get-zone-of-interface=$interface"
                [[ -n $REPLY ]] || cached firewall-cmd --get-default-zone
                zones[$REPLY]=yes
            done
        done
        if ((${#zones[@]} == 0)); then cached firewall-cmd --get-default-zone && zones[$REPLY]=yes; fi
        for zone in "${!zones[@]}"; do check_zone "$item" "$1" "$zone"; done
    elif cached ufw status verbose && [[ $REPLY == 'Status: active'* ]]; then
        check_ufw "$item" "$1" "$REPLY"
    elif cached systemctl is-enabled firewalld && [[ $REPLY == enabled ]]; then
        unchecked "$item: firewalld is stopped, but starts at boot"
    elif cached packet_filter && ! grep -qiE '\b(drop|reject)\b' <<<"$REPLY"; then
        passed "$item: this machine has no firewall"
    elif grep -qiE "^\s*(-A INPUT -p \w+ -m )?${1#*/} (--)?dport ${1%/*} (counter [a-z0-9 ]*|-j )?(drop|reject)" <<<"$REPLY"; then
        failed "$item is blocked by a firewall rule" '' "Remove the rule for port ${1%/*} from nftables or iptables."
    else
        unchecked "$item: verify that your nftables or iptables rules accept it"
    fi
}

packet_filter() {
    local save
    nft list ruleset
    for save in ip{,6}tables{,-legacy}-save; do "$save"; done
}

# zone_allows PORT OPTION...
zone_allows() {
    local service openings
    cached firewall-cmd "${@:2}" --list-all
    [[ $REPLY != *'target: ACCEPT'* ]] || return 0
    openings=$(sed -n 's/^ *ports://p' <<<"$REPLY")
    # shellcheck disable=SC2013,SC2086  # lists of words
    for service in $(sed -n 's/^ *services://p' <<<"$REPLY"); do
        cached firewall-cmd "--info-service=$service"
        openings+=$(sed -n 's/^ *ports://p' <<<"$REPLY")
    done
    # shellcheck disable=SC2086
    covers "$1" $openings
}

# The correction needs no reload, which could interrupt the cluster.
check_zone() {
    local add="firewall-cmd --zone=$3 --add-port=$2" rules
    cached firewall-cmd "--zone=$3" --list-all && rules=$REPLY
    if cached firewall-cmd --get-active-zones && [[ $REPLY == *sources:* || $rules == *$'\trule '* ]]; then
        unchecked "$1: firewalld has source zones or rich rules, so verify that they accept it"
    elif zone_allows "$2" "--zone=$3" && zone_allows "$2" "--zone=$3" --permanent; then
        passed "$1 is open in the zone $3"
    else
        routine "$1 is closed in the zone $3, now or after a reboot" "$add && $add --permanent"
    fi
}

# The first rule that applies decides.
check_ufw() {
    local ports rule
    while read -r ports rule; do
        [[ $rule == *' IN '* ]] || continue
        if [[ $ports =~ ^[0-9:]+(/[a-z]+)?$ ]] && ! covers "$2" "$ports"; then continue; fi
        if covers "$2" "$ports" && [[ $rule =~ ^(\([^v].*\) +)?'ALLOW IN'\ +Anywhere ]]; then passed "$1 is open in ufw" && return; fi
        if covers "$2" "$ports" && [[ $rule =~ ^(DENY|REJECT)\ IN\ +Anywhere ]]; then
            failed "$1 is blocked by a rule of ufw" "ufw delete ${BASH_REMATCH[1],,} $ports" && return
        fi
        unchecked "$1: verify that the rules of ufw accept it" && return
    done <<<"$3"
    if [[ $3 == *'allow (incoming)'* ]]; then passed "$1 is open in ufw"; else routine "$1 is closed in ufw" "ufw allow ${2/-/:}"; fi
}
