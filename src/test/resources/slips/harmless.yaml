# The slips that give another sound design, with one row for each key. The judgements are model-labelled.
#
# An excuse begins with a kind of slip: omit, other, swap or set. It can be narrowed by the new values, and then by
#   was  the former values          of  the agents or kinds of object
#   for  the names of the objects   in  the designs
# A * stands for any text. The full run fails if an excuse covers no slip that passes.

# ---- Quorum ----

corosync:
  excuses: [omit]
  why: Corosync runs with its defaults. As pcs does, the export sets two_node for two nodes.
  source: corosync.conf(5)

corosync.links:
  excuses: [omit]
  why: The addresses of the nodes still define the links.
  source: corosync.conf(5)

corosync.links.network:
  excuses: [omit]
  why: The addresses of the nodes still define the links.
  source: corosync.conf(5)

corosync.links.number:
  excuses: [set 0 1 2]
  why: The entry then describes another link. The addresses of the nodes still define the links.
  source: corosync.conf(5)

corosync.quorum:
  excuses: [omit in chassis kdump two-nodes]
  why: Four or five nodes keep a majority after the loss of one. As pcs does, the export sets two_node for two nodes.
  source: votequorum(5)

corosync.quorum.allow_downscale:
  excuses: [set 1]
  why: It acts only when a node leaves cleanly.
  source: votequorum(5)

corosync.quorum.auto_tie_breaker:
  excuses: [set 1, omit in chassis]
  why: It decides only an even split, and the loss of one of three or more nodes is none.
  source: corosync, exec/votequorum.c

corosync.quorum.auto_tie_breaker_node:
  excuses: [set highest, omit in chassis]
  why: Either choice leaves one winner of an even split. Without auto_tie_breaker, it is ignored.
  source: corosync, exec/votequorum.c

corosync.quorum.expected_votes:
  excuses: [set 0, set 2 in two-nodes]
  why: 0 means the votes of the node list, and two nodes have 2.
  source: corosync, exec/votequorum.c

corosync.quorum.expected_votes_tracking:
  excuses: [set 1]
  why: It keeps the highest expected votes, which are those of the node list.
  source: corosync, exec/votequorum.c

corosync.quorum.last_man_standing:
  excuses: [set 1, omit in kdump]
  why: It lowers the expected votes only after a first loss, which the majority survives either way.
  source: votequorum(5)

corosync.quorum.last_man_standing_window:
  excuses: [set 1000 900000]
  why: It matters only for a second loss.
  source: votequorum(5)

corosync.quorum.leaving_timeout:
  excuses: [set 1000 900000]
  why: It acts only when a node leaves cleanly.
  source: corosync, exec/votequorum.c

corosync.quorum.two_node:
  excuses: [omit in two-nodes]
  why: As pcs does, the export sets two_node for two nodes.
  source: votequorum(5)

corosync.quorum.votes:
  excuses: [set 0 2 9]
  why: With a node list, Corosync does not read it.
  source: corosync, exec/votequorum.c

corosync.quorum.wait_for_all:
  excuses: [set 1, omit in kdump two-nodes]
  why: It affects only the first quorum after a start, and two_node implies it.
  source: corosync, exec/votequorum.c

corosync.totem:
  excuses: [omit in cloud]
  why: The default token timeout notices a lost node sooner.
  source: corosync.conf(5)

corosync.totem.token:
  excuses: [set 1000, omit in cloud]
  why: A lost node is noticed sooner. 1000 ms was the default of Corosync 2.
  source: corosync.conf(5)

corosync.totem.consensus:
  excuses: [set 1000 in ffsplit sites two-nodes]
  why: Two nodes may have a consensus timeout below the token timeout.
  source: corosync.conf(5)

nodes.nodeId:
  excuses: [omit, set 9, swap]
  why: Any unique id works. It decides only who wins a tie.
  source: corosync.conf(5)

nodes.votes:
  excuses: [set 1, set 0 in chassis kdump votes, set 2 in chassis kdump, set 2 9 in two-nodes, omit in votes]
  why: The other nodes still have a majority after any single loss. With two_node, one vote is a quorum.
  source: corosync, exec/votequorum.c

quorumDevices.place:
  excuses: [omit]
  why: The qnetd host is not inside a host of the cluster.
  source: docs/goals.md, What a missing key means

quorumDevices.net:
  excuses: [omit in ffsplit sites]
  why: The default algorithm is ffsplit, and the qnetd host is still to be named.
  source: corosync-qdevice(8); docs/goals.md, What a missing key means

quorumDevices.net.host:
  excuses: [omit]
  why: The qnetd host is still to be named.
  source: docs/goals.md, What a missing key means

quorumDevices.net.algorithm:
  excuses: [omit was ffsplit]
  why: ffsplit is the default.
  source: corosync-qdevice(8)

quorumDevices.net.connect_timeout:
  excuses: [set 1000 900000]
  why: It limits only a new connection to qnetd.
  source: corosync-qdevice(8)

