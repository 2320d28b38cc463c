## Options

usage() {
    cat <<TEXT
usage: ${0##*/} [OPTION]...
Builds the configuration on a copy, shows what would change, asks for approval, and applies it.
  --plan           change nothing. Exit status 0: nothing to do, 3: something would change
  --yes=CODE       apply this plan without asking. The plan ends with its code
  --yes            apply a first build, or a plan that only adds and interrupts no service, without asking.
                   This is the default without a terminal
  --replace        apply any plan without asking, even one that removes objects
  --back FILE      restore this saved configuration instead of applying the design
  --offline FILE   work on a file instead of a cluster; a missing file is created
  --keys-in-place  remote and guest nodes already have Pacemaker's key and run pacemaker_remote
  --confirm-watchdog[=NODE,...]
                   you have checked the watchdog, its timeout and sbd_remote on the remote nodes that the script
                   cannot verify over ssh. No other option confirms this, and none overrides a failed check
  --phase NAME     run only this phase: ${PHASES[*]}; may be repeated
  --check          check tools, passwords and hosts, and build the copy; change nothing
  --dry-run        print the commands; run nothing
Read from the environment, or asked for when needed: HACLUSTER_PASSWORD ${SECRETS[*]-}
Settings: SETTLE_TIMEOUT=600 and REMOTE_TIMEOUT=120 seconds, BACKUP_DIR=${HOME:-/root}
          without REMOTE_TIMEOUT, a guest node also gets its remote-connect-timeout to boot
          ATTRIBUTE_TIMEOUT=120 seconds (or SETTLE_TIMEOUT, if set) for a node attribute that a new rule reads
          CONFIRM_PENDING=yes to continue if the cluster still has pending actions after SETTLE_TIMEOUT
          SKIP_REMOTE_CHECK=yes if only other cluster nodes can reach a new remote node
TEXT
}

wrong_usage() {
    printf '%s\n' "$*" "Try '${0##*/} --help'." >&2
    exit 2
}

# Succeeds if this run includes any of the given phases.
phase() {
    local wanted
    for wanted; do
        if contains "$wanted" "${PHASES[@]}"; then return 0; fi
    done
    return 1
}

# contains WORD [ELEMENT]...
contains() {
    local each
    for each in "${@:2}"; do
        if [[ $each == "$1" ]]; then return 0; fi
    done
    return 1
}

# shellcheck disable=SC2034  # other parts of the runner read the options
read_arguments() {
    CHOSEN_PHASES=''
    while (($#)); do
        if [[ $1 =~ ^--(back|offline|phase)$ && -z ${2-} ]]; then wrong_usage "$1 needs a value."; fi
        case $1 in
            --plan | --check | --dry-run)
                [[ -z $MODE ]] || wrong_usage "Either $MODE or $1."
                MODE=$1
                ;;
            --yes) APPROVAL=additions ;;
            --yes=?*) APPROVAL=${1#*=} ;;
            --replace) APPROVAL=all ;;
            --back)
                BACK=$(realpath -e -- "$2") || exit 2
                shift
                ;;
            --offline)
                if [[ $2 == /* ]]; then OFFLINE=$2; else OFFLINE=$PWD/$2; fi
                shift
                ;;
            --keys-in-place) KEYS_IN_PLACE=yes ;;
            --confirm-watchdog) ALL_CONFIRMED=yes ;;
            --confirm-watchdog=?*) CONFIRMED+=,${1#*=} ;;
            --phase)
                phase "$2" || wrong_usage "This script has no phase $2. Use one of: ${PHASES[*]}"
                CHOSEN_PHASES+=" $2"
                shift
                ;;
            --help | -h)
                usage
                exit 0
                ;;
            *) wrong_usage "Unknown argument: $1" ;;
        esac
        shift
    done
    if [[ -n $OFFLINE$BACK ]]; then
        [[ -z ${CHOSEN_PHASES// configure/} ]] || wrong_usage '--offline and --back support only the configure phase.'
        PHASES=(configure)
    elif [[ -n $CHOSEN_PHASES ]]; then
        read -ra PHASES <<<"$CHOSEN_PHASES"
    fi
}
