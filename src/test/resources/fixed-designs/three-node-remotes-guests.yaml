# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 1

design:
  title: Three nodes with remote and guest nodes
  revision: 1
  notes: "Services run on guest nodes, and backups on remote nodes. The cluster nodes run the VMs of the guest nodes."

intentions:
  survive: 1
  failOver: 300
  liveMigration: true

topology:
  sites:
    - {name: hall-1}
  racks:
    - {name: rack-a, site: hall-1}
    - {name: rack-b, site: hall-1}
    - {name: rack-c, site: hall-1}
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
    - name: pdu-c1
      rack: rack-c
      feed: feed-a
      address: 10.0.9.205
      port: {network: management, through: sw-m2}
      outlets: 24
      amperes: 16
    - name: pdu-c2
      rack: rack-c
      feed: feed-b
      address: 10.0.9.206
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
      luns: [{name: lun-guests, device: /dev/disk/by-id/lun-guests, size: 2048}]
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
    - name: node3
      place: rack-c
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.13, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-c1, outlet: 1}, {source: pdu-c2, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.13}
        - {network: ring1, through: sw-2, address: 10.0.1.13}
    - name: remote1
      place: rack-a
      cores: 16
      memory: 65536
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.61, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-a1, outlet: 2}, {source: pdu-a2, outlet: 2}]
      ports: [{network: ring0, through: sw-1, address: 10.0.0.61}]
    - name: remote2
      place: rack-b
      cores: 16
      memory: 65536
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.62, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-b1, outlet: 2}, {source: pdu-b2, outlet: 2}]
      ports: [{network: ring0, through: sw-1, address: 10.0.0.62}]
  virtualMachines:
    - {name: guest1, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest2, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest3, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest4, cores: 2, memory: 8192, storage: [san-1]}

