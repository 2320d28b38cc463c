#!/usr/bin/env bash
#
# The cluster small, for pcs 0.11. See --help; --plan changes nothing.
# Without a terminal, a first build and a plan that only adds are applied without asking.
#
# To review this script, read up to the line of dashes. The last N lines are the runner, the same for every design.
# Review the runner once, then compare its checksum:  tail -n N THIS-FILE | sha256sum
#   SUM
# In configuration, 'new' runs pcs on a copy of the CIB. The runner plans and applies the differences.
#
# First prepare the machines with the host script, from 'quorate export --format hosts'.
# The script reads these secrets from the environment, or asks for them: SECRET_BMC.
#
# Errors in the design:
#   - FEN-01: node1 has no fence device.

# shellcheck disable=SC1003,SC2016,SC2034,SC2088,SC2317  # values of the design are not meant to expand
set -euo pipefail
umask 077

CLUSTER=small
PCS=0.11
BUILD=pcs
PHASES=(auth setup keys configure verify)
NODES=(1 node1 2 node2)
HOSTS=(node1 node2)
ADDRESSES=(10.0.0.1 10.0.0.2)
QNETD_HOST=''
MANUAL_OPTIONS=()
SECRETS=(SECRET_BMC)
HARMLESS=(config ip pcmk_host_list remote-node server stonith-timeout username)
FORCED=()

auth() {
    pcs host auth -u hacluster node1 addr=10.0.0.1 node2 addr=10.0.0.2
}

form() {
    pcs cluster setup small node1 addr=10.0.0.1 node2 addr=10.0.0.2 transport knet
    pcs cluster enable --all
    pcs cluster start --all --wait=180
}

configuration() {
    heading 'Properties and defaults'
    new property set stonith-timeout=60s

    heading 'Fence devices'
    new stonith create fence-node1 fence_ipmilan pcmk_host_list=node1 ip=10.8.0.1 username=admin password="$SECRET_BMC"
    new resource op remove fence-node1 monitor
    new stonith create fence-node2 fence_ipmilan pcmk_host_list=node2 ip=10.8.0.2 username=admin password="$SECRET_BMC"
    new resource op remove fence-node2 monitor

    heading 'Remote nodes'
    new cluster node add-remote --no-default-ops remote1 10.9.0.10 op start timeout=60s op stop timeout=60s op monitor interval=60s timeout=30s

    heading 'Guest node VMs'
    new resource create --no-default-ops vm1 ocf:heartbeat:VirtualDomain config=/etc/libvirt/qemu/vm1.xml
    new resource op remove vm1 monitor
    new cluster node add-guest guest1 vm1 remote-addr=guest1

    heading Resources
    new resource create --no-default-ops web ocf:heartbeat:Dummy
    new resource op remove web monitor

    heading Constraints
    new constraint location add loc-web-guest1 web guest1 INFINITY
}
