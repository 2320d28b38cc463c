# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 9

design:
  title: Two nodes and a quorum device
  revision: 1
  pacemaker: 2.1.5
  pcs: "0.11"
  notes: The cluster survives the failure of either node or of the link between them. The quorum device decides which node keeps quorum.
  outside:
    - Install postgresql-15 on each node that can run a database.
    - "On these nodes, stop PostgreSQL, and replace auto with manual in /etc/postgresql/15/main/start.conf."
    - Give the user and the group postgres the same IDs on both nodes.
    - "On node1, create XFS on each partition /dev/disk/by-id/lun-data-partN, where N is the number of the database. Mount it at /srv/dbN, and give that folder the owner postgres."
    - "As postgres, run /usr/lib/postgresql/15/bin/initdb /srv/dbN/data. In that folder, set listen_addresses in postgresql.conf, and allow the clients in pg_hba.conf. Unmount /srv/dbN."

intentions:
  survive: 1
  failOver: 180
goals:
  - {survive: [crash, host, network, power, storage, rack]}

topology:
  sites:
    - {name: hall-1}
    - {name: office}
  siteLinks:
    - {name: hall-1-office, from: hall-1, to: office, roundTrip: 4}
  racks:
    - {name: rack-a, site: hall-1}
    - {name: rack-b, site: hall-1}
  feeds:
    - {name: feed-a, site: hall-1, letter: A}
    - {name: feed-b, site: hall-1, letter: B}
  pdus:
    # The PDUs and the BMCs use different switches, so that one failed switch leaves a way to fence.
    - defaults: {port: {network: management, through: sw-m2}, outlets: 24, amperes: 16}
    - {name: pdu-a1, rack: rack-a, feed: feed-a, address: 10.0.9.201}
    - {name: pdu-a2, rack: rack-a, feed: feed-b, address: 10.0.9.202}
    - {name: pdu-b1, rack: rack-b, feed: feed-a, address: 10.0.9.203}
    - {name: pdu-b2, rack: rack-b, feed: feed-b, address: 10.0.9.204}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
    - {name: service, purpose: service, subnet: 10.0.2.0/24, bonded: true}
  switches:
    - defaults: {place: hall-1, supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-1, networks: [ring0, service]}
    - {name: sw-2, networks: [ring1, service]}
    - {name: sw-m1..sw-m2, networks: [management]}
  storage:
    - name: san-1
      place: hall-1
      protocol: iSCSI
      luns: [{name: lun-data, device: /dev/disk/by-id/lun-data, size: 2048}]
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: service, through: sw-1, address: 10.0.2.241}, {network: service, through: sw-2}]
  hosts:
    # In the defaults, {n} is the number in each host's name.
    - defaults:
        cores: 16
        memory: 65536
        hypervisor: KVM
        watchdog: /dev/watchdog
        controller: {address: "10.0.9.{n+10}", port: {network: management, through: sw-m1}}
        ports:
          - {network: ring0, through: sw-1, address: "10.0.0.{n+10}"}
          - {network: ring1, through: sw-2, address: "10.0.1.{n+10}"}
          - {network: service, through: sw-1, address: "10.0.2.{n+10}"}
          - {network: service, through: sw-2}
    - name: node1
      place: rack-a
      supplies: [{source: pdu-a1, outlet: 1}, {source: pdu-a2, outlet: 1}]
    - name: node2
      place: rack-b
      supplies: [{source: pdu-b1, outlet: 1}, {source: pdu-b2, outlet: 1}]

