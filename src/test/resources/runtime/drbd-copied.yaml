quorate: 1

topology:
  hosts:
    - name: nfs1
    - name: nfs2

cluster:
  validateWith: pacemaker-3.9
  cibAttributes:
    have-quorum: 1
    dc-uuid: 2
    crm_feature_set: 3.16.1
    epoch: 2
    num_updates: 15
    admin_epoch: 0
  nodes:
    - {node: nfs1, nodeId: 1, machine: nfs1}
    - {node: nfs2, nodeId: 2, machine: nfs2}
  properties: {stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: fence-nfs1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: fence-nfs1-password}
        pcmk_host_list: nfs1
        pcmk_delay_base: 10s
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - primitive: fence-nfs2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: fence-nfs2-password}
        pcmk_host_list: nfs2
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - clone: drbd-clone
      of: drbd
      meta:
        promotable: "true"
        promoted-max: 1
        promoted-node-max: 1
        clone-max: 2
        clone-node-max: 1
        notify: "true"
    - primitive: drbd
      agent: ocf:linbit:drbd
      parameters: {drbd_resource: nfs}
      operations:
        - {name: start, timeout: 240s}
        - {name: stop, timeout: 100s}
        - {name: promote, timeout: 90s}
        - {name: demote, timeout: 90s}
        - {name: notify, timeout: 90s}
        - {name: monitor, interval: 15s, timeout: 20s, role: Promoted}
        - {name: monitor, interval: 30s, timeout: 20s, role: Unpromoted}
    - {group: nfs, members: [fs-state, fs-share, nfsd, export, nfs-ip]}
    - primitive: fs-state
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/drbd0, directory: /var/lib/nfs, fstype: ext4}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 20s, timeout: 40s}
    - primitive: fs-share
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/drbd1, directory: /srv/nfs/share, fstype: ext4}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 20s, timeout: 40s}
    - primitive: nfsd
      agent: ocf:heartbeat:nfsserver
      parameters: {nfs_server_scope: files}
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: export
      agent: ocf:heartbeat:exportfs
      parameters: {directory: /srv/nfs/share, clientspec: 10.0.0.0/24, options: "rw,mountpoint", fsid: 1}
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 90s}
    - primitive: nfs-ip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.106, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
  constraints:
    - {colocation: nfs-with-primary, resource: nfs, with: drbd-clone, withRole: Promoted, score: INFINITY}
    - {order: promote-then-nfs, first: drbd-clone, firstAction: promote, then: nfs, thenAction: start}
    - location: drbd-fence-by-handler-nfs-drbd-clone
      resource: drbd-clone
      rules:
        - id: drbd-fence-by-handler-nfs-rule-drbd-clone
          score: -INFINITY
          role: Promoted
          expressions:
            - attribute: "#uname"
              operation: ne
              value: nfs1
              id: drbd-fence-by-handler-nfs-expr-0-drbd-clone