cluster:
  name: three-node
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13]}
  properties: {stonith-enabled: "true", stonith-watchdog-timeout: 10s}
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
    - primitive: fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node3
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.61
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote1
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.62
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote2
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-pdu-a1
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.201, community: {secret: pdu-community}, pcmk_host_map: node1:1;remote1:2}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a1}
    - primitive: fence-pdu-a2
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.202, community: {secret: pdu-community}, pcmk_host_map: node1:1;remote1:2}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a2}
    - primitive: fence-pdu-b1
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.203, community: {secret: pdu-community}, pcmk_host_map: node2:1;remote2:2}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b1}
    - primitive: fence-pdu-b2
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.204, community: {secret: pdu-community}, pcmk_host_map: node2:1;remote2:2}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b2}
    - primitive: fence-pdu-c1
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.205, community: {secret: pdu-community}, pcmk_host_map: node3:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-c1}
    - primitive: fence-pdu-c2
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.206, community: {secret: pdu-community}, pcmk_host_map: node3:1}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-c2}
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2,node3,remote1,remote2"}
      operations: [{name: monitor, interval: 60s}]
    - primitive: remote1
      agent: ocf:pacemaker:remote
      machine: remote1
      parameters: {server: 10.0.0.61, reconnect_interval: 60s}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 60s, timeout: 30s}
    - primitive: remote2
      agent: ocf:pacemaker:remote
      machine: remote2
      parameters: {server: 10.0.0.62, reconnect_interval: 60s}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 60s, timeout: 30s}
    - primitive: vm-guest1
      agent: ocf:heartbeat:VirtualDomain
      machine: guest1
      parameters: {config: /etc/libvirt/qemu/guest1.xml, hypervisor: qemu:///system, migration_transport: ssh}
      meta: {allow-migrate: "true", remote-node: guest1, remote-addr: 10.0.0.101, remote-connect-timeout: 60s}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest2
      agent: ocf:heartbeat:VirtualDomain
      machine: guest2
      parameters: {config: /etc/libvirt/qemu/guest2.xml, hypervisor: qemu:///system, migration_transport: ssh}
      meta: {allow-migrate: "true", remote-node: guest2, remote-addr: 10.0.0.102, remote-connect-timeout: 60s}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest3
      agent: ocf:heartbeat:VirtualDomain
      machine: guest3
      parameters: {config: /etc/libvirt/qemu/guest3.xml, hypervisor: qemu:///system, migration_transport: ssh}
      meta: {allow-migrate: "true", remote-node: guest3, remote-addr: 10.0.0.103, remote-connect-timeout: 60s}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest4
      agent: ocf:heartbeat:VirtualDomain
      machine: guest4
      parameters: {config: /etc/libvirt/qemu/guest4.xml, hypervisor: qemu:///system, migration_transport: ssh}
      meta: {allow-migrate: "true", remote-node: guest4, remote-addr: 10.0.0.104, remote-connect-timeout: 60s}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: web-1
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web-2
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: db-3
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: mail-4
      agent: ocf:heartbeat:postfix
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 60s, timeout: 20s}
    - primitive: backup-1
      agent: systemd:backup
      operations:
        - {name: start, timeout: 100s}
        - {name: stop, timeout: 100s}
        - {name: monitor, interval: 60s, timeout: 100s}
    - primitive: backup-2
      agent: systemd:backup
      operations:
        - {name: start, timeout: 100s}
        - {name: stop, timeout: 100s}
        - {name: monitor, interval: 60s, timeout: 100s}
  constraints:
    - location: vms-on-cluster-nodes
      pattern: ^vm-
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - {location: web-1-on-guest1, resource: web-1, node: guest1, score: INFINITY, discovery: exclusive}
    - {location: web-2-on-guest2, resource: web-2, node: guest2, score: INFINITY, discovery: exclusive}
    - {location: db-3-on-guest3, resource: db-3, node: guest3, score: INFINITY, discovery: exclusive}
    - {location: mail-4-on-guest4, resource: mail-4, node: guest4, score: INFINITY, discovery: exclusive}
    - location: backup-1-on-remote1
      resource: backup-1
      node: remote1
      score: INFINITY
      discovery: exclusive
    - location: backup-2-on-remote2
      resource: backup-2
      node: remote2
      score: INFINITY
      discovery: exclusive
  fencingLevels:
    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-node1]}
    - {level: fl-node1-2, node: node1, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-node1-3, node: node1, index: 3, devices: [watchdog]}
    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-node2]}
    - {level: fl-node2-2, node: node2, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-node2-3, node: node2, index: 3, devices: [watchdog]}
    - {level: fl-node3-1, node: node3, index: 1, devices: [fence-node3]}
    - {level: fl-node3-2, node: node3, index: 2, devices: [fence-pdu-c1, fence-pdu-c2]}
    - {level: fl-node3-3, node: node3, index: 3, devices: [watchdog]}
    - {level: fl-remote1-1, node: remote1, index: 1, devices: [fence-remote1]}
    - {level: fl-remote1-2, node: remote1, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-remote1-3, node: remote1, index: 3, devices: [watchdog]}
    - {level: fl-remote2-1, node: remote2, index: 1, devices: [fence-remote2]}
    - {level: fl-remote2-2, node: remote2, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-remote2-3, node: remote2, index: 3, devices: [watchdog]}
scenarios:
  - scenario: A cluster node fails
    description: The node is fenced. Its guest nodes and their services restart on other nodes.
    steps: [[host:node1]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}, fenced: [node1]}
  - scenario: A node fails and rejoins
    description: The node votes again and can run guest nodes. Stickiness keeps the moved resources on their new nodes.
    steps: [[host:node1], [return:host:node1]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}}
  - scenario: A node fails while another is in standby
    description: "A node in standby keeps its vote, so the cluster keeps quorum. It cannot take over guest nodes."
    steps: [[standby:node2], [host:node1]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}, fenced: [node1]}
  - scenario: A guest node's VM crashes
    description: No host is fenced. The cluster recovers a guest node by restarting its VM.
    steps: [[crash:vm-guest1]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}}
  - scenario: A power feed fails
    description: "Every host keeps running on its second power feed, but has no power redundancy left."
    steps: [[feed-a]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}}
  - scenario: "A cluster switch fails, then the other"
    description: "Corosync continues on the second link. When that link also fails, every node is isolated and loses quorum."
    steps: [[sw-1], [sw-2]]
    expect: {quorate: false, stopped: [vm-guest1, web-1]}
  - scenario: A rack loses its power
    description: "The BMCs lose power with their hosts, so fencing falls back to the watchdog. The backup service in that rack has no other eligible node."
    steps: [[pdu-b1, pdu-b2]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}, stopped: [backup-2], fenced: [node2, remote2]}
  - scenario: A remote node fails
    description: "A remote node has no vote, so quorum is unchanged. It must be fenced like a cluster node."
    steps: [[host:remote1]]
    expect: {quorate: true, runs: {vm-guest1: any, web-1: any}, stopped: [backup-1], fenced: [remote1]}
