# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 9

design:
  title: A cluster across two sites
  revision: 1
  pacemaker: 2.1.5
  pcs: "0.11"
  notes: The cluster survives the failure of either site. The quorum device at the third site gives its vote to the surviving site.
  outside:
    - "Create XFS on each partition /dev/disk/by-id/lun-web-partN, where N is the number of the web service."
    - "On each node, install Apache, and create /etc/apache2/webN.conf for each web service, with its own address and PidFile."

intentions:
  survive: 1
  siteFailOver: true
goals:
  - {survive: [crash, host, network, power, storage, rack, site], within: 240}

topology:
  sites:
    - {name: north}
    - {name: south}
    - {name: east}
  siteLinks:
    - {name: north-south, from: north, to: south, roundTrip: 0.8}
    - {name: north-east, from: north, to: east, roundTrip: 4}
    - {name: south-east, from: south, to: east, roundTrip: 4}
  racks:
    - {name: rack-n1..rack-n2, site: north}
    - {name: rack-s1..rack-s2, site: south}
  feeds:
    - {name: feed-a-n, site: north, letter: A}
    - {name: feed-b-n, site: north, letter: B}
    - {name: feed-a-s, site: south, letter: A}
    - {name: feed-b-s, site: south, letter: B}
  pdus:
    # The PDUs and the BMCs use different switches, so that one failed switch leaves a way to fence.
    - defaults: {port: {network: management, through: sw-m2-n}, outlets: 24, amperes: 16}
    - {name: pdu-n11, rack: rack-n1, feed: feed-a-n, address: 10.0.9.201}
    - {name: pdu-n12, rack: rack-n1, feed: feed-b-n, address: 10.0.9.202}
    - {name: pdu-n21, rack: rack-n2, feed: feed-a-n, address: 10.0.9.203}
    - {name: pdu-n22, rack: rack-n2, feed: feed-b-n, address: 10.0.9.204}
    - defaults: {port: {network: management, through: sw-m2-s}, outlets: 24, amperes: 16}
    - {name: pdu-s11, rack: rack-s1, feed: feed-a-s, address: 10.0.9.205}
    - {name: pdu-s12, rack: rack-s1, feed: feed-b-s, address: 10.0.9.206}
    - {name: pdu-s21, rack: rack-s2, feed: feed-a-s, address: 10.0.9.207}
    - {name: pdu-s22, rack: rack-s2, feed: feed-b-s, address: 10.0.9.208}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
    - {name: service, purpose: service, subnet: 10.0.2.0/24, bonded: true}
  switches:
    - defaults: {place: north, supplies: [{source: feed-a-n}, {source: feed-b-n}]}
    - {name: sw-1-n, networks: [ring0, service]}
    - {name: sw-2-n, networks: [ring1, service]}
    - {name: sw-m1-n..sw-m2-n, networks: [management]}
    - defaults: {place: south, supplies: [{source: feed-a-s}, {source: feed-b-s}]}
    - {name: sw-1-s, networks: [ring0, service]}
    - {name: sw-2-s, networks: [ring1, service]}
    - {name: sw-m1-s..sw-m2-s, networks: [management]}
  storage:
    # The witness of the mirror is at the third site, so either array can continue alone.
    - name: san-n
      place: north
      protocol: iSCSI
      luns: [{name: lun-web, device: /dev/disk/by-id/lun-web, size: 2048, mirrors: [san-s], witness: east}]
      supplies: [{source: feed-a-n}, {source: feed-b-n}]
      ports: [{network: service, through: sw-1-n, address: 10.0.2.241}, {network: service, through: sw-2-n}]
    - name: san-s
      place: south
      protocol: iSCSI
      supplies: [{source: feed-a-s}, {source: feed-b-s}]
      ports: [{network: service, through: sw-1-s, address: 10.0.2.242}, {network: service, through: sw-2-s}]
  hosts:
    # In the defaults, {n} is the number in each host's name.
    - defaults:
        cores: 16
        memory: 65536
        hypervisor: KVM
        watchdog: /dev/watchdog
        controller: {address: "10.0.9.{n+10}", port: {network: management, through: sw-m1-n}}
        ports:
          - {network: ring0, through: sw-1-n, address: "10.0.0.{n+10}"}
          - {network: ring1, through: sw-2-n, address: "10.0.1.{n+10}"}
          - {network: service, through: sw-1-n, address: "10.0.2.{n+10}"}
          - {network: service, through: sw-2-n}
    - name: node1
      place: rack-n1
      supplies: [{source: pdu-n11, outlet: 1}, {source: pdu-n12, outlet: 1}]
    - name: node2
      place: rack-n2
      supplies: [{source: pdu-n21, outlet: 1}, {source: pdu-n22, outlet: 1}]
    - defaults:
        cores: 16
        memory: 65536
        hypervisor: KVM
        watchdog: /dev/watchdog
        controller: {address: "10.0.9.{n+10}", port: {network: management, through: sw-m1-s}}
        ports:
          - {network: ring0, through: sw-1-s, address: "10.0.0.{n+10}"}
          - {network: ring1, through: sw-2-s, address: "10.0.1.{n+10}"}
          - {network: service, through: sw-1-s, address: "10.0.2.{n+10}"}
          - {network: service, through: sw-2-s}
    - name: node3
      place: rack-s1
      supplies: [{source: pdu-s11, outlet: 1}, {source: pdu-s12, outlet: 1}]
    - name: node4
      place: rack-s2
      supplies: [{source: pdu-s21, outlet: 1}, {source: pdu-s22, outlet: 1}]