quorumDevices.net.force_ip_version:
  excuses: [set 4]
  why: The qnetd host has an IPv4 address.
  source: corosync-qdevice(8)

quorumDevices.net.keep_active_partition_tie_breaker:
  excuses: [set off]
  why: A tie still has one winner.
  source: corosync-qdevice(8)

quorumDevices.net.tie_breaker:
  excuses: [set highest]
  why: A tie still has one winner.
  source: corosync-qdevice(8)

quorumDevices.net.tls:
  excuses: [set off required]
  why: By default, qnetd offers TLS without requiring it.
  source: corosync-qdevice, qdevices/qnet-config.h

quorumDevices.options.master_wins:
  excuses: [set 0 1]
  why: qnetd gives its vote to all nodes of one partition, so no node needs the vote of another.
  source: corosync-qdevice(8)

quorumDevices.options.sync_timeout:
  excuses: [set 1000, set 900000 in ffsplit]
  why: With a short wait, quorum is lost until qnetd answers, which is sooner than the watchdog of 35 s. A long wait ends with that
    answer.
  source: corosync-qdevice(8)

quorumDevices.options.timeout:
  excuses: [set 1000, set 900000 in ffsplit]
  why: The prediction includes the wait until qnetd notices the lost node, at most 3 minutes, and the goal allows 10. This design has no
    watchdog that could expire meanwhile.
  source: corosync-qdevice, qdevices/qdevice-net-instance.c

quorumDevices.heuristics.mode:
  excuses: [set on sync]
  why: Heuristics without a command are disabled.
  source: corosync-qdevice, qdevices/qdevice-instance.c

quorumDevices.heuristics.interval:
  excuses: [set 1000 900000]
  why: Heuristics without a command are disabled.
  source: corosync-qdevice, qdevices/qdevice-instance.c

quorumDevices.heuristics.timeout:
  excuses: [set 1000 900000]
  why: Heuristics without a command are disabled.
  source: corosync-qdevice, qdevices/qdevice-instance.c

quorumDevices.heuristics.sync_timeout:
  excuses: [set 1000 900000]
  why: Heuristics without a command are disabled.
  source: corosync-qdevice, qdevices/qdevice-instance.c

# ---- Cluster properties ----

properties:
  excuses: [omit in mpath scsi votes]
  why: These designs set only fence-reaction or no-quorum-policy; see those rows.
  source: Pacemaker Explained, Cluster Options

properties.no-quorum-policy:
  excuses: [set freeze demote suicide fence, set ignore in two-nodes, omit was freeze]
  why: The quorate partition still fences the other one before it recovers. With two_node, a running node never loses quorum.
  source: Pacemaker Explained, Cluster Options

properties.concurrent-fencing:
  excuses: [set true]
  why: Several nodes are fenced at once instead of in turn.
  source: Pacemaker Explained, Cluster Options

properties.enable-startup-probes:
  excuses: [set false]
  why: Recovery relies on fencing and monitors, and not on probes.
  source: Pacemaker Explained, Cluster Options

properties.fence-reaction:
  excuses: [set panic, omit in mpath scsi]
  why: A node that was cut off from its disks cannot write, whether it stops or panics.
  source: Pacemaker Explained, Cluster Options

properties.fencing-reaction:
  excuses: [set panic]
  why: A fenced node that still runs resets itself instead of stopping.
  source: Pacemaker Explained, Cluster Options

properties.fence-remote-without-quorum:
  excuses: [set true]
  why: That is the behaviour of Pacemaker before 3.0.1.
  source: Pacemaker Explained, Cluster Options

properties.have-watchdog:
  excuses: [set true]
  why: Pacemaker overwrites it.
  source: Pacemaker Explained, Cluster Options

properties.node-pending-timeout:
  excuses: [set 1 900]
  why: It concerns only a node that is joining.
  source: Pacemaker Explained, Cluster Options

properties.priority-fencing-delay:
  excuses: [set 1 900]
  why: It applies only if resources have a priority.
  source: Pacemaker Explained, Cluster Options

properties.stonith-action:
  excuses: [set off poweroff]
  why: The fenced node stays off, and the service runs on another one.
  source: Pacemaker Explained, Cluster Options

properties.stonith-max-attempts:
  excuses: [set 0 1 2 9]
  why: It counts only failed fencing.
  source: Pacemaker Explained, Cluster Options

properties.stonith-timeout:
  excuses: [set 900, set 1 in cloud, omit in lms sites]
  why: Successful fencing does not wait for the timeout. The cloud device has its own. Pacemaker adds a fifth to the default, which
    then covers the 70 s wait for a watchdog; FEN-55 warns of the thin margin.
  source: Pacemaker, daemons/fenced/fenced_remote.c

