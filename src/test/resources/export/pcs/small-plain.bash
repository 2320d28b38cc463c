#!/usr/bin/env bash
#
# Builds the cluster small with pcs 0.11. Run as root on node1:
#
#   SECRET_BMC=... bash THIS-FILE setup | build [CIB] | push
#
#   setup   creates the cluster on new hosts; run it once. On Debian and Ubuntu, first run 'pcs cluster destroy' on each new cluster node. After setup, copy /etc/pacemaker/authkey into the guest images, and enable pacemaker_remote there
#   build   builds new.xml from the current configuration or from a file; changes nothing in the cluster
#   push    applies new.xml in one step. Review it first:  pcs -f new.xml config
# Before setup, prepare each machine with the script of 'quorate export --format hosts'.

# shellcheck disable=SC2016,SC2034,SC2088,SC2317    # values of the design are not meant to expand
set -euo pipefail
umask 077

setup() {
    require_unblocked_port remote1 10.9.0.10 3121
    # Membership
    pcs host auth -u hacluster node1 addr=10.0.0.1 node2 addr=10.0.0.2 remote1 addr=10.9.0.10
    pcs cluster setup small node1 addr=10.0.0.1 node2 addr=10.0.0.2 transport knet
    pcs cluster enable --all
    pcs cluster start --all --wait=180

    # Remote nodes
    pcs cluster node add-remote --no-default-ops remote1 10.9.0.10 op start timeout=60s op stop timeout=60s op monitor interval=60s timeout=30s
}

build() {
    rm -f built; if [[ -n ${1-} ]]; then cp "$1" before.xml; prepare_offline; else pcs cluster cib before.xml; fi
    cp before.xml new.xml

    # Properties and defaults
    pcs -f new.xml property set stonith-timeout=60s

    # Fence devices
    pcs -f new.xml stonith create fence-node1 fence_ipmilan pcmk_host_list=node1 ip=10.8.0.1 username=admin password='QUORATE-SECRET(bmc)'
    pcs -f new.xml resource op remove fence-node1 monitor
    pcs -f new.xml stonith create fence-node2 fence_ipmilan pcmk_host_list=node2 ip=10.8.0.2 username=admin password='QUORATE-SECRET(bmc)'
    pcs -f new.xml resource op remove fence-node2 monitor

    # Guest node VMs
    pcs -f new.xml resource create --no-default-ops vm1 ocf:heartbeat:VirtualDomain config=/etc/libvirt/qemu/vm1.xml
    pcs -f new.xml resource op remove vm1 monitor
    pcs -f new.xml cluster node add-guest guest1 vm1 remote-addr=guest1

    # Resources
    pcs -f new.xml resource create --no-default-ops web ocf:heartbeat:Dummy
    pcs -f new.xml resource op remove web monitor

    # Constraints
    pcs -f new.xml constraint location add loc-web-guest1 web guest1 INFINITY

    fill_secrets new.xml bmc=SECRET_BMC

    [[ -z ${1-} ]] || restore_agents
    crm_verify -VV -x new.xml || echo "Read these warnings before the push."
    declare -f build | cksum >built; echo "new.xml is ready; the cluster is unchanged."
}

push() {
    declare -f build | cksum | cmp -s - built || { echo "Not pushed: run this script's build first." >&2; exit 1; }
    former=$(mktemp "former-$(date +%Y%m%dT%H%M%S)-XXXX.xml"); pcs cluster cib "$former"
    echo "To roll back (also undoes later changes by others): pcs cluster cib-push $former --config"
    echo "That command shows no plan. Disable new resources first, or they get only the default stop timeout."
    pcs cluster cib-push new.xml diff-against=before.xml --wait=600
}