cluster:
  name: two-node
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    # The qnetd host is at another site, so that it does not fail together with a node.
    - name: qnetd-1
      place: office
      net: {algorithm: ffsplit, host: 10.0.5.5}
      options: {sync_timeout: 15000, timeout: 5000, votes: 1}
  # The watchdog timeout must exceed sync_timeout. Both are short, so that a failover fits in 180 s.
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 20}}
  nodes:
    - {node: node1..node2, platform: Debian 12}
  properties: {stonith-enabled: "true", stonith-watchdog-timeout: 40s, stonith-timeout: 130s}
  resourceDefaults: {resource-stickiness: 1}
  resources:
    # These replace the devices that "fencing" would create. With one attempt each, the next level starts sooner.
    - primitive: fence-node1..fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.{n+10}
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node{n}
        pcmk_reboot_retries: 1
        pcmk_off_retries: 1
    - primitive: fence-pdu-a1..fence-pdu-a2
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.{n+200}
        community: {secret: pdu-community}
        pcmk_host_map: node1:1
        pcmk_reboot_retries: 1
        pcmk_off_retries: 1
      wiring: {unit: "pdu-a{n}"}
    - primitive: fence-pdu-b1..fence-pdu-b2
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.{n+202}
        community: {secret: pdu-community}
        pcmk_host_map: node2:1
        pcmk_reboot_retries: 1
        pcmk_off_retries: 1
      wiring: {unit: "pdu-b{n}"}
    # A BMC loses power with its host, and a PDU with its rack. This last fencing level needs neither.
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2"}
    # A resource without "operations" gets those that its agent recommends.
    - primitive: fs-db1
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/disk/by-id/lun-data-part1, directory: /srv/db1, fstype: xfs}
    - primitive: ip-db1
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.2.101, cidr_netmask: 24}
    - primitive: db1
      agent: ocf:heartbeat:pgsql
      parameters:
        pgdata: /srv/db1/data
        pgport: 5432
        pgctl: /usr/lib/postgresql/15/bin/pg_ctl
        psql: /usr/lib/postgresql/15/bin/psql
        socketdir: /var/run/postgresql
      times: {start: 15} # an example: measure your own database
    # The members start in this order on one node, so the database finds its data and its address.
    - {group: shop1, members: [fs-db1, ip-db1, db1]}
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}

settings:
  waivers:
    - rule: GOAL-01
      reason: The data is on one array. A mirror would need a second array.
      by: Service owner
      failure: san-1
scenarios:
  - scenario: A node fails
    description: The remaining node and the quorum device have two of three votes. The failed node is fenced before the database starts on the other node.
    steps: [[host:node2]]
    expect: {quorate: true, runs: {fs-db1: any, ip-db1: any, db1: any}, fenced: [node2]}
  - scenario: Both links between the nodes are cut
    description: "Each node assumes that the other has failed. The quorum device votes for the node with the lower node ID, which fences the other node."
    steps: [[split:node1/node2]]
    expect: {quorate: true, runs: {fs-db1: any, ip-db1: any, db1: any}, fenced: [node2]}
  - scenario: A rack loses its power
    description: "The BMC also loses power. Fencing levels 1 and 2 fail, so the cluster waits for the watchdog timeout."
    steps: [[pdu-b1, pdu-b2]]
    expect: {quorate: true, runs: {fs-db1: any, ip-db1: any, db1: any}, fenced: [node2]}
  - scenario: "The quorum device fails, then a node"
    description: "Without the quorum device, two of three votes remain, and both are required. The next failure stops all services."
    steps: [[qnetd-1], [host:node2]]
    expect: {quorate: false, stopped: [fs-db1, ip-db1, db1]}
  - scenario: "A node is shut down for maintenance, then the other fails"
    description: "After a planned shutdown, the cluster has no redundancy, although nothing has failed yet."
    steps: [[shutdown:node2], [host:node1]]
    expect: {quorate: false, stopped: [fs-db1, ip-db1, db1]}
  - scenario: A node fails and rejoins
    description: The node rejoins the cluster as soon as it has started. Resources that moved do not move back.
    steps: [[host:node2], [return:host:node2]]
    expect: {quorate: true, runs: {fs-db1: any, ip-db1: any, db1: any}}
  - scenario: "A BMC fails, then its host"
    description: "Only the fence device's monitor detects the BMC failure, and no service moves. When the host fails, fencing level 2 powers it off through the PDUs."
    steps: [[host:node2/bmc], [host:node2]]
    expect: {quorate: true, runs: {fs-db1: any, ip-db1: any, db1: any}, fenced: [node2]}
  - scenario: "A cluster switch fails, then the other"
    description: "Corosync continues on the second link. When that link also fails, neither node can reach the other node or the quorum device."
    steps: [[sw-1], [sw-2]]
    expect: {quorate: false, stopped: [fs-db1, ip-db1, db1]}