properties.stonith-watchdog-timeout:
  excuses: [set 900 in libvirt sbd-disk vcenter]
  why: The wait begins only if the SBD disk fails too.
  source: Pacemaker, daemons/fenced/fenced_remote.c

properties.fencing-action:
  excuses: [set off]
  why: The fenced node stays off, and the service runs on another one.
  source: Pacemaker Explained, Cluster Options

properties.fencing-max-attempts:
  excuses: [set 0 1 2 9]
  why: It counts only failed fencing.
  source: Pacemaker Explained, Cluster Options

properties.fencing-timeout:
  excuses: [set 900, set 1 in cloud]
  why: Successful fencing does not wait for the timeout. The cloud device has its own.
  source: Pacemaker, daemons/fenced/fenced_remote.c

properties.fencing-watchdog-timeout:
  excuses: [set 900 in libvirt sbd-disk vcenter]
  why: The wait begins only if the SBD disk fails too.
  source: Pacemaker, daemons/fenced/fenced_remote.c

# ---- SBD ----

sbd.header:
  excuses: [omit]
  why: sbd create has matching defaults.
  source: sbd(8)

sbd.header.msgwait:
  excuses: [omit was 10]
  why: 10 s is the default.
  source: sbd(8)

sbd.header.watchdog:
  excuses: [omit was 5]
  why: 5 s is the default.
  source: sbd(8)

sbd.options:
  excuses: [omit in libvirt sbd-disk vcenter watchdog]
  why: These designs set only SBD_DELAY_START or the default timeout; see those rows.
  source: sbd, src/sbd.sysconfig.in

sbd.options.SBD_DELAY_START:
  excuses: [omit, set yes no]
  why: It affects only when a reset node rejoins.
  source: sbd, src/sbd.sysconfig.in

sbd.options.SBD_PACEMAKER:
  excuses: [set no in libvirt sbd-disk vcenter]
  why: The disk still resets a fenced node. The goals do not cover a loss of the disk.
  source: sbd, src/sbd-inquisitor.c

sbd.options.SBD_STARTMODE:
  excuses: [set clean]
  why: It affects only whether a reset node rejoins.
  source: sbd, src/sbd.sysconfig.in

sbd.options.SBD_TIMEOUT_ACTION:
  excuses: [set flush*off flush*crashdump noflush*reboot]
  why: Each action stops the node.
  source: sbd, src/sbd.sysconfig.in

sbd.options.SBD_WATCHDOG_TIMEOUT:
  excuses: [set 0 1 900 in libvirt sbd-disk vcenter, omit was 5]
  why: The header of a disk takes precedence, and 5 s is the default.
  source: sbd, src/sbd.sysconfig.in

sbd.disks:
  excuses: [omit]
  why: The fence device names the same disk.
  source: docs/design-file.md

# ---- Fencing levels ----

fencingLevels:
  excuses: [omit for dump1 first first1 fl-n1-1 fl-n1-2 in kdump libvirt two-nodes vcenter]
  why: The remaining level fences the node on its own.
  source: Pacemaker Explained, Fencing

fencingLevels.index:
  excuses: [set 9, swap, set 2 in pdus, set 1 2 in two-nodes]
  why: The levels are tried in another order. Levels with one index are joined, and the BMC and the PDUs all answer after the loss of a
    host.
  source: Pacemaker, daemons/fenced/fenced_commands.c

fencingLevels.node:
  excuses:
    - other for dump1
    - other for fl-n1-2 in two-nodes
    - swap for dump1 second1
    - swap for fl-n1-1 in pdus
    - swap for fl-n1-2 in two-nodes
  why: The devices of these levels serve all nodes, and each node keeps a level that fences it.
  source: Pacemaker Explained, Fencing

fencingLevels.devices:
  excuses: [other bmc1 for dump1, other pill for first first1, other fence-n1 for fl-n1-2, swap bmc1 pill fence-pdu2]
  why: The node keeps a level with its BMC, its SBD disk or both PDUs.
  source: Pacemaker Explained, Fencing

# ---- Fence devices ----

agent:
  excuses:
    - set fence_amt fence_cisco_ucs fence_drac5 fence_hds_cb fence_ibmz fence_idrac fence_ilo* fence_imm fence_ipmilan* fence_powerman
      fence_redfish fence_rsb of fence_ipmilan fence_redfish
    - set fence_eaton_snmp fence_emerson fence_powerman fence_wti of fence_apc_snmp
    - set fence_apc fence_brocade fence_cisco_ucs fence_drac5 fence_hds_cb fence_ibmz fence_ilo_moonshot fence_powerman fence_raritan_px3
      fence_wti of fence_bladecenter
    - set external/vmware fence_gce fence_kubevirt fence_virt fence_xvm of fence_azure_arm
    - set fence_scsi of fence_mpath
    - set of fence_virsh fence_vmware_rest
  why: The design does not state the make of a BMC, PDU or other device, or the platform of its zones. fence_scsi reserves the same
    volume. If the first level of a VM fails, the SBD disk fences it.
  source: docs/goals.md, What a missing key means

