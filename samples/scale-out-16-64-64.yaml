# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 9

design:
  title: "16 cluster nodes, 64 guest nodes, 64 services"
  revision: 1
  pacemaker: 2.1.5
  pcs: "0.11"
  notes: The deployment size that Pacemaker's documentation describes as tested. Web servers run on any free guest node. Each database runs on the guest node that has its data.
  outside:
    - Install postgresql-15 on each node that can run a database.
    - "On these nodes, stop PostgreSQL, and replace auto with manual in /etc/postgresql/15/main/start.conf."

intentions:
  survive: 4
  liveMigration: true
goals:
  - {survive: [host, rack], within: 300}
  # The databases have no time limit, because their own recovery time is unknown.
  - services:
      - db33
      - db34
      - db35
      - db36
      - db37
      - db38
      - db39
      - db40
      - db41
      - db42
      - db43
      - db44
      - db45
      - db46
      - db47
      - db48
      - db49
      - db50
      - db51
      - db52
      - db53
      - db54
      - db55
      - db56
      - db57
      - db58
      - db59
      - db60
      - db61
      - db62
      - db63
      - db64
    survive: [host, rack]

topology:
  sites:
    - {name: hall-1}
    - {name: office}
  siteLinks:
    - {name: hall-1-office, from: hall-1, to: office, roundTrip: 4}
  racks:
    - {name: rack-a, site: hall-1}
    - {name: rack-b, site: hall-1}
    - {name: rack-c, site: hall-1}
    - {name: rack-d, site: hall-1}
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
    - {name: pdu-c1, rack: rack-c, feed: feed-a, address: 10.0.9.205}
    - {name: pdu-c2, rack: rack-c, feed: feed-b, address: 10.0.9.206}
    - {name: pdu-d1, rack: rack-d, feed: feed-a, address: 10.0.9.207}
    - {name: pdu-d2, rack: rack-d, feed: feed-b, address: 10.0.9.208}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
    - {name: storage, purpose: storage, subnet: 10.0.2.0/24, bonded: true}
  switches:
    - defaults: {place: hall-1, supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-1, networks: [ring0, storage]}
    - {name: sw-2, networks: [ring1, storage]}
    - {name: sw-m1..sw-m2, networks: [management]}
  storage:
    - name: san-1
      place: hall-1
      protocol: iSCSI
      luns: [{name: lun-guests, device: /dev/disk/by-id/lun-guests, size: 2048}]
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: storage, through: sw-1, address: 10.0.2.241}, {network: storage, through: sw-2}]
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
          - {network: storage, through: sw-1, address: "10.0.2.{n+10}"}
          - {network: storage, through: sw-2}
    - name: node01..node04
      place: rack-a
      supplies: [{source: pdu-a1, outlet: "{n}"}, {source: pdu-a2, outlet: "{n}"}]
    # In the other racks, the outlets also start at 1, so {n} does not fit.
    - name: node05
      place: rack-b
      supplies: [{source: pdu-b1, outlet: 1}, {source: pdu-b2, outlet: 1}]
    - name: node06
      place: rack-b
      supplies: [{source: pdu-b1, outlet: 2}, {source: pdu-b2, outlet: 2}]
    - name: node07
      place: rack-b
      supplies: [{source: pdu-b1, outlet: 3}, {source: pdu-b2, outlet: 3}]
    - name: node08
      place: rack-b
      supplies: [{source: pdu-b1, outlet: 4}, {source: pdu-b2, outlet: 4}]
    - name: node09
      place: rack-c
      supplies: [{source: pdu-c1, outlet: 1}, {source: pdu-c2, outlet: 1}]
    - name: node10
      place: rack-c
      supplies: [{source: pdu-c1, outlet: 2}, {source: pdu-c2, outlet: 2}]
    - name: node11
      place: rack-c
      supplies: [{source: pdu-c1, outlet: 3}, {source: pdu-c2, outlet: 3}]
    - name: node12
      place: rack-c
      supplies: [{source: pdu-c1, outlet: 4}, {source: pdu-c2, outlet: 4}]
    - name: node13
      place: rack-d
      supplies: [{source: pdu-d1, outlet: 1}, {source: pdu-d2, outlet: 1}]
    - name: node14
      place: rack-d
      supplies: [{source: pdu-d1, outlet: 2}, {source: pdu-d2, outlet: 2}]
    - name: node15
      place: rack-d
      supplies: [{source: pdu-d1, outlet: 3}, {source: pdu-d2, outlet: 3}]
    - name: node16
      place: rack-d
      supplies: [{source: pdu-d1, outlet: 4}, {source: pdu-d2, outlet: 4}]
  virtualMachines:
    # With their disks on shared storage, the VMs can restart on any host.
    - {name: guest01..guest64, cores: 2, memory: 8192, storage: [san-1]}

