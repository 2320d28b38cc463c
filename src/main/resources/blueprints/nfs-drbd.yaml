blueprint: workload
title: NFS on DRBD
summary: Active/passive file server without shared storage
platforms: [bare-metal]
otherPlatforms: Its sources describe physical hosts only.
picture: {nodes: [[files, address], [replica]], link: replication}
sources:
  - SUSE/doc-sleha, Highly Available NFS Storage with DRBD and Pacemaker (August 2026)
  - LINBIT, DRBD 9 User's Guide and the drbd agent
  - SUSE/doc-sleha, the chapter on DRBD (August 2026); LINBIT/drbd-utils, drbdsetup(8)

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [nfs1, nfs2], least: 2, most: 2}
  - {name: directory, label: Exported folder, section: File server, type: path, default: /srv/nfs/share}
  - {name: clients, label: Clients, section: File server, default: $(subnet)}
  - {name: ip, label: Floating IP, section: File server, type: address, default: $(floating+106)}
  - {name: drbd-resource, label: DRBD resource, section: Advanced, type: name, default: nfs}
  - {name: state-device, label: State device, section: Advanced, type: path, default: /dev/drbd0}
  - {name: state-directory, label: State folder, section: Advanced, type: path, default: /srv/nfs-state}
  - {name: share-device, label: Share device, section: Advanced, type: path, default: /dev/drbd1}
  - {name: fstype, label: File system, section: Advanced, choices: {ext4: ext4, xfs: XFS}, default: ext4}

values:
  cluster-name: files
  addresses: [{name: nfs, ip: $(ip), probe: 61001}]
  placed: [{name: drbd-clone, nodes: $(nodes)}, {name: nfs, nodes: $(nodes)}]

outside:
  - Install DRBD's kernel module, and define the resource $(drbd-resource) on both nodes, with protocol C, port 7788 and the volumes
    $(state-device) and $(share-device).
  - On both nodes, run drbdadm create-md $(drbd-resource) and drbdadm up $(drbd-resource).
  - On $(nodes.1), run drbdadm primary --force $(drbd-resource), and create $(fstype) on both volumes.
  - When both nodes are UpToDate, run drbdadm down $(drbd-resource) on both.
  # The handlers need a running cluster, so they follow the first synchronisation.
  - In DRBD, set fencing resource-and-stonith, and the handlers fence-peer (crm-fence-peer.9.sh) and unfence-peer (crm-unfence-peer.9.sh).
    With DRBD 8.4, use crm-fence-peer.sh, and crm-unfence-peer.sh for after-resync-target.
  - {task: "Mount $(ip):$(directory) on the clients, with NFS version 4.", when: after}

design:
  goals: [{survive: $(failure-kinds)}]
  cluster:
    resourceDefaults: {resource-stickiness: 100}
    resources:
      - clone: drbd-clone
        of: drbd
        meta: {promotable: "true", promoted-max: 1, promoted-node-max: 1, clone-max: 2, clone-node-max: 1, notify: "true"}
        replicas: [{node: $(nodes.1), primary: true, mode: synchronous}, {node: $(nodes.2), mode: synchronous}]
      - primitive: drbd
        agent: ocf:linbit:drbd
        parameters: {drbd_resource: $(drbd-resource)}
        operations:
          - {name: start, timeout: 240s}
          - {name: stop, timeout: 100s}
          - {name: promote, timeout: 90s}
          - {name: demote, timeout: 90s}
          - {name: notify, timeout: 90s}
          - {name: monitor, interval: 15s, timeout: 20s, role: Promoted}
          - {name: monitor, interval: 30s, timeout: 20s, role: Unpromoted}
      - {group: nfs, members: [fs-state, fs-share, nfsd, export, {for: part in $(address-parts), do: nfs-$(part)}]}
      - primitive: fs-state
        agent: ocf:heartbeat:Filesystem
        parameters: {device: $(state-device), directory: $(state-directory), fstype: $(fstype)}
      - primitive: fs-share
        agent: ocf:heartbeat:Filesystem
        parameters: {device: $(share-device), directory: $(directory), fstype: $(fstype)}
      - primitive: nfsd
        agent: ocf:heartbeat:nfsserver
        parameters: {nfs_shared_infodir: $(state-directory), nfs_server_scope: $(name)}
      - primitive: export
        agent: ocf:heartbeat:exportfs
        parameters: {directory: $(directory), clientspec: $(clients), options: "rw,mountpoint", fsid: 1}
        operations:
          - {name: start, timeout: 40s}
          - {name: stop, timeout: 120s}
          - {name: monitor, interval: 30s, timeout: 90s}
    constraints:
      - {colocation: nfs-with-primary, resource: nfs, with: drbd-clone, withRole: Promoted, score: INFINITY}
      - {order: promote-then-nfs, first: drbd-clone, firstAction: promote, then: nfs, thenAction: start}
  scenarios:
    - scenario: The primary fails
      description: If $(nodes.1) fails, it is fenced and $(nodes.2) serves the share.
      steps: [[$(nodes.1)]]
      expect: {promoted: {drbd: $(nodes.2)}, runs: {nfs: $(nodes.2)}, fenced: [$(nodes.1)]}
    - scenario: Replication is cut, then the primary fails
      description: Outdated data is not promoted, so the share stays stopped.
      steps: [["cut:drbd@$(nodes.2)"], [$(nodes.1)]]
      expect: {promoted: {drbd: none}, stopped: [nfs]}