parameters:
  excuses: [omit of fence_sbd fence_scsi remote]
  why: See the rows of devices, server and pcmk_host_list.
  source: docs/goals.md, What a missing key means

parameters.devices:
  excuses: [omit of fence_sbd fence_scsi]
  why: fence_sbd takes the disks of sbd, and fence_scsi those of the shared volume groups, which the design does not state.
  source: fence-agents, agents/sbd/fence_sbd.py; fence_scsi(8)

parameters.action:
  excuses: [set off reboot, set monitor start stop of fence_kdump]
  why: reboot is ignored, and off leaves the node off. fence_kdump fails or waits for a dump, and the next level follows.
  source: Pacemaker, daemons/fenced/fenced_commands.c (xml2device_params)

parameters.pcmk_reboot_action:
  excuses:
    - set off reboot
    - omit of fence_kdump fence_mpath fence_scsi
    - set start stop of fence_kdump
    - set on status monitor start stop of fence_apc_snmp
  why: Both off and reboot stop the node. Pacemaker requests off from an agent that cannot reboot, and from the devices of a level with
    several.
  source: Pacemaker, daemons/fenced/fenced_commands.c

parameters.pcmk_off_action:
  excuses:
    - set off
    - set on off reboot status monitor start stop of fence_azure_arm fence_bladecenter fence_ipmilan fence_redfish fence_sbd fence_virsh
      fence_vmware_rest
    - set monitor start stop of fence_kdump
  why: A device that is alone in its level is asked to reboot. fence_kdump fails or waits for a dump, and the next level follows.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_on_action:
  excuses:
    - set on
    - set on off reboot status monitor start stop of fence_apc_snmp fence_azure_arm fence_bladecenter fence_ipmilan fence_kdump
      fence_redfish fence_sbd fence_virsh fence_vmware_rest
  why: Fencing has succeeded once the power is off, even if it does not return.
  source: Pacemaker Explained, Fencing

parameters.pcmk_monitor_action:
  excuses:
    - set on status monitor start stop
    - set off reboot of fence_apc_snmp fence_azure_arm fence_bladecenter fence_kdump fence_mpath fence_sbd fence_scsi fence_virsh
      fence_vmware_rest
  why: The action stops no node, or has no target. A device whose monitor fails can still fence.
  source: Pacemaker Explained, Fencing

parameters.pcmk_list_action:
  excuses:
    - set on off reboot status start stop
    - set monitor of fence_apc_snmp fence_azure_arm fence_bladecenter fence_ipmilan fence_kdump fence_redfish fence_virsh
      fence_vmware_rest fence_mpath fence_scsi
  why: A device with a host list or map is not asked for its targets. If the list of another one fails, Pacemaker asks for the status of
    the target instead.
  source: Pacemaker, daemons/fenced/fenced_commands.c (dynamic_list_search_cb)

parameters.pcmk_status_action:
  excuses: [set on off reboot status monitor start stop]
  why: It runs only with pcmk_host_check=status.
  source: Pacemaker, daemons/fenced/fenced_commands.c

parameters.pcmk_list_timeout:
  excuses: [set 0 1 900]
  why: It does not limit the fencing itself.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_timeout)

parameters.pcmk_monitor_timeout:
  excuses: [set 0 1 900]
  why: It does not limit the fencing itself.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_timeout)

parameters.pcmk_status_timeout:
  excuses: [set 0 1 900]
  why: It does not limit the fencing itself.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_timeout)

parameters.pcmk_on_timeout:
  excuses: [set 0 1 900]
  why: Fencing has succeeded once the power is off. Unfencing takes a few SCSI commands.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_timeout)

parameters.pcmk_off_timeout:
  excuses:
    - set 0 900
    - set 1 of fence_azure_arm fence_bladecenter fence_ipmilan fence_kdump fence_redfish fence_sbd fence_virsh fence_vmware_rest
      fence_mpath fence_scsi
    - set 1 in two-nodes
  why: 0 is no limit. A device that is alone in its level is asked to reboot, a reservation takes a few SCSI commands, and the PDUs are
    only the second level.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_timeout)

parameters.pcmk_reboot_timeout:
  excuses: [set 0 900, set 1 of fence_apc_snmp fence_kdump]
  why: 0 is no limit. Pacemaker requests off from fence_kdump, and from the devices of a level with several.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_timeout)

parameters.pcmk_list_retries:
  excuses: [set 0 1 9]
  why: The first attempt is always made.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_monitor_retries:
  excuses: [set 0 1 9]
  why: The first attempt is always made.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_off_retries:
  excuses: [set 0 1 9]
  why: The first attempt is always made.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_on_retries:
  excuses: [set 0 1 9]
  why: The first attempt is always made.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_reboot_retries:
  excuses: [set 0 1 9]
  why: The first attempt is always made.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_status_retries:
  excuses: [set 0 1 9]
  why: The first attempt is always made.
  source: Pacemaker, lib/fencing/st_actions.c

