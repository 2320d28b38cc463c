# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 1

design:
  title: Two nodes and a quorum device
  revision: 1
  notes: The cluster survives the failure of either node or of the link between them. The quorum device decides which node keeps quorum.

intentions:
  survive: 1
  failOver: 120

topology:
  sites:
    - {name: hall-1}
    - {name: office}
  racks:
    - {name: rack-a, site: hall-1}
    - {name: rack-b, site: hall-1}
  feeds:
    - {name: feed-a, site: hall-1, letter: A}
    - {name: feed-b, site: hall-1, letter: B}
  pdus:
    - name: pdu-a1
      rack: rack-a
      feed: feed-a
      address: 10.0.9.201
      port: {network: management, through: sw-m2}
      outlets: 24
      amperes: 16
    - name: pdu-a2
      rack: rack-a
      feed: feed-b
      address: 10.0.9.202
      port: {network: management, through: sw-m2}
      outlets: 24
      amperes: 16
    - name: pdu-b1
      rack: rack-b
      feed: feed-a
      address: 10.0.9.203
      port: {network: management, through: sw-m2}
      outlets: 24
      amperes: 16
    - name: pdu-b2
      rack: rack-b
      feed: feed-b
      address: 10.0.9.204
      port: {network: management, through: sw-m2}
      outlets: 24
      amperes: 16
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - {name: sw-1, place: hall-1, networks: [ring0], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-2, place: hall-1, networks: [ring1], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-m1, place: hall-1, networks: [management], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-m2, place: hall-1, networks: [management], supplies: [{source: feed-a}, {source: feed-b}]}
  storage:
    - name: san-1
      place: hall-1
      protocol: iSCSI
      luns: [{name: lun-data, device: /dev/disk/by-id/lun-data, size: 2048}]
      supplies: [{source: feed-a}, {source: feed-b}]
  hosts:
    - name: node1
      place: rack-a
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.11, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-a1, outlet: 1}, {source: pdu-a2, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.11}
        - {network: ring1, through: sw-2, address: 10.0.1.11}
    - name: node2
      place: rack-b
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.12, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-b1, outlet: 1}, {source: pdu-b2, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.12}
        - {network: ring1, through: sw-2, address: 10.0.1.12}

cluster:
  name: two-node
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    - {name: qnetd-1, place: office, net: {algorithm: ffsplit, host: 10.0.5.5}, options: {votes: 1}}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 35}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12]}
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
    - primitive: fence-pdu-a1
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.201, community: {secret: pdu-community}, pcmk_host_map: node1:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a1}
    - primitive: fence-pdu-a2
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.202, community: {secret: pdu-community}, pcmk_host_map: node1:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a2}
    - primitive: fence-pdu-b1
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.203, community: {secret: pdu-community}, pcmk_host_map: node2:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b1}
    - primitive: fence-pdu-b2
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.204, community: {secret: pdu-community}, pcmk_host_map: node2:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b2}
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2"}
      operations: [{name: monitor, interval: 60s}]
    - primitive: fs-db1
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/disk/by-id/lun-data-part1, directory: /srv/db1, fstype: xfs}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 20s, timeout: 40s}
    - primitive: ip-db1
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.101, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: db1
      agent: ocf:heartbeat:pgsql
      parameters: {pgdata: /srv/db1/data, pgport: 5432}
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - {group: shop1, members: [fs-db1, ip-db1, db1]}
  fencingLevels:
    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-node1]}
    - {level: fl-node1-2, node: node1, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-node1-3, node: node1, index: 3, devices: [watchdog]}
    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-node2]}
    - {level: fl-node2-2, node: node2, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-node2-3, node: node2, index: 3, devices: [watchdog]}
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
