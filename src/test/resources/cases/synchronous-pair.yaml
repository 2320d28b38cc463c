quorate: 3
design:
  outside:
    - "Install PAF, and set up asynchronous streaming replication from node1."
    - "In primary_conninfo, set host to 10.0.0.90 and application_name to the node's name."
    - "In pg_hba.conf, reject replication of a node from itself."
    - "Stop PostgreSQL cleanly, and disable its systemd unit."
    - "Create the DRBD resource nfs with protocol C, and ext4 on /dev/drbd0 and /dev/drbd1."
    - "In DRBD, set fencing resource-and-stonith and the handler crm-fence-peer.9.sh."
    - Disable the systemd units of DRBD and the NFS server.
intentions: {survive: 1, failOver: 180}
topology:
  feeds: [{name: fa}, {name: fb}]
  racks: [{name: rack1..rack3}]
  pdus:
    - {name: pa1..pa3, rack: "rack{n}", feed: fa, address: "10.0.9.{n+20}"}
    - {name: pb1..pb3, rack: "rack{n}", feed: fb, address: "10.0.9.{n+30}"}
  networks: [{name: ring0, purpose: cluster}]
  hosts:
    - name: node1..node3
      place: rack{n}
      watchdog: /dev/watchdog
      controller: {address: "10.0.9.{n+10}"}
      ports: [{network: ring0, address: "10.0.0.{n+10}"}]
      supplies: [{source: "pa{n}", outlet: 1}, {source: "pb{n}", outlet: 1}]
cluster:
  name: erp
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  properties: {stonith-watchdog-timeout: 10s}
  nodes: [{node: node1..node3}]
  resources:
    - primitive: pg-ip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.90, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - clone: pgsqld-clone
      of: pgsqld
      meta:
        promotable: "true"
        notify: "true"
        clone-max: 2
        resource-stickiness: 10
        migration-threshold: 5
      replicas: [{node: node1, primary: true, mode: synchronous}, {node: node2, mode: synchronous}]
    - primitive: pgsqld
      agent: ocf:heartbeat:pgsqlms
      parameters:
        bindir: /usr/pgsql-15/bin
        pgdata: /var/lib/pgsql/15/data
        datadir: /var/lib/pgsql/15/data
        pghost: /var/run/postgresql
        pgport: 5432
      meta: {priority: 10}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: promote, timeout: 30s}
        - {name: demote, timeout: 120s}
        - {name: notify, timeout: 60s}
        - {name: monitor, interval: 15s, timeout: 10s, role: Promoted}
        - {name: monitor, interval: 16s, timeout: 10s, role: Unpromoted}
    - {group: pg-address, members: [pg-ip], meta: {resource-stickiness: 10, migration-threshold: 5}}
    - primitive: nfs-ip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.106, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - clone: drbd-clone
      of: drbd
      meta:
        promotable: "true"
        promoted-max: 1
        promoted-node-max: 1
        clone-max: 2
        clone-node-max: 1
        notify: "true"
        resource-stickiness: 100
      replicas: [{node: node2, primary: true, mode: synchronous}, {node: node3, mode: asynchronous}]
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
    - {group: nfs, members: [fs-state, fs-share, nfsd, export, nfs-ip], meta: {resource-stickiness: 100}}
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
      parameters: {nfs_server_scope: erp}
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
  constraints:
    - {location: pgsqld-clone-on-node1, resource: pgsqld-clone, node: node1, score: 0, discovery: exclusive}
    - {location: pgsqld-clone-on-node2, resource: pgsqld-clone, node: node2, score: 0, discovery: exclusive}
    - {location: pg-address-on-node1, resource: pg-address, node: node1, score: 0, discovery: exclusive}
    - {location: pg-address-on-node2, resource: pg-address, node: node2, score: 0, discovery: exclusive}
    - colocation: pg-address-with-primary
      resource: pg-address
      with: pgsqld-clone
      withRole: Promoted
      score: INFINITY
    - order: promote-then-pg-address
      first: pgsqld-clone
      firstAction: promote
      then: pg-address
      thenAction: start
      kind: Mandatory
      symmetrical: "false"
    - order: demote-then-pg-address
      first: pgsqld-clone
      firstAction: demote
      then: pg-address
      thenAction: stop
      kind: Mandatory
      symmetrical: "false"
    - {location: drbd-clone-on-node2, resource: drbd-clone, node: node2, score: 0, discovery: exclusive}
    - {location: drbd-clone-on-node3, resource: drbd-clone, node: node3, score: 0, discovery: exclusive}
    - {location: nfs-on-node2, resource: nfs, node: node2, score: 0, discovery: exclusive}
    - {location: nfs-on-node3, resource: nfs, node: node3, score: 0, discovery: exclusive}
    - {colocation: nfs-with-primary, resource: nfs, with: drbd-clone, withRole: Promoted, score: INFINITY}
    - {order: promote-then-nfs, first: drbd-clone, firstAction: promote, then: nfs, thenAction: start}
  tags:
    - {tag: postgresql-paf, of: [pgsqld-clone, pg-address]}
    - {tag: nfs-drbd, of: [drbd-clone, nfs]}
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}
scenarios:
  - scenario: "postgresql-paf: The primary fails"
    description: "If node1 fails, it is fenced and a standby is promoted."
    steps: [[node1]]
    expect: {runs: {pg-address: any}, promoted: {pgsqld: any}, fenced: [node1]}
  - scenario: "postgresql-paf: The primary's process crashes"
    description: "If PostgreSQL crashes on node1, it is recovered there."
    steps: [[crash:pgsqld@node1]]
    expect: {promoted: {pgsqld: node1}, nobodyFenced: true}
  - scenario: "postgresql-paf: Every standby is down when the primary fails"
    description: A standby that was stopped while its node stayed online is not promoted.
    steps: [[standby:node2], [node1], [unstandby:node2]]
    expect: {promoted: {pgsqld: none}, stopped: [pg-address]}
  - scenario: "nfs-drbd: The primary fails"
    description: "If node2 fails, it is fenced and node3 serves the share."
    steps: [[node2]]
    expect: {runs: {nfs: node3}, promoted: {drbd: node3}, fenced: [node2]}
  - scenario: "nfs-drbd: Replication is cut, then the primary fails"
    description: "Outdated data is not promoted, so the share stays stopped."
    steps: [[cut:drbd@node3], [node2]]
    expect: {promoted: {drbd: none}, stopped: [nfs]}