parameters.pcmk_action_limit:
  excuses: [set 0 2 9]
  why: 0 counts as 1, and one failure needs few actions at once.
  source: Pacemaker, daemons/fenced/fenced_commands.c (get_action_limit)

parameters.pcmk_delay_base:
  excuses: [set 0 1, set 900 for fence-pdu1 in two-nodes, set 900 for fence-n1 in remotes, omit]
  why: A dead node does not take part in a fence race. The service does not wait for the device with the long delay.
  source: Pacemaker Explained, Fencing

parameters.pcmk_delay_max:
  excuses: [set 0 1, set 900 for fence-pdu1 in two-nodes, set 900 for fence-n1 in remotes]
  why: One second fits into the goal. The service does not wait for the device with the long delay.
  source: Pacemaker Explained, Fencing

parameters.pcmk_host_argument:
  excuses: [set plug, set none of fence_ipmilan fence_kdump fence_redfish fence_scsi, omit of fence_mpath]
  why: plug is the name that the agents read. A BMC needs no target, and fence_kdump and fence_scsi read nodename.
  source: Pacemaker, lib/fencing/st_actions.c (make_args)

parameters.pcmk_host_check:
  excuses:
    - set static-list
    - set status none of fence_apc_snmp fence_azure_arm fence_bladecenter fence_kdump fence_sbd fence_virsh fence_vmware_rest fence_mpath
      fence_scsi
  why: These agents receive their target, so they fence the right node however Pacemaker selects them.
  source: Pacemaker, daemons/fenced/fenced_commands.c

parameters.pcmk_host_list:
  excuses: [omit of fence_scsi]
  why: Pacemaker asks the agent for the status of the target instead.
  source: Pacemaker, daemons/fenced/fenced_commands.c (target_list_type)

parameters.pcmk_host_map:
  excuses: [omit of fence_azure_arm fence_virsh fence_vmware_rest, omit in two-nodes, swap of fence_bladecenter fence_mpath]
  why: The platform knows its VMs by their node names. Beside a BMC, the PDUs are only the second level. The design states neither the
    slots of blades nor the keys in multipath.conf.
  source: docs/goals.md, What a missing key means

parameters.ip:
  excuses: [other of fence_virsh, swap of fence_virsh fence_apc_snmp, other 10.1.0.1 10.1.9.1 for fence-pdu1 in two-nodes]
  why: The device fails, and another level fences the node. Each host has the same outlet on both PDUs.
  source: fence-agents, lib/fencing.py.py

parameters.ipport:
  excuses: [set 0 1 2 9]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.auth:
  excuses: [set md5 password none]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.lanplus:
  excuses: [omit, set true false]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.community:
  excuses: [omit]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.snmp_version:
  excuses: [set 2c 3]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.snmp_auth_prot:
  excuses: [set MD5 SHA]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.snmp_priv_prot:
  excuses: [set DES AES]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.snmp_sec_level:
  excuses: [set noAuthNoPriv authNoPriv authPriv]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.secure:
  excuses: [set true false]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.ssh:
  excuses: [set true false]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.ssl:
  excuses: [set true, set false of fence_redfish]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.ssl_insecure:
  excuses: [set true false]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.ssl_secure:
  excuses: [set true false]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.notls:
  excuses: [set true false]
  why: The design does not state what the fence hardware accepts.
  source: docs/goals.md, What a missing key means

parameters.login_timeout:
  excuses: [set 0 1 900]
  why: Under Pacemaker, the agents disable their own timeouts.
  source: fence-agents, lib/fencing.py.py (check_input)

parameters.power_timeout:
  excuses: [set 0 1 900]
  why: Under Pacemaker, the agents disable their own timeouts.
  source: fence-agents, lib/fencing.py.py (check_input)

parameters.shell_timeout:
  excuses: [set 0 1 900]
  why: Under Pacemaker, the agents disable their own timeouts.
  source: fence-agents, lib/fencing.py.py (check_input)

parameters.aptpl:
  excuses: [set true false]
  why: It matters only after the storage has lost power.
  source: fence_scsi(8)

parameters.readonly:
  excuses: [set true false]
  why: Reservations work on a device that is opened read-only.
  source: fence_scsi(8)

parameters.crashdump:
  excuses: [set true false]
  why: A crash dump also stops the node.
  source: fence_sbd(8)

parameters.delay:
  excuses: [set 1]
  why: One second fits into the timeout and the goal.
  source: fence-agents, lib/fencing.py.py

parameters.power_wait:
  excuses: [set 0 1]
  why: One second fits into the timeout and the goal.
  source: fence-agents, lib/fencing.py.py

parameters.help:
  excuses: [set false]
  why: false is the default.
  source: fence-agents, lib/fencing.py.py

