# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 1

design:
  title: A cluster across two sites
  revision: 1
  notes: The cluster survives the failure of either site. The quorum device at the third site gives its vote to the surviving site.

intentions:
  survive: 1
  failOver: 180
  siteFailOver: true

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
    - {name: rack-n1, site: north}
    - {name: rack-n2, site: north}
    - {name: rack-s1, site: south}
    - {name: rack-s2, site: south}
  feeds:
    - {name: feed-a-n, site: north, letter: A}
    - {name: feed-b-n, site: north, letter: B}
    - {name: feed-a-s, site: south, letter: A}
    - {name: feed-b-s, site: south, letter: B}
  pdus:
    - name: pdu-n11
      rack: rack-n1
      feed: feed-a-n
      address: 10.0.9.201
      port: {network: management, through: sw-m2-n}
      outlets: 24
      amperes: 16
    - name: pdu-n12
      rack: rack-n1
      feed: feed-b-n
      address: 10.0.9.202
      port: {network: management, through: sw-m2-n}
      outlets: 24
      amperes: 16
    - name: pdu-n21
      rack: rack-n2
      feed: feed-a-n
      address: 10.0.9.203
      port: {network: management, through: sw-m2-n}
      outlets: 24
      amperes: 16
    - name: pdu-n22
      rack: rack-n2
      feed: feed-b-n
      address: 10.0.9.204
      port: {network: management, through: sw-m2-n}
      outlets: 24
      amperes: 16
    - name: pdu-s11
      rack: rack-s1
      feed: feed-a-s
      address: 10.0.9.205
      port: {network: management, through: sw-m2-s}
      outlets: 24
      amperes: 16
    - name: pdu-s12
      rack: rack-s1
      feed: feed-b-s
      address: 10.0.9.206
      port: {network: management, through: sw-m2-s}
      outlets: 24
      amperes: 16
    - name: pdu-s21
      rack: rack-s2
      feed: feed-a-s
      address: 10.0.9.207
      port: {network: management, through: sw-m2-s}
      outlets: 24
      amperes: 16
    - name: pdu-s22
      rack: rack-s2
      feed: feed-b-s
      address: 10.0.9.208
      port: {network: management, through: sw-m2-s}
      outlets: 24
      amperes: 16
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - {name: sw-1-n, place: north, networks: [ring0], supplies: [{source: feed-a-n}, {source: feed-b-n}]}
    - {name: sw-2-n, place: north, networks: [ring1], supplies: [{source: feed-a-n}, {source: feed-b-n}]}
    - name: sw-m1-n
      place: north
      networks: [management]
      supplies: [{source: feed-a-n}, {source: feed-b-n}]
    - name: sw-m2-n
      place: north
      networks: [management]
      supplies: [{source: feed-a-n}, {source: feed-b-n}]
    - {name: sw-1-s, place: south, networks: [ring0], supplies: [{source: feed-a-s}, {source: feed-b-s}]}
    - {name: sw-2-s, place: south, networks: [ring1], supplies: [{source: feed-a-s}, {source: feed-b-s}]}
    - name: sw-m1-s
      place: south
      networks: [management]
      supplies: [{source: feed-a-s}, {source: feed-b-s}]
    - name: sw-m2-s
      place: south
      networks: [management]
      supplies: [{source: feed-a-s}, {source: feed-b-s}]
  hosts:
    - name: node1
      place: rack-n1
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.11, port: {network: management, through: sw-m1-n}}
      supplies: [{source: pdu-n11, outlet: 1}, {source: pdu-n12, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1-n, address: 10.0.0.11}
        - {network: ring1, through: sw-2-n, address: 10.0.1.11}
    - name: node2
      place: rack-n2
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.12, port: {network: management, through: sw-m1-n}}
      supplies: [{source: pdu-n21, outlet: 1}, {source: pdu-n22, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1-n, address: 10.0.0.12}
        - {network: ring1, through: sw-2-n, address: 10.0.1.12}
    - name: node3
      place: rack-s1
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.13, port: {network: management, through: sw-m1-s}}
      supplies: [{source: pdu-s11, outlet: 1}, {source: pdu-s12, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1-s, address: 10.0.0.13}
        - {network: ring1, through: sw-2-s, address: 10.0.1.13}
    - name: node4
      place: rack-s2
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.14, port: {network: management, through: sw-m1-s}}
      supplies: [{source: pdu-s21, outlet: 1}, {source: pdu-s22, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1-s, address: 10.0.0.14}
        - {network: ring1, through: sw-2-s, address: 10.0.1.14}

cluster:
  name: stretched
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    - {name: qnetd-1, place: east, net: {algorithm: ffsplit, host: 10.0.5.5}, options: {votes: 1}}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 35}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13]}
    - {node: node4, nodeId: 4, machine: node4, addresses: [10.0.0.14, 10.0.1.14]}
  properties: {stonith-enabled: "true", stonith-watchdog-timeout: 70s, stonith-timeout: 120s}
  resourceDefaults: {resource-stickiness: 1}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node1
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node2
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-pdu-n11
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.201, community: {secret: pdu-community}, pcmk_host_map: node1:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-n11}
    - primitive: fence-pdu-n12
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.202, community: {secret: pdu-community}, pcmk_host_map: node1:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-n12}
    - primitive: fence-pdu-n21
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.203, community: {secret: pdu-community}, pcmk_host_map: node2:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-n21}
    - primitive: fence-pdu-n22
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.204, community: {secret: pdu-community}, pcmk_host_map: node2:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-n22}
    - primitive: fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node3
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node4
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.14
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node4
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-pdu-s11
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.205, community: {secret: pdu-community}, pcmk_host_map: node3:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-s11}
    - primitive: fence-pdu-s12
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.206, community: {secret: pdu-community}, pcmk_host_map: node3:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-s12}
    - primitive: fence-pdu-s21
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.207, community: {secret: pdu-community}, pcmk_host_map: node4:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-s21}
    - primitive: fence-pdu-s22
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.208, community: {secret: pdu-community}, pcmk_host_map: node4:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-s22}
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2,node3,node4"}
      operations: [{name: monitor, interval: 60s}]
    - primitive: ip-web1
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.101, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web1
      agent: ocf:heartbeat:apache
      parameters: {configfile: /etc/apache2/web1.conf}
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - {group: site1, members: [ip-web1, web1]}
    - primitive: ip-web2
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.102, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web2
      agent: ocf:heartbeat:apache
      parameters: {configfile: /etc/apache2/web2.conf}
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - {group: site2, members: [ip-web2, web2]}
    - primitive: ping
      agent: ocf:pacemaker:ping
      parameters: {host_list: 10.0.0.1, dampen: 5s}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 60s}
    - {clone: ping-clone, of: ping, meta: {interleave: "true"}}
  fencingLevels:
    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-node1]}
    - {level: fl-node1-2, node: node1, index: 2, devices: [fence-pdu-n11, fence-pdu-n12]}
    - {level: fl-node1-3, node: node1, index: 3, devices: [watchdog]}
    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-node2]}
    - {level: fl-node2-2, node: node2, index: 2, devices: [fence-pdu-n21, fence-pdu-n22]}
    - {level: fl-node2-3, node: node2, index: 3, devices: [watchdog]}
    - {level: fl-node3-1, node: node3, index: 1, devices: [fence-node3]}
    - {level: fl-node3-2, node: node3, index: 2, devices: [fence-pdu-s11, fence-pdu-s12]}
    - {level: fl-node3-3, node: node3, index: 3, devices: [watchdog]}
    - {level: fl-node4-1, node: node4, index: 1, devices: [fence-node4]}
    - {level: fl-node4-2, node: node4, index: 2, devices: [fence-pdu-s21, fence-pdu-s22]}
    - {level: fl-node4-3, node: node4, index: 3, devices: [watchdog]}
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