cluster:
  name: scale-out
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    # Sixteen nodes can split into two equal halves. This vote decides which half continues.
    - {name: qnetd-1, place: office, net: {algorithm: ffsplit, host: 10.0.5.5}, options: {votes: 1}}
  # A BMC loses power with its host, and a PDU with its rack. The watchdog is therefore the last fencing level.
  # Its timeout must exceed the 30 s that Corosync may wait for the quorum device.
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 35}}
  nodes:
    - {node: node01..node16, platform: Debian 12}
  properties:
    stonith-enabled: "true"
    stonith-watchdog-timeout: 70s # twice the watchdog timeout
    stonith-timeout: 160s
    migration-limit: 2 # otherwise, a node in standby migrates all its VMs at once
    concurrent-fencing: "true" # the four nodes of a failed rack wait for their watchdogs together
    cluster-ipc-limit: 7000 # the default of 500 is too low for the probes of this many resources
  resourceDefaults: {resource-stickiness: 1}
  resources:
    - defaults:
        agent: ocf:heartbeat:VirtualDomain
        parameters: {hypervisor: qemu:///system, migration_transport: ssh}
        meta: {remote-connect-timeout: 60s}
    # remote-node turns each VM into a guest node. There are two ranges, because {n} has no leading zero.
    - primitive: vm-guest01..vm-guest09
      parameters: {config: "/etc/libvirt/qemu/guest0{n}.xml"}
      meta: {allow-migrate: "true", remote-node: "guest0{n}", remote-addr: "10.0.0.{n+100}"}
    - primitive: vm-guest10..vm-guest64
      parameters: {config: "/etc/libvirt/qemu/guest{n}.xml"}
      meta: {allow-migrate: "true", remote-node: "guest{n}", remote-addr: "10.0.0.{n+100}"}
    - defaults: {}
    # A resource without "operations" gets those that its agent recommends.
    - primitive: web01..web32
      agent: ocf:heartbeat:apache
    - primitive: db33..db64
      agent: ocf:heartbeat:pgsql
      parameters:
        pgctl: /usr/lib/postgresql/15/bin/pg_ctl
        psql: /usr/lib/postgresql/15/bin/psql
        pgdata: /var/lib/postgresql/15/main
        config: /etc/postgresql/15/main/postgresql.conf
        socketdir: /var/run/postgresql
  constraints:
    # Guest nodes have no hypervisor, so even a probe for a VM would fail there.
    - location: vms-on-cluster-nodes
      pattern: ^vm-
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    # Pacemaker's name for the kind of a guest node is "container".
    - location: webs-in-guests
      pattern: ^web
      rules: [{score: INFINITY, expressions: [{attribute: "#kind", operation: eq, value: container}]}]
      discovery: exclusive
    # "exclusive" spares each database the probes on the 79 nodes that do not have its data.
    - location: db33-on-guest33..db64-on-guest64
      resource: db{n}
      node: guest{n}
      score: INFINITY
      discovery: exclusive
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}
scenarios:
  - scenario: A host fails
    description: The host's guest nodes and their services restart on other hosts.
    steps: [[host:node01]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}, fenced: [node01]}
  - scenario: A rack loses its power
    description: "Hosts, BMCs and PDUs lose power together. Only watchdog fencing still works, for all nodes at once."
    steps: [[pdu-a1, pdu-a2]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}, fenced: [node01, node02, node03, node04]}
  - scenario: A power feed fails
    description: "Every host keeps running on its second power feed, but has no power redundancy left."
    steps: [[feed-a]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}}
  - scenario: A host fails while another is in standby
    description: Guest nodes move off the standby host before maintenance. The guest nodes of the failed host must fit in the remaining capacity.
    steps: [[standby:node01], [host:node02]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}, fenced: [node02]}
  - scenario: A guest node's VM crashes
    description: No host is fenced. The cluster recovers a guest node by restarting its VM.
    steps: [[crash:vm-guest01]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}}
  - scenario: The shared storage fails
    description: Every VM has its disk on the shared storage. This single failure stops all services.
    steps: [[san-1]]
    expect: {quorate: true, stopped: [vm-guest01, db64]}
  - scenario: "A BMC fails, then its host"
    description: "Only the fence device's monitor detects the BMC failure, and no service moves. When the host fails, fencing level 2 powers it off through the PDUs."
    steps: [[host:node01/bmc], [host:node01]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}, fenced: [node01]}
  - scenario: "A cluster switch fails, then the other"
    description: "Corosync continues on the second link. When that link also fails, every node is isolated and loses quorum."
    steps: [[sw-1], [sw-2]]
    expect: {quorate: false, stopped: [vm-guest01, db64]}