parameters.version:
  excuses: [set false, set true of fence_kdump]
  why: false is the default, and fence_kdump ignores this parameter.
  source: fence-agents, lib/fencing.py.py; agents/kdump/fence_kdump.c

parameters.usage:
  excuses: [set true false]
  why: fence_kdump ignores this parameter.
  source: fence-agents, agents/kdump/fence_kdump.c

parameters.inet4_only:
  excuses: [set true false]
  why: The device has an IPv4 address.
  source: fence-agents, lib/fencing.py.py

parameters.inet6_only:
  excuses: [set false]
  why: false is the default.
  source: fence-agents, lib/fencing.py.py

parameters.method:
  excuses: [set cycle onoff]
  why: Both methods reset a node that has power.
  source: fence-agents, lib/fencing.py.py

parameters.missing_as_off:
  excuses: [set true false]
  why: The plug of each node exists.
  source: fence-agents, lib/fencing.py.py

parameters.network-fencing:
  excuses: [set true false]
  why: The VM is cut off from the network instead, and this service writes no data.
  source: fence_azure_arm(8)

parameters.network_fencing:
  excuses: [set true false]
  why: The VM is cut off from the network instead, and this service writes no data.
  source: fence_azure_arm(8)

parameters.privlvl:
  excuses: [set operator]
  why: An operator may control the power.
  source: ipmitool(1)

parameters.resourceGroup:
  excuses: [omit]
  why: The agent takes that of its own VM.
  source: fence-agents, lib/azure_fence.py.py

parameters.subscriptionId:
  excuses: [omit]
  why: The agent takes that of its own VM.
  source: fence-agents, lib/azure_fence.py.py

parameters.retry_on:
  excuses: [set 0 2 9]
  why: It concerns only powering on again.
  source: fence-agents, lib/fencing.py.py

parameters.stonith_status_sleep:
  excuses: [set 0, set 900 of fence_mpath fence_sbd fence_scsi]
  why: It is the pause between two checks of the status. These agents have finished before the first check.
  source: fence-agents, lib/fencing.py.py (async_set_multi_power_fn)

parameters.sudo:
  excuses: [set true false]
  why: Root may use sudo.
  source: fence-agents, lib/fencing.py.py

parameters.use_sudo:
  excuses: [set true false]
  why: Root may use sudo.
  source: fence-agents, lib/fencing.py.py

meta.provides:
  excuses: [set unfencing]
  why: Pacemaker then also powers on each node that joins, which is on already.
  source: Pacemaker Explained, Fencing

meta.is-managed:
  excuses: [set false of fence_*]
  why: A fence device that is not started can still fence.
  source: Pacemaker Explained, Fencing

meta.maintenance:
  excuses: [set true of fence_*]
  why: A fence device that is not started can still fence.
  source: Pacemaker Explained, Fencing

# ---- Remote nodes, guest nodes and services ----

parameters.server:
  excuses: [omit]
  why: The address defaults to the name of the node.
  source: docs/goals.md, What a missing key means

parameters.config:
  excuses: [swap]
  why: The design does not state which VM a definition describes.
  source: docs/goals.md, What a missing key means

parameters.device:
  excuses: [other /dev/disk/by-id/sbd2 in sbd-disk]
  why: This shared volume is unused.
  source: docs/design-file.md

meta.remote-node:
  excuses: [swap]
  why: Each guest node gets the name of the other, and keeps its VM and address.
  source: Pacemaker, lib/pengine/unpack.c (expand_remote_meta)

parameters.port:
  excuses: [set 0 1 2 9 of remote]
  why: The design does not state the PCMK_remote_port of the node.
  source: docs/goals.md, What a missing key means

parameters.reconnect_interval:
  excuses: [omit, set 0]
  why: The lost node is fenced either way, and the attempts to reconnect end within the goal.
  source: docs/predictions.md

parameters.force_stop:
  excuses: [set true false]
  why: Either way, the stop ends with a VM that is off.
  source: resource-agents, heartbeat/VirtualDomain

meta.multiple-active:
  excuses: [set block stop_only stop_unexpected]
  why: It applies only if a resource already runs twice.
  source: Pacemaker Explained, Resource Meta-Attributes

meta.target-role:
  excuses: [set Slave Master Unpromoted Promoted]
  why: Pacemaker ignores these roles unless the resource is promotable.
  source: Pacemaker, lib/pengine/utils.c (get_target_role)

meta.remote-port:
  excuses: [set 0 1 2 9]
  why: The design does not state the PCMK_remote_port of a guest. Pacemaker reads the option only beside remote-node.
  source: docs/goals.md, What a missing key means

meta.remote-connect-timeout:
  excuses: [set 0 900, set 1 of Filesystem bundle nginx remote]
  why: 0 is the default timeout. Pacemaker reads the option only from a resource that has remote-node.
  source: Pacemaker, lib/pengine/unpack.c (expand_remote_meta)

