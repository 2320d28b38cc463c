## Watchdog fencing of remote nodes. Pacemaker assumes such a node fenced even if sbd does not run there.

# Sets WATCHED to the remote nodes whose watchdog this run must verify, and warns about them.
find_watched() {
    must helper new-watchdogs before.xml new.xml
    mapfile -t WATCHED <output
    if ((${#WATCHED[@]} == 0)); then return; fi
    say "  ! The cluster will rely on the watchdog and sbd_remote of: ${WATCHED[*]}"
    say '    A watchdog resets a remote node that hangs, but not one that is only unreachable (FEN-66).'
    if [[ -n $OFFLINE$BACK ]]; then
        say '    This run does not verify them. Without them, resources can run twice.'
        WATCHED=()
    else
        say "    Before any change, the script verifies them over ssh, or needs your confirmation ($TO_CONFIRM)."
    fi
}

# require_watchdogs STAGE [NODE]...: stops unless each node is verified or confirmed. A failed check always stops.
# At the stage "joined", sbd must run. At the stage "present", it must run if pacemaker_remote runs.
require_watchdogs() {
    local name unconfirmed=''
    if (($# == 1)); then return; fi
    show helper watchdogs new.xml "$1" unverified "${@:2}"
    while read -r name; do
        if [[ -n $ALL_CONFIRMED || $CONFIRMED, == *",$name,"* ]]; then
            say "Relying on your confirmation for the watchdog of $name."
        else
            unconfirmed+=,$name
        fi
    done <unverified
    if [[ -n $unconfirmed ]]; then confirm_watchdogs "${unconfirmed#,}"; fi
}

confirm_watchdogs() {
    say "Resources can run twice unless all of this is true on ${1//,/, }:
  - SBD_WATCHDOG_DEV in /etc/sysconfig/sbd (Debian: /etc/default/sbd) is a working watchdog.
  - SBD_WATCHDOG_TIMEOUT is within the limit above.
  - sbd_remote is enabled, and is active whenever pacemaker_remote is active."
    if [[ ! -t 0 || -n $APPROVAL$MODE ]]; then
        stop "Let the script verify these items over ssh, or check them yourself and use $TO_CONFIRM=$1"
    fi
    ask_for confirm 'Have you checked these items?'
    CONFIRMED+=,$1
}