cluster:
  name: stretched
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    # Each site has half of the nodes, so neither has quorum without this vote.
    - {name: qnetd-1, place: east, net: {algorithm: ffsplit, host: 10.0.5.5}, options: {votes: 1}}
  # The watchdog timeout must exceed the 30 s that Corosync may wait for the quorum device.
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 35}}
  nodes:
    - {node: node1..node4, platform: Debian 12}
  properties:
    stonith-enabled: "true"
    concurrent-fencing: "true" # the nodes of a failed site wait for their watchdogs together
    stonith-watchdog-timeout: 70s # twice the watchdog timeout
    stonith-timeout: 160s
  resourceDefaults: {resource-stickiness: 1}
  resources:
    # The fence devices are listed site by site. Without these items, "fencing" would create them.
    - primitive: fence-node1..fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.{n+10}
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node{n}
    - primitive: fence-pdu-n11..fence-pdu-n12
      agent: stonith:fence_apc_snmp
      parameters: {ip: "10.0.9.{n+190}", community: {secret: pdu-community}, pcmk_host_map: node1:1}
      wiring: {unit: "pdu-n{n}"}
    - primitive: fence-pdu-n21..fence-pdu-n22
      agent: stonith:fence_apc_snmp
      parameters: {ip: "10.0.9.{n+182}", community: {secret: pdu-community}, pcmk_host_map: node2:1}
      wiring: {unit: "pdu-n{n}"}
    - primitive: fence-node3..fence-node4
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.{n+10}
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node{n}
    - primitive: fence-pdu-s11..fence-pdu-s12
      agent: stonith:fence_apc_snmp
      parameters: {ip: "10.0.9.{n+194}", community: {secret: pdu-community}, pcmk_host_map: node3:1}
      wiring: {unit: "pdu-s{n}"}
    - primitive: fence-pdu-s21..fence-pdu-s22
      agent: stonith:fence_apc_snmp
      parameters: {ip: "10.0.9.{n+186}", community: {secret: pdu-community}, pcmk_host_map: node4:1}
      wiring: {unit: "pdu-s{n}"}
    # The BMCs and PDUs of a failed site are unreachable. Only this level lets the other site take over.
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2,node3,node4"}
    # A resource without "operations" gets those that its agent recommends.
    - primitive: fs-web1
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/disk/by-id/lun-web-part1, directory: /srv/web1, fstype: xfs}
    - primitive: ip-web1
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.2.101, cidr_netmask: 24}
    - primitive: web1
      agent: ocf:heartbeat:apache
      parameters: {configfile: /etc/apache2/web1.conf}
    - {group: site1, members: [fs-web1, ip-web1, web1]}
    - primitive: fs-web2
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/disk/by-id/lun-web-part2, directory: /srv/web2, fstype: xfs}
    - primitive: ip-web2
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.2.102, cidr_netmask: 24}
    - primitive: web2
      agent: ocf:heartbeat:apache
      parameters: {configfile: /etc/apache2/web2.conf}
    - {group: site2, members: [fs-web2, ip-web2, web2]}
    - primitive: ping
      agent: ocf:pacemaker:ping
      parameters: {host_list: 10.0.2.1, dampen: 5s}
    - {clone: ping-clone, of: ping, meta: {interleave: "true"}}
  constraints:
    # This is only a preference. A ban would stop the services everywhere if the gateway itself failed.
    - location: site1-connected..site2-connected
      resource: site{n}
      rules: [{score: 1000, expressions: [{attribute: pingd, operation: gt, value: 0}]}]
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}
scenarios:
  - scenario: A site fails
    description: The other site keeps quorum with the quorum device's vote. Only watchdog fencing works for the unreachable nodes.
    steps: [[north]]
    expect: {quorate: true, runs: {ip-web1: any, web1: any}, fenced: [node1, node2]}
  - scenario: The link between the sites fails
    description: "Both sites are up. The quorum device votes for the partition with the lowest node ID. The other partition loses quorum, and its watchdogs reset its nodes."
    steps: [[north-south]]
    expect: {quorate: true, runs: {ip-web1: any, web1: any}, fenced: [node3, node4]}
  - scenario: "The third site fails, then another site"
    description: "Without the quorum device, half of the nodes do not have enough votes for quorum."
    steps: [[east], [north]]
    expect: {quorate: false, stopped: [ip-web1, web1]}
  - scenario: The third site and another site fail together
    description: The order of the failures does not matter here. The quorum device assigns its vote again after each membership change.
    steps: [[east, north]]
    expect: {quorate: false, stopped: [ip-web1, web1]}
  - scenario: "A node is shut down for maintenance, then the other site fails"
    description: "With one node shut down, the surviving site is one vote short of quorum."
    steps: [[shutdown:node3], [north]]
    expect: {quorate: false, stopped: [ip-web1, web1]}
  - scenario: "The third site fails, then the link between the sites"
    description: "Both sites are up, but neither has more than half of the votes. All services stop."
    steps: [[east], [north-south]]
    expect: {quorate: false, stopped: [ip-web1, web1]}
  - scenario: A node fails and rejoins
    description: The cluster has one vote less until the node rejoins. The other nodes and the quorum device keep quorum.
    steps: [[host:node3], [return:host:node3]]
    expect: {quorate: true, runs: {ip-web1: any, web1: any}}