resourceDefaults:
  excuses: [omit]
  why: These designs set only a stickiness.
  source: Pacemaker Explained, Resource Meta-Attributes

resourceDefaults.multiple-active:
  excuses: [set block stop_only stop_unexpected]
  why: It applies only if a resource already runs twice.
  source: Pacemaker Explained, Resource Meta-Attributes

resourceDefaults.target-role:
  excuses: [set Slave Master Unpromoted Promoted]
  why: Pacemaker ignores these roles unless the resource is promotable.
  source: Pacemaker, lib/pengine/utils.c (get_target_role)

resourceDefaults.remote-port:
  excuses: [set 0 1 2 9]
  why: The design does not state the PCMK_remote_port of a guest. Pacemaker reads the option only beside remote-node.
  source: docs/goals.md, What a missing key means

resourceDefaults.remote-connect-timeout:
  excuses: [set 0 1 900]
  why: 0 is the default timeout. Pacemaker reads the option only from a resource that has remote-node.
  source: Pacemaker, lib/pengine/unpack.c (expand_remote_meta)

meta.requires:
  excuses: [set fencing unfencing, set nothing quorum of nginx remote]
  why: The resource waits for fencing, or writes no data. A remote connection requires only quorum by default.
  source: Pacemaker Explained, Resource Meta-Attributes

resourceDefaults.requires:
  excuses: [set fencing unfencing, set nothing quorum in cloud sites switches]
  why: The resources wait for fencing, or write no data.
  source: Pacemaker Explained, Resource Meta-Attributes

meta.remote-addr:
  excuses: [omit]
  why: The address defaults to the name of the node.
  source: docs/goals.md, What a missing key means

# ---- Operations ----

operations.monitor:
  excuses: [omit of fence_* VirtualDomain]
  why: A fence device fences without a monitor, and the connection to a guest node notices the loss of its VM.
  source: Pacemaker Explained, Fencing; Pacemaker, lib/pengine/remote.c

operations.monitor.enabled:
  excuses: [set false of fence_* VirtualDomain]
  why: A fence device fences without a monitor, and the connection to a guest node notices the loss of its VM.
  source: Pacemaker Explained, Fencing; Pacemaker, lib/pengine/remote.c

operations.monitor.interval:
  excuses: [omit of fence_* VirtualDomain, swap 10s 20s 60s]
  why: A fence device fences without a monitor, and the connection to a guest node notices the loss of its VM. Each of these intervals
    fits into the goal.
  source: Pacemaker Explained, Resource Operations

operations.monitor.role:
  excuses: [set Started, set Stopped Slave Master Unpromoted Promoted of fence_* VirtualDomain]
  why: Started is the default. A fence device fences without a monitor, and the connection to a guest node notices the loss of its VM.
  source: Pacemaker Explained, Resource Operations

operations.monitor.start-delay:
  excuses: [set 0 1 900]
  why: It delays only the first run.
  source: Pacemaker Explained, Resource Operations

operations.monitor.timeout:
  excuses: [omit, swap, set 0 1 900]
  why: The design does not state how long a monitor takes.
  source: docs/limits.md, The answer can be too good

operations.monitor.on-fail:
  excuses:
    - set demote restart restart-container fence standby
    - set ignore block stop of fence_*
    - set ignore stop of remote
    - set ignore of VirtualDomain
  why: The resource is recovered, at worst with its node; values that do not apply become the default. A failed fence device still fences.
    A lost remote node is fenced because of its monitored resource, with ignore after one start timeout. The connection to a guest node
    notices the loss of its VM.
  source: Pacemaker, lib/pengine/pe_actions.c; a cluster with Pacemaker 2.1.5

operations.start.on-fail:
  excuses: [set ignore block demote stop restart restart-container, set fence standby of Filesystem VirtualDomain nginx]
  why: It acts only if a second failure happens during the recovery. A failed start of a connection leaves only the lost node offline.
  source: Pacemaker Explained, Resource Operations

operations.stop:
  excuses: [omit]
  why: The default timeout is longer than the typical time.
  source: Pacemaker Explained, Resource Operations

operations.stop.on-fail:
  excuses: [set ignore block demote stop restart restart-container fence standby]
  why: It acts only if a second failure happens during the recovery.
  source: Pacemaker Explained, Resource Operations

operations.stop.timeout:
  excuses: [omit, swap, set 0 900, set 1 of remote]
  why: 0 is the default timeout, which is longer than the typical time. Closing a connection takes no time.
  source: Pacemaker Explained, Resource Operations

operationDefaults.enabled:
  excuses: [set false]
  why: Pacemaker reads enabled only from the operation itself.
  source: crm_simulate 2.1.5 schedules the monitors

operationDefaults.on-fail:
  excuses: [set demote restart restart-container fence standby]
  why: The resource is recovered, at worst with its node; values that do not apply become the default.
  source: Pacemaker, lib/pengine/pe_actions.c

