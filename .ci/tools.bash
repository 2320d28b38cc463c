# What the proofs share: the tools they need, and how they tell their steps. Sourced.
# shellcheck shell=bash

packages=(pcs crmsh pacemaker pacemaker-cli-utils pacemaker-resource-agents corosync corosync-qdevice corosync-qnetd corosync-vqsim fence-agents resource-agents
    iproute2 iptables iputils-ping iputils-arping libnss3-tools libxml2-utils openssh-client openssh-server openssl procps psmisc shellcheck shfmt black flake8 util-linux xvfb xauth libgtk-3-0 librsvg2-bin xsel xz-utils fish zsh
    ansible-core ipmitool snmp)

tools=(pcs crm ansible-playbook fish zsh crm_verify crm_simulate cibadmin crm_diff corosync corosync-quorumtool corosync-vqsim shellcheck shfmt black flake8 sshd xmllint xvfb-run java mvn)

finished_steps=()

step() {
    local name=$1 start=$SECONDS
    shift
    printf '\n== %s ==\n' "$name"
    "$@"
    finished_steps+=("$((SECONDS - start)) s: $name")
    echo "== ${finished_steps[-1]} =="
}

background=target/background-jobs
declare -A running=()

# start JOB COMMAND...: runs steps beside the following ones, in a process group of their own
start() {
    mkdir -p "$background"
    set -m
    "${@:2}" < /dev/null > "$background/$1" 2>&1 &
    running[$1]=$!
    set +m
}

# finish JOB: waits for the job, prints its output, and fails if it has failed
finish() {
    local status=0
    wait "${running[$1]}" || status=$?
    unset "running[$1]"
    cat "$background/$1"
    [[ $status == 0 ]] || echo "the background job '$1' has failed" >&2
    return $status
}

# Ends the jobs that a failed run has not waited for, and prints their output.
stop_jobs() {
    local job
    for job in "${!running[@]}"; do
        printf '\n== the background job %s, up to the end of the run ==\n' "$job"
        kill -- "-${running[$job]}" 2> /dev/null || true
        cat "$background/$job"
    done
    rm -rf "$background"
}

step_times() {
    printf '\n== the time of each step ==\n'
    printf '%s\n' "${finished_steps[@]}" "$SECONDS s in total"
}

# Packages start no service while they are installed: a machine that tests is no cluster node.
install_tools() {
    local missing=()
    local package
    for package in "${packages[@]}"; do
        dpkg-query -W -f '${Status}' "$package" 2> /dev/null | grep -q 'ok installed' || missing+=("$package")
    done
    [[ ${#missing[@]} -gt 0 ]] || return 0
    printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d
    chmod +x /usr/sbin/policy-rc.d
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
    rm -f /usr/sbin/policy-rc.d
}

# The machine's source of Debian packages. Only what it has downloaded from a source says whose packages these are.
mirror() {
    apt-get update -qq > /dev/null
    # shellcheck disable=SC2016  # apt's own variables
    apt-get indextargets --format '$(REPO_URI) $(ORIGIN)' 'Created-By: Packages' | sed -n 's/ Debian$//p' | grep -v security | head -n 1
}

root_cache=/var/cache/quorate-proofs

# make_root RELEASE ROOT PACKAGE...: creates a Debian in a folder. A complete one with these packages is reused, but only for a week,
# because Debian's packages change.
make_root() {
    local release=$1 root=$2
    shift 2
    if [[ -e $root/ready && $(< "$root/ready") == "$*" && -n $(find "$root/ready" -mtime -7) ]]; then
        return
    fi
    rm -f -- "$root/ready"
    rm -rf --one-file-system -- "$root"
    env -u TMPDIR debootstrap --variant=minbase "$release" "$root" "${DEBIAN_MIRROR:-$(mirror)}" > "$root.log" || { tail "$root.log" >&2; return 1; }
    printf '#!/bin/sh\nexit 101\n' > "$root/usr/sbin/policy-rc.d"
    chmod +x "$root/usr/sbin/policy-rc.d"
    apt-config dump Acquire > "$root/etc/apt/apt.conf.d/99machine"
    # shellcheck disable=SC2016  # the inner shell expands these
    env -u TMPDIR DEBIAN_FRONTEND=noninteractive unshare --mount sh -c 'mount -t proc proc "$0/proc" && exec chroot "$0" "$@"' "$root" \
        apt-get install -y -qq --no-install-recommends "$@" >> "$root.log"
    echo "$*" > "$root/ready"
}

# cluster_root RELEASE ROOT: a Debian with the cluster's packages. Since Debian 13, fence-agents would add 1 GB of cloud libraries.
cluster_root() {
    local inside=(pcs crmsh pacemaker pacemaker-cli-utils pacemaker-resource-agents corosync resource-agents
        iproute2 iputils-arping openssl procps psmisc)
    case $1 in
        bullseye | bookworm) make_root "$1" "$2" "${inside[@]}" fence-agents ;;
        *)
            make_root "$1" "$2" "${inside[@]}" util-linux-extra fence-agents-{ipmilan,apc-snmp,redfish,virsh}
            [[ -e $2/usr/sbin/fence_aws ]] || unpack_in "$2" fence-agents-{aws,azure-arm,gce,compute}
            ;;
    esac
}

# unpack_in ROOT PACKAGE...: without dependencies, which an agent does not need for its metadata
unpack_in() {
    # shellcheck disable=SC2016  # the inner shell expands these
    env -u TMPDIR chroot "$1" sh -ec 'cd "$(mktemp -d)"; apt-get -qq -o APT::Sandbox::User=root download "$@"
        for package in *.deb; do dpkg-deb --extract "$package" /; done' unpack "${@:2}"
}

# Sets roots to the folder for root file systems, where they stay for the next run. RELEASES names another folder.
prepare_roots() {
    packages+=(debootstrap)
    install_tools
    temporary=$(mktemp -d)
    trap 'rm -rf --one-file-system -- "$temporary"' EXIT
    roots=${RELEASES:-$root_cache/releases}
    mkdir -p "$roots"
}

# The lab refuses root. Its tests copy the class path for this user, who downloads pacemaker-remote and so needs apt's lists.
add_lab_user() {
    id quorate-lab > /dev/null 2>&1 || useradd --create-home quorate-lab
    apt-cache show pacemaker-remote > /dev/null 2>&1 || apt-get update -qq
}

# Tests start Python thousands of times. A version manager's wrapper makes each start several times slower than that of Debian's Python.
prefer_system_python() {
    local folder=$PWD/target/system-python
    mkdir -p "$folder"
    ln -sf /usr/bin/python3 "$folder/python3"
    PATH=$folder:$PATH
}

require_tools() {
    local tool
    for tool in "${tools[@]}"; do
        command -v "$tool" > /dev/null || PATH=$PATH:/usr/sbin:/sbin command -v "$tool" > /dev/null ||
            { echo "missing: $tool" >&2; exit 1; }
    done
    export PATH=$PATH:/usr/sbin:/sbin
    prefer_system_python
}

# The test classes that took longest, from the reports of all runs since these were last deleted.
slowest() {
    [[ -d target/surefire-reports ]] || return 0
    printf '\n== the 30 slowest test classes, in seconds ==\n'
    find target/surefire-reports -name 'TEST-*.xml' -exec sed -n 's/.*<testsuite .* name="\([^"]*\)" time="\([^"]*\)".*/\2 \1/p' {} + | tr -d , | sort -rn | sed -n 1,30p
}
