## The watchdog and SBD. Nothing here opens a watchdog or writes to a disk.

need_watchdog() {
    if [[ ! -c $1 || $(readlink -f -- "$1") != /dev/watchdog* ]]; then
        failed "There is no watchdog at $1" '' 'Enable it in the firmware or VM, and list its driver in /etc/modules-load.d.'
    elif [[ $(systemctl show --property RuntimeWatchdogUSec --value 2>/dev/null) == [1-9]* ]]; then
        failed 'systemd occupies the watchdog' '' 'Remove RuntimeWatchdogSec from /etc/systemd/system.conf, and reboot.'
    else
        passed "The watchdog $1 exists"
    fi
}

is_left_to_pcs() { [[ -z $IN_CLUSTER && $TOOL == pcs && $ROLE == cluster_node ]]; }

need_sbd_setting() { is_left_to_pcs || need_setting sbd "$@"; }

need_sbd_timeout_up_to() {
    local seconds=$1
    if [[ $(setting sbd SBD_WATCHDOG_TIMEOUT) =~ ^[1-9][0-9]*$|^$ ]]; then seconds=${BASH_REMATCH[0]:-5}; fi
    need_setting sbd SBD_WATCHDOG_TIMEOUT $((seconds < $1 ? seconds : $1)) 5
}

# need_sbd UNIT STARTING-UNIT
# shellcheck disable=SC2153  # identify sets NAME
need_sbd() {
    local options name
    if is_left_to_pcs; then unchecked 'Service sbd and its settings: the deployment configures them' && return; fi
    options=$(setting sbd SBD_OPTS) name=$(uname -n)
    if [[ $options =~ -n\ *([^ ]+) ]]; then name=${BASH_REMATCH[1]} options=${options/"${BASH_REMATCH[0]}"/}; fi
    [[ ${name,,} == "${NAME,,}" ]] || need_setting sbd SBD_OPTS "${options:+$options }-n $NAME"
    [[ $options =~ ^(\ |-v+)*$ ]] || unchecked "SBD_OPTS ($options) may override the settings of sbd"
    read_unit "$1" || return
    if [[ -z $ENABLED ]]; then
        failed "Service $1 is not installed" '' 'Install the missing packages.'
    elif [[ $ENABLED != enabled ]]; then
        disruptive "Service $1 is $ENABLED, so SBD cannot fence this node" "systemctl enable $1"
    else
        passed "Service $1 is enabled"
    fi
    if [[ -z $IN_CLUSTER ]]; then
        unchecked "Service $1 is running: the deployment starts it"
    elif [[ $ACTIVE != active ]]; then
        failed "Service $1 is not running, so SBD cannot fence this node" "systemctl restart $2" 'First put this node into standby.'
    elif [[ -e /run/sbd.pid && $(settings_file sbd) -nt /run/sbd.pid ]]; then
        unchecked "Service $1 runs with these settings: they have changed since it started"
    else
        passed "Service $1 is running"
    fi
}

# need_start_timeout UNIT SECONDS
need_start_timeout() {
    local present folder=/etc/systemd/system/$1.service.d
    present=$(systemctl show --property TimeoutStartUSec --value "$1" 2>/dev/null)
    if [[ ! "$present " =~ ^infinity|^(([0-9]+)h )?(([0-9]+)min )?(([0-9]+)[.0-9]*s )?$ ]]; then
        unchecked "The start timeout of $1 is at least $2 s: systemd reports ${present:-nothing}"
    elif [[ $present == infinity ]] || ((BASH_REMATCH[2] * 3600 + BASH_REMATCH[4] * 60 + BASH_REMATCH[6] >= $2)); then
        passed "The start timeout of $1 is $present"
    else
        disruptive "The start timeout of $1 is $present; SBD_DELAY_START needs $2 s" \
            "mkdir -p $folder && printf '[Service]\\nTimeoutStartSec=$2\\n' >$folder/zz-start-delay.conf && systemctl daemon-reload"
    fi
}

# need_sbd_disk DISK WATCHDOG-SECONDS MSGWAIT-SECONDS: an empty timeout is not compared.
need_sbd_disk() {
    local header content create slot
    create="sbd -d $(quoted "$1") ${2:+-1 $2 }${3:+-4 $3 }create"
    if [[ ! -b $1 ]]; then
        failed "The SBD disk $1 does not exist" '' 'Connect the shared disk to this machine.'
    elif ! has sbd; then
        unchecked "The SBD disk $1: reading it needs sbd"
    elif header=$(timeout 30 sbd -d "$1" dump 2>/dev/null); then
        header=$(awk '/\((watchdog|msgwait)\)/ {printf "%s ", $NF}' <<<"$header")
        slot=$(timeout 30 sbd -d "$1" list 2>/dev/null | awk -v name="${NAME,,}" 'tolower($2) == name {print $3}')
        if [[ $header != ${2:-*}' '${3:-*}' ' ]]; then
            failed "The SBD disk $1 has the watchdog and msgwait timeouts ${header% }; expected ${2:-any} ${3:-any}" '' \
                "Correct the design. Or stop each cluster that uses the disk, and overwrite it: $create"
        elif [[ -n $IN_CLUSTER && -z $slot ]]; then
            failed "The SBD disk $1 has no slot for $NAME" '' 'Correct the other SBD items. sbd takes a slot when it starts.'
        else
            passed "The SBD disk $1 is initialised"
        fi
    elif content=$(timeout 30 blkid -p -o value -s TYPE -s PTTYPE "$1") && [[ -n $content ]]; then
        failed "The SBD disk $1 contains data ($content), which SBD would overwrite" '' 'Use an empty disk.'
    elif [[ -z $IN_CLUSTER && $TOOL == pcs ]]; then
        passed "The SBD disk $1 exists; the deployment initialises it"
    else
        failed "The SBD disk $1 has no readable header" '' "If this is the right disk and it is unused, run on one node: $create"
    fi
}