operationDefaults.timeout:
  excuses:
    - set 0 900
    - set 1 in chassis cloud ffsplit guests kdump libvirt lms mpath pdus remotes sbd-disk scsi sites switches two-nodes vcenter votes
      watchdog
  why: The services have their own timeouts, and a fence device whose start fails can still fence.
  source: Pacemaker Explained, Resource Operations

# ---- Hardware ----

nodes.machine:
  excuses: [omit, other n1 in cloud libvirt vcenter]
  why: The default is the host or VM with the name of the node.
  source: docs/design-file.md

machine:
  excuses: [omit, other of fence_* nginx]
  why: The default is the host or VM with the name of the node, and other resources ignore the key.
  source: docs/design-file.md

hosts.controller:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.controller.address:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.controller.port:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.controller.port.through:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.ports:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.supplies.outlet:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.watchdog:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

networks.subnet:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

pdus.port:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

storage.luns:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

virtualMachines.ports:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

virtualMachines.ports.address:
  excuses: [omit]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

hosts.controller.power:
  excuses: [other in two-nodes]
  why: The BMC keeps its power when its host fails.
  source: docs/design-file.md

hosts.controller.sharedPort:
  excuses: [set 1 2 in two-nodes]
  why: A BMC on a shared port still answers when its host crashes.
  source: docs/design-file.md

hosts.ports.address:
  excuses: [omit, swap for h1, other 10.1.9.1 10.1.9.31 was 10.1.9.11]
  why: Swapped hypervisors leave the SBD disk. A BMC can share the address of its host, and the PDUs are only the second level.
  source: docs/goals.md, What a missing key means

hosts.ports.through:
  excuses: [omit, other sw1 was sw3]
  why: One node loses its way to the BMCs, and another one executes the fencing.
  source: Pacemaker Explained, Fencing; docs/goals.md, What a missing key means

hosts.supplies.source:
  excuses: [omit, swap]
  why: Both supplies have the same outlet on their PDUs, and the fencing level cuts both.
  source: docs/goals.md, What a missing key means

networks.bonded:
  excuses: [set true false]
  why: No host has two ports in one network.
  source: docs/design-file.md

networks.purpose:
  excuses: [set cluster management storage service, swap]
  why: The addresses of the nodes and devices decide which network they use.
  source: corosync.conf(5)

pdus.address:
  excuses: [omit, swap, other 10.1.0.1 10.1.9.32 in two-nodes]
  why: Each host has the same outlet on both PDUs. Beside a BMC, the PDUs are only the second level.
  source: docs/goals.md, What a missing key means

pdus.feed:
  excuses: [omit, other, swap]
  why: The goals of these designs do not cover power.
  source: docs/goals.md

pdus.outlets:
  excuses: [set 0 1 2 9]
  why: The number is used only to plan cables.
  source: docs/design-file.md

sites.gateway:
  excuses: [omit, set true false]
  why: It concerns the clients, and the service has no address.
  source: docs/design-file.md

storage.luns.device:
  excuses: [omit, other, swap]
  why: The resources, sbd and the fence devices still name the same paths, and all hosts can access each volume.
  source: docs/goals.md, What a missing key means

switches.networks:
  excuses: [omit]
  why: A switch carries the networks of the ports that are cabled to it.
  source: docs/design-file.md

virtualMachines:
  excuses: [omit for n1 in vcenter]
  why: The cluster is unchanged, and the missing fact is assumed to be as it requires.
  source: docs/goals.md, What a missing key means

virtualMachines.disks:
  excuses: [omit, swap]
  why: The VM stays on the same storage, and fencing covers the disks of both guests.
  source: docs/goals.md, What a missing key means

virtualMachines.drifting:
  excuses: [set true false]
  why: The design does not state the rules that keep VMs on different hosts.
  source: docs/goals.md, What a missing key means

virtualMachines.host:
  excuses: [swap]
  why: Each cluster node still has its own host. If a hypervisor does not find the VM, the SBD disk fences it.
  source: Pacemaker Explained, Fencing

virtualMachines.storage:
  excuses: [omit]
  why: The disk of a guest names its volume, and another VM is lost only with its host.
  source: docs/goals.md, What a missing key means

virtualMachines.zone:
  excuses: [swap]
  why: Each node still has its own zone.
  source: docs/design-file.md

wiring:
  excuses: [omit]
  why: The address of the device identifies its PDU.
  source: docs/design-file.md

wiring.unit:
  excuses: [omit, other, swap]
  why: The address of the device decides which PDU it switches.
  source: docs/design-file.md

wiring.power:
  excuses: [other]
  why: The goals of these designs do not cover power.
  source: docs/goals.md

# ---- Origin ----

corosync.imported:
  excuses: [set]
  why: It says where the design came from. Nodes without an ID are then reported.
  source: docs/design-file.md

importedCib:
  excuses: [set]
  why: It says where the design came from, and changes no setting of quorum or fencing.
  source: docs/design-file.md