# require_unblocked_port NODE ADDRESS PORT: stops if the port of pacemaker_remote is blocked, unreachable or in use.
# pcs starts that daemon only while it adds the node, so on the default port a refused connection counts as an answer.
require_unblocked_port() {
    [[ -z ${SKIP_REMOTE_CHECK-} ]] || return 0
    local answer
    # shellcheck disable=SC2016  # the inner bash expands these
    if answer=$(LC_ALL=C timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$2" "$3" 2>&1); then
        echo "$1 was not added: pacemaker_remote already answers at $2, port $3, and pcs refuses such a node." >&2
        echo "Run 'systemctl stop pacemaker_remote' on $1, and run the script again." >&2
        echo "If $1 already has this cluster's key, use the guarded script with --keys-in-place instead." >&2
        exit 1
    fi
    [[ $answer != *'Connection refused'* || $3 != 3121 ]] || return 0
    echo "$1 was not added: it does not answer at $2, port $3. Pacemaker would fail to connect and could fence $1." >&2
    echo "Open the port in the firewall of $1, and run the script again." >&2
    [[ $3 == 3121 ]] || echo "Also set PCMK_remote_port=$3 there, and confirm both with SKIP_REMOTE_CHECK=yes." >&2
    exit 1
}

# require_secrets VARIABLE...: stops unless each variable has a value.
require_secrets() {
    local name missing=()
    for name; do [[ -n ${!name-} && ${!name} != *'QUORATE-SECRET('* ]] || missing+=("$name"); done
    ((${#missing[@]})) || return 0
    echo "Nothing was changed: no value is set for ${missing[*]}." >&2
    echo "Set each secret and run the script again, for example:  read -rs ${missing[0]}; export ${missing[0]}" >&2
    exit 1
}

# fill_secrets FILE NAME=VARIABLE...: replaces the placeholders in a CIB file. Other users could read a password among the arguments of pcs.
fill_secrets() {
    local LC_ALL=C xml secret variable value
    xml=$(<"$1")
    for secret in "${@:2}"; do
        variable=${secret#*=}
        [[ $xml == *"QUORATE-SECRET(${secret%=*})"* ]] || continue
        [[ -n ${!variable-} && ${!variable} != *'QUORATE-SECRET('* ]] || {
            echo "Set the secret, and try again:  read -rs $variable; export $variable" >&2
            return 1
        }
        value=$(sed 's/&/\&amp;/g; s/</\&lt;/g; s/"/\&quot;/g' <<<"${!variable}")
        xml=${xml//"QUORATE-SECRET(${secret%=*})"/"$value"}
    done
    printf '%s\n' "$xml" >"$1"
}

[[ ${1-} != setup && ${1-} != build ]] || require_secrets SECRET_BMC

# prepare_offline: lets build use a CIB file on any computer. An empty CIB gets what a new cluster has after setup.
prepare_offline() {
    allow_missing_agents
    if ! grep -q '<node ' before.xml; then
        CIB_file=before.xml cibadmin --replace -o nodes --xml-text '<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="node2"/>
</nodes>'
        pcs -f before.xml cluster node add-remote --no-default-ops remote1 10.9.0.10 op start timeout=60s op stop timeout=60s \
            op monitor interval=60s timeout=30s
    fi
    grep -q 'type="remote"' before.xml ||
        echo 'new.xml will lack the remote nodes, because setup adds them to a running cluster.' >&2
}

# allow_missing_agents: repeats a command with --force if this computer lacks systemd or the agent.
# A missing OCF agent gets a stand-in until restore_agents, because pcs cannot clone it even with --force.
allow_missing_agents() {
    MISSING_AGENTS=()
    # shellcheck disable=SC2317  # build calls it
    pcs() {
        local answer status=0 words=("$@") name=5
        answer=$(command pcs "$@" 2>&1) || status=$?
        if ((status)) && [[ $answer == *'is not installed or does not provide valid metadata'* ]]; then
            if [[ ${6-} == -- ]]; then name=6; fi
            if [[ $4 == create ]]; then echo "Not installed here, so pcs cannot check it: ${words[name + 1]}" >&2; fi
            if [[ $4 == create && ${words[name + 1]} == ocf:* ]]; then
                MISSING_AGENTS+=("${words[name]}:${words[name + 1]}")
                words[name + 1]=ocf:pacemaker:Stateful
            fi
            status=0
            answer=$(command pcs --force "${words[@]}" 2>&1) && return || status=$?
        fi
        [[ -z $answer ]] || printf '%s\n' "$answer" >&2
        return "$status"
    }
}

restore_agents() {
    local entry id provider type
    for entry in "${MISSING_AGENTS[@]}"; do
        IFS=: read -r id _ provider type < <(sed 's/&/\&amp;/g; s/</\&lt;/g; s/"/\&quot;/g' <<<"$entry")
        CIB_file=new.xml cibadmin --modify -o resources \
            --xml-text "<primitive id=\"$id\" provider=\"$provider\" type=\"$type\"/>"
    done
}

[[ ${1-} != setup && ${1-} != build || $(pcs --version 2>/dev/null) == 0.11.* ]] ||
    echo 'Warning: this script is for pcs 0.11. Export it again for the pcs of this computer.' >&2

case ${1-} in
    setup | build | push) "$@" ;;
    *) grep '^#  ' "$0"; exit 2 ;;
esac
