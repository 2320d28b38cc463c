# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 1

design:
  title: "16 cluster nodes, 64 guest nodes, 64 services"
  revision: 1
  notes: The deployment size that Pacemaker's documentation describes as tested. Web servers run on any free guest node. Each database runs on the guest node that has its data.

intentions:
  survive: 4
  failOver: 300
  liveMigration: true

topology:
  sites:
    - {name: hall-1}
    - {name: office}
  racks:
    - {name: rack-a, site: hall-1}
    - {name: rack-b, site: hall-1}
    - {name: rack-c, site: hall-1}
    - {name: rack-d, site: hall-1}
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
    - name: pdu-d1
      rack: rack-d
      feed: feed-a
      address: 10.0.9.207
      port: {network: management, through: sw-m2}
      outlets: 24
      amperes: 16
    - name: pdu-d2
      rack: rack-d
      feed: feed-b
      address: 10.0.9.208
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
    - name: node01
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
    - name: node02
      place: rack-a
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.12, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-a1, outlet: 2}, {source: pdu-a2, outlet: 2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.12}
        - {network: ring1, through: sw-2, address: 10.0.1.12}
    - name: node03
      place: rack-a
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.13, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-a1, outlet: 3}, {source: pdu-a2, outlet: 3}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.13}
        - {network: ring1, through: sw-2, address: 10.0.1.13}
    - name: node04
      place: rack-a
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.14, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-a1, outlet: 4}, {source: pdu-a2, outlet: 4}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.14}
        - {network: ring1, through: sw-2, address: 10.0.1.14}
    - name: node05
      place: rack-b
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.15, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-b1, outlet: 1}, {source: pdu-b2, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.15}
        - {network: ring1, through: sw-2, address: 10.0.1.15}
    - name: node06
      place: rack-b
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.16, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-b1, outlet: 2}, {source: pdu-b2, outlet: 2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.16}
        - {network: ring1, through: sw-2, address: 10.0.1.16}
    - name: node07
      place: rack-b
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.17, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-b1, outlet: 3}, {source: pdu-b2, outlet: 3}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.17}
        - {network: ring1, through: sw-2, address: 10.0.1.17}
    - name: node08
      place: rack-b
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.18, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-b1, outlet: 4}, {source: pdu-b2, outlet: 4}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.18}
        - {network: ring1, through: sw-2, address: 10.0.1.18}
    - name: node09
      place: rack-c
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.19, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-c1, outlet: 1}, {source: pdu-c2, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.19}
        - {network: ring1, through: sw-2, address: 10.0.1.19}
    - name: node10
      place: rack-c
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.20, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-c1, outlet: 2}, {source: pdu-c2, outlet: 2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.20}
        - {network: ring1, through: sw-2, address: 10.0.1.20}
    - name: node11
      place: rack-c
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.21, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-c1, outlet: 3}, {source: pdu-c2, outlet: 3}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.21}
        - {network: ring1, through: sw-2, address: 10.0.1.21}
    - name: node12
      place: rack-c
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.22, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-c1, outlet: 4}, {source: pdu-c2, outlet: 4}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.22}
        - {network: ring1, through: sw-2, address: 10.0.1.22}
    - name: node13
      place: rack-d
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.23, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-d1, outlet: 1}, {source: pdu-d2, outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.23}
        - {network: ring1, through: sw-2, address: 10.0.1.23}
    - name: node14
      place: rack-d
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.24, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-d1, outlet: 2}, {source: pdu-d2, outlet: 2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.24}
        - {network: ring1, through: sw-2, address: 10.0.1.24}
    - name: node15
      place: rack-d
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.25, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-d1, outlet: 3}, {source: pdu-d2, outlet: 3}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.25}
        - {network: ring1, through: sw-2, address: 10.0.1.25}
    - name: node16
      place: rack-d
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.26, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-d1, outlet: 4}, {source: pdu-d2, outlet: 4}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.26}
        - {network: ring1, through: sw-2, address: 10.0.1.26}
  virtualMachines:
    - {name: guest01, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest02, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest03, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest04, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest05, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest06, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest07, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest08, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest09, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest10, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest11, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest12, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest13, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest14, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest15, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest16, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest17, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest18, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest19, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest20, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest21, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest22, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest23, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest24, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest25, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest26, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest27, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest28, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest29, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest30, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest31, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest32, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest33, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest34, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest35, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest36, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest37, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest38, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest39, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest40, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest41, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest42, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest43, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest44, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest45, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest46, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest47, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest48, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest49, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest50, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest51, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest52, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest53, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest54, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest55, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest56, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest57, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest58, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest59, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest60, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest61, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest62, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest63, cores: 2, memory: 8192, storage: [san-1]}
    - {name: guest64, cores: 2, memory: 8192, storage: [san-1]}

cluster:
  name: scale-out
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    - {name: qnetd-1, place: office, net: {algorithm: ffsplit, host: 10.0.5.5}, options: {votes: 1}}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 35}}
  nodes:
    - {node: node01, nodeId: 1, machine: node01, addresses: [10.0.0.11, 10.0.1.11]}
    - {node: node02, nodeId: 2, machine: node02, addresses: [10.0.0.12, 10.0.1.12]}
    - {node: node03, nodeId: 3, machine: node03, addresses: [10.0.0.13, 10.0.1.13]}
    - {node: node04, nodeId: 4, machine: node04, addresses: [10.0.0.14, 10.0.1.14]}
    - {node: node05, nodeId: 5, machine: node05, addresses: [10.0.0.15, 10.0.1.15]}
    - {node: node06, nodeId: 6, machine: node06, addresses: [10.0.0.16, 10.0.1.16]}
    - {node: node07, nodeId: 7, machine: node07, addresses: [10.0.0.17, 10.0.1.17]}
    - {node: node08, nodeId: 8, machine: node08, addresses: [10.0.0.18, 10.0.1.18]}
    - {node: node09, nodeId: 9, machine: node09, addresses: [10.0.0.19, 10.0.1.19]}
    - {node: node10, nodeId: 10, machine: node10, addresses: [10.0.0.20, 10.0.1.20]}
    - {node: node11, nodeId: 11, machine: node11, addresses: [10.0.0.21, 10.0.1.21]}
    - {node: node12, nodeId: 12, machine: node12, addresses: [10.0.0.22, 10.0.1.22]}
    - {node: node13, nodeId: 13, machine: node13, addresses: [10.0.0.23, 10.0.1.23]}
    - {node: node14, nodeId: 14, machine: node14, addresses: [10.0.0.24, 10.0.1.24]}
    - {node: node15, nodeId: 15, machine: node15, addresses: [10.0.0.25, 10.0.1.25]}
    - {node: node16, nodeId: 16, machine: node16, addresses: [10.0.0.26, 10.0.1.26]}
  properties:
    stonith-enabled: "true"
    stonith-watchdog-timeout: 70s
    stonith-timeout: 120s
    migration-limit: 2
  resourceDefaults: {resource-stickiness: 1}
  resources:
    - primitive: fence-node01
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node01
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node02
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node02
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node03
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node03
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node04
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.14
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node04
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node05
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.15
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node05
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node06
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.16
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node06
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node07
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.17
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node07
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node08
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.18
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node08
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node09
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.19
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node09
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node10
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.20
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node10
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node11
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.21
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node11
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node12
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.22
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node12
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node13
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.23
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node13
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node14
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.24
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node14
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node15
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.25
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node15
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node16
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.26
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node16
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-pdu-a1
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.201
        community: {secret: pdu-community}
        pcmk_host_map: node01:1;node02:2;node03:3;node04:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a1}
    - primitive: fence-pdu-a2
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.202
        community: {secret: pdu-community}
        pcmk_host_map: node01:1;node02:2;node03:3;node04:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a2}
    - primitive: fence-pdu-b1
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.203
        community: {secret: pdu-community}
        pcmk_host_map: node05:1;node06:2;node07:3;node08:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b1}
    - primitive: fence-pdu-b2
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.204
        community: {secret: pdu-community}
        pcmk_host_map: node05:1;node06:2;node07:3;node08:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b2}
    - primitive: fence-pdu-c1
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.205
        community: {secret: pdu-community}
        pcmk_host_map: node09:1;node10:2;node11:3;node12:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-c1}
    - primitive: fence-pdu-c2
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.206
        community: {secret: pdu-community}
        pcmk_host_map: node09:1;node10:2;node11:3;node12:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-c2}
    - primitive: fence-pdu-d1
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.207
        community: {secret: pdu-community}
        pcmk_host_map: node13:1;node14:2;node15:3;node16:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-d1}
    - primitive: fence-pdu-d2
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.208
        community: {secret: pdu-community}
        pcmk_host_map: node13:1;node14:2;node15:3;node16:4
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-d2}
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters:
        pcmk_host_list: "node01,node02,node03,node04,node05,node06,node07,node08,node09,node10,node11,node12,node13,node14,node15,node16"
      operations: [{name: monitor, interval: 60s}]
    - primitive: vm-guest01
      agent: ocf:heartbeat:VirtualDomain
      machine: guest01
      parameters:
        config: /etc/libvirt/qemu/guest01.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest01
        remote-addr: 10.0.0.101
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest02
      agent: ocf:heartbeat:VirtualDomain
      machine: guest02
      parameters:
        config: /etc/libvirt/qemu/guest02.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest02
        remote-addr: 10.0.0.102
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest03
      agent: ocf:heartbeat:VirtualDomain
      machine: guest03
      parameters:
        config: /etc/libvirt/qemu/guest03.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest03
        remote-addr: 10.0.0.103
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest04
      agent: ocf:heartbeat:VirtualDomain
      machine: guest04
      parameters:
        config: /etc/libvirt/qemu/guest04.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest04
        remote-addr: 10.0.0.104
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest05
      agent: ocf:heartbeat:VirtualDomain
      machine: guest05
      parameters:
        config: /etc/libvirt/qemu/guest05.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest05
        remote-addr: 10.0.0.105
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest06
      agent: ocf:heartbeat:VirtualDomain
      machine: guest06
      parameters:
        config: /etc/libvirt/qemu/guest06.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest06
        remote-addr: 10.0.0.106
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest07
      agent: ocf:heartbeat:VirtualDomain
      machine: guest07
      parameters:
        config: /etc/libvirt/qemu/guest07.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest07
        remote-addr: 10.0.0.107
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest08
      agent: ocf:heartbeat:VirtualDomain
      machine: guest08
      parameters:
        config: /etc/libvirt/qemu/guest08.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest08
        remote-addr: 10.0.0.108
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest09
      agent: ocf:heartbeat:VirtualDomain
      machine: guest09
      parameters:
        config: /etc/libvirt/qemu/guest09.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest09
        remote-addr: 10.0.0.109
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest10
      agent: ocf:heartbeat:VirtualDomain
      machine: guest10
      parameters:
        config: /etc/libvirt/qemu/guest10.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest10
        remote-addr: 10.0.0.110
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest11
      agent: ocf:heartbeat:VirtualDomain
      machine: guest11
      parameters:
        config: /etc/libvirt/qemu/guest11.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest11
        remote-addr: 10.0.0.111
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest12
      agent: ocf:heartbeat:VirtualDomain
      machine: guest12
      parameters:
        config: /etc/libvirt/qemu/guest12.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest12
        remote-addr: 10.0.0.112
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest13
      agent: ocf:heartbeat:VirtualDomain
      machine: guest13
      parameters:
        config: /etc/libvirt/qemu/guest13.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest13
        remote-addr: 10.0.0.113
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest14
      agent: ocf:heartbeat:VirtualDomain
      machine: guest14
      parameters:
        config: /etc/libvirt/qemu/guest14.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest14
        remote-addr: 10.0.0.114
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest15
      agent: ocf:heartbeat:VirtualDomain
      machine: guest15
      parameters:
        config: /etc/libvirt/qemu/guest15.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest15
        remote-addr: 10.0.0.115
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest16
      agent: ocf:heartbeat:VirtualDomain
      machine: guest16
      parameters:
        config: /etc/libvirt/qemu/guest16.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest16
        remote-addr: 10.0.0.116
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest17
      agent: ocf:heartbeat:VirtualDomain
      machine: guest17
      parameters:
        config: /etc/libvirt/qemu/guest17.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest17
        remote-addr: 10.0.0.117
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest18
      agent: ocf:heartbeat:VirtualDomain
      machine: guest18
      parameters:
        config: /etc/libvirt/qemu/guest18.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest18
        remote-addr: 10.0.0.118
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest19
      agent: ocf:heartbeat:VirtualDomain
      machine: guest19
      parameters:
        config: /etc/libvirt/qemu/guest19.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest19
        remote-addr: 10.0.0.119
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest20
      agent: ocf:heartbeat:VirtualDomain
      machine: guest20
      parameters:
        config: /etc/libvirt/qemu/guest20.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest20
        remote-addr: 10.0.0.120
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest21
      agent: ocf:heartbeat:VirtualDomain
      machine: guest21
      parameters:
        config: /etc/libvirt/qemu/guest21.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest21
        remote-addr: 10.0.0.121
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest22
      agent: ocf:heartbeat:VirtualDomain
      machine: guest22
      parameters:
        config: /etc/libvirt/qemu/guest22.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest22
        remote-addr: 10.0.0.122
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest23
      agent: ocf:heartbeat:VirtualDomain
      machine: guest23
      parameters:
        config: /etc/libvirt/qemu/guest23.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest23
        remote-addr: 10.0.0.123
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest24
      agent: ocf:heartbeat:VirtualDomain
      machine: guest24
      parameters:
        config: /etc/libvirt/qemu/guest24.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest24
        remote-addr: 10.0.0.124
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest25
      agent: ocf:heartbeat:VirtualDomain
      machine: guest25
      parameters:
        config: /etc/libvirt/qemu/guest25.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest25
        remote-addr: 10.0.0.125
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest26
      agent: ocf:heartbeat:VirtualDomain
      machine: guest26
      parameters:
        config: /etc/libvirt/qemu/guest26.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest26
        remote-addr: 10.0.0.126
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest27
      agent: ocf:heartbeat:VirtualDomain
      machine: guest27
      parameters:
        config: /etc/libvirt/qemu/guest27.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest27
        remote-addr: 10.0.0.127
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest28
      agent: ocf:heartbeat:VirtualDomain
      machine: guest28
      parameters:
        config: /etc/libvirt/qemu/guest28.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest28
        remote-addr: 10.0.0.128
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest29
      agent: ocf:heartbeat:VirtualDomain
      machine: guest29
      parameters:
        config: /etc/libvirt/qemu/guest29.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest29
        remote-addr: 10.0.0.129
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest30
      agent: ocf:heartbeat:VirtualDomain
      machine: guest30
      parameters:
        config: /etc/libvirt/qemu/guest30.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest30
        remote-addr: 10.0.0.130
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest31
      agent: ocf:heartbeat:VirtualDomain
      machine: guest31
      parameters:
        config: /etc/libvirt/qemu/guest31.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest31
        remote-addr: 10.0.0.131
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest32
      agent: ocf:heartbeat:VirtualDomain
      machine: guest32
      parameters:
        config: /etc/libvirt/qemu/guest32.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest32
        remote-addr: 10.0.0.132
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest33
      agent: ocf:heartbeat:VirtualDomain
      machine: guest33
      parameters:
        config: /etc/libvirt/qemu/guest33.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest33
        remote-addr: 10.0.0.133
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest34
      agent: ocf:heartbeat:VirtualDomain
      machine: guest34
      parameters:
        config: /etc/libvirt/qemu/guest34.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest34
        remote-addr: 10.0.0.134
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest35
      agent: ocf:heartbeat:VirtualDomain
      machine: guest35
      parameters:
        config: /etc/libvirt/qemu/guest35.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest35
        remote-addr: 10.0.0.135
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest36
      agent: ocf:heartbeat:VirtualDomain
      machine: guest36
      parameters:
        config: /etc/libvirt/qemu/guest36.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest36
        remote-addr: 10.0.0.136
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest37
      agent: ocf:heartbeat:VirtualDomain
      machine: guest37
      parameters:
        config: /etc/libvirt/qemu/guest37.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest37
        remote-addr: 10.0.0.137
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest38
      agent: ocf:heartbeat:VirtualDomain
      machine: guest38
      parameters:
        config: /etc/libvirt/qemu/guest38.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest38
        remote-addr: 10.0.0.138
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest39
      agent: ocf:heartbeat:VirtualDomain
      machine: guest39
      parameters:
        config: /etc/libvirt/qemu/guest39.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest39
        remote-addr: 10.0.0.139
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest40
      agent: ocf:heartbeat:VirtualDomain
      machine: guest40
      parameters:
        config: /etc/libvirt/qemu/guest40.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest40
        remote-addr: 10.0.0.140
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest41
      agent: ocf:heartbeat:VirtualDomain
      machine: guest41
      parameters:
        config: /etc/libvirt/qemu/guest41.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest41
        remote-addr: 10.0.0.141
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest42
      agent: ocf:heartbeat:VirtualDomain
      machine: guest42
      parameters:
        config: /etc/libvirt/qemu/guest42.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest42
        remote-addr: 10.0.0.142
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest43
      agent: ocf:heartbeat:VirtualDomain
      machine: guest43
      parameters:
        config: /etc/libvirt/qemu/guest43.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest43
        remote-addr: 10.0.0.143
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest44
      agent: ocf:heartbeat:VirtualDomain
      machine: guest44
      parameters:
        config: /etc/libvirt/qemu/guest44.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest44
        remote-addr: 10.0.0.144
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest45
      agent: ocf:heartbeat:VirtualDomain
      machine: guest45
      parameters:
        config: /etc/libvirt/qemu/guest45.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest45
        remote-addr: 10.0.0.145
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest46
      agent: ocf:heartbeat:VirtualDomain
      machine: guest46
      parameters:
        config: /etc/libvirt/qemu/guest46.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest46
        remote-addr: 10.0.0.146
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest47
      agent: ocf:heartbeat:VirtualDomain
      machine: guest47
      parameters:
        config: /etc/libvirt/qemu/guest47.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest47
        remote-addr: 10.0.0.147
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest48
      agent: ocf:heartbeat:VirtualDomain
      machine: guest48
      parameters:
        config: /etc/libvirt/qemu/guest48.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest48
        remote-addr: 10.0.0.148
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest49
      agent: ocf:heartbeat:VirtualDomain
      machine: guest49
      parameters:
        config: /etc/libvirt/qemu/guest49.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest49
        remote-addr: 10.0.0.149
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest50
      agent: ocf:heartbeat:VirtualDomain
      machine: guest50
      parameters:
        config: /etc/libvirt/qemu/guest50.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest50
        remote-addr: 10.0.0.150
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest51
      agent: ocf:heartbeat:VirtualDomain
      machine: guest51
      parameters:
        config: /etc/libvirt/qemu/guest51.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest51
        remote-addr: 10.0.0.151
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest52
      agent: ocf:heartbeat:VirtualDomain
      machine: guest52
      parameters:
        config: /etc/libvirt/qemu/guest52.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest52
        remote-addr: 10.0.0.152
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest53
      agent: ocf:heartbeat:VirtualDomain
      machine: guest53
      parameters:
        config: /etc/libvirt/qemu/guest53.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest53
        remote-addr: 10.0.0.153
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest54
      agent: ocf:heartbeat:VirtualDomain
      machine: guest54
      parameters:
        config: /etc/libvirt/qemu/guest54.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest54
        remote-addr: 10.0.0.154
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest55
      agent: ocf:heartbeat:VirtualDomain
      machine: guest55
      parameters:
        config: /etc/libvirt/qemu/guest55.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest55
        remote-addr: 10.0.0.155
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest56
      agent: ocf:heartbeat:VirtualDomain
      machine: guest56
      parameters:
        config: /etc/libvirt/qemu/guest56.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest56
        remote-addr: 10.0.0.156
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest57
      agent: ocf:heartbeat:VirtualDomain
      machine: guest57
      parameters:
        config: /etc/libvirt/qemu/guest57.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest57
        remote-addr: 10.0.0.157
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest58
      agent: ocf:heartbeat:VirtualDomain
      machine: guest58
      parameters:
        config: /etc/libvirt/qemu/guest58.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest58
        remote-addr: 10.0.0.158
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest59
      agent: ocf:heartbeat:VirtualDomain
      machine: guest59
      parameters:
        config: /etc/libvirt/qemu/guest59.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest59
        remote-addr: 10.0.0.159
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest60
      agent: ocf:heartbeat:VirtualDomain
      machine: guest60
      parameters:
        config: /etc/libvirt/qemu/guest60.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest60
        remote-addr: 10.0.0.160
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest61
      agent: ocf:heartbeat:VirtualDomain
      machine: guest61
      parameters:
        config: /etc/libvirt/qemu/guest61.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest61
        remote-addr: 10.0.0.161
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest62
      agent: ocf:heartbeat:VirtualDomain
      machine: guest62
      parameters:
        config: /etc/libvirt/qemu/guest62.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest62
        remote-addr: 10.0.0.162
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest63
      agent: ocf:heartbeat:VirtualDomain
      machine: guest63
      parameters:
        config: /etc/libvirt/qemu/guest63.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest63
        remote-addr: 10.0.0.163
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: vm-guest64
      agent: ocf:heartbeat:VirtualDomain
      machine: guest64
      parameters:
        config: /etc/libvirt/qemu/guest64.xml
        hypervisor: qemu:///system
        migration_transport: ssh
      meta:
        allow-migrate: "true"
        remote-node: guest64
        remote-addr: 10.0.0.164
        remote-connect-timeout: 60s
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
    - primitive: web01
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web02
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web03
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web04
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web05
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web06
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web07
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web08
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web09
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web10
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web11
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web12
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web13
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web14
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web15
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web16
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web17
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web18
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web19
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web20
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web21
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web22
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web23
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web24
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web25
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web26
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web27
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web28
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web29
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web30
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web31
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web32
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: db33
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db34
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db35
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db36
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db37
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db38
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db39
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db40
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db41
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db42
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db43
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db44
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db45
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db46
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db47
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db48
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db49
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db50
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db51
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db52
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db53
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db54
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db55
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db56
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db57
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db58
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db59
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db60
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db61
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db62
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db63
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: db64
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
  constraints:
    - location: vms-on-cluster-nodes
      pattern: ^vm-
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: webs-in-guests
      pattern: ^web
      rules: [{score: INFINITY, expressions: [{attribute: "#kind", operation: eq, value: container}]}]
      discovery: exclusive
    - {location: db33-on-guest33, resource: db33, node: guest33, score: INFINITY, discovery: exclusive}
    - {location: db34-on-guest34, resource: db34, node: guest34, score: INFINITY, discovery: exclusive}
    - {location: db35-on-guest35, resource: db35, node: guest35, score: INFINITY, discovery: exclusive}
    - {location: db36-on-guest36, resource: db36, node: guest36, score: INFINITY, discovery: exclusive}
    - {location: db37-on-guest37, resource: db37, node: guest37, score: INFINITY, discovery: exclusive}
    - {location: db38-on-guest38, resource: db38, node: guest38, score: INFINITY, discovery: exclusive}
    - {location: db39-on-guest39, resource: db39, node: guest39, score: INFINITY, discovery: exclusive}
    - {location: db40-on-guest40, resource: db40, node: guest40, score: INFINITY, discovery: exclusive}
    - {location: db41-on-guest41, resource: db41, node: guest41, score: INFINITY, discovery: exclusive}
    - {location: db42-on-guest42, resource: db42, node: guest42, score: INFINITY, discovery: exclusive}
    - {location: db43-on-guest43, resource: db43, node: guest43, score: INFINITY, discovery: exclusive}
    - {location: db44-on-guest44, resource: db44, node: guest44, score: INFINITY, discovery: exclusive}
    - {location: db45-on-guest45, resource: db45, node: guest45, score: INFINITY, discovery: exclusive}
    - {location: db46-on-guest46, resource: db46, node: guest46, score: INFINITY, discovery: exclusive}
    - {location: db47-on-guest47, resource: db47, node: guest47, score: INFINITY, discovery: exclusive}
    - {location: db48-on-guest48, resource: db48, node: guest48, score: INFINITY, discovery: exclusive}
    - {location: db49-on-guest49, resource: db49, node: guest49, score: INFINITY, discovery: exclusive}
    - {location: db50-on-guest50, resource: db50, node: guest50, score: INFINITY, discovery: exclusive}
    - {location: db51-on-guest51, resource: db51, node: guest51, score: INFINITY, discovery: exclusive}
    - {location: db52-on-guest52, resource: db52, node: guest52, score: INFINITY, discovery: exclusive}
    - {location: db53-on-guest53, resource: db53, node: guest53, score: INFINITY, discovery: exclusive}
    - {location: db54-on-guest54, resource: db54, node: guest54, score: INFINITY, discovery: exclusive}
    - {location: db55-on-guest55, resource: db55, node: guest55, score: INFINITY, discovery: exclusive}
    - {location: db56-on-guest56, resource: db56, node: guest56, score: INFINITY, discovery: exclusive}
    - {location: db57-on-guest57, resource: db57, node: guest57, score: INFINITY, discovery: exclusive}
    - {location: db58-on-guest58, resource: db58, node: guest58, score: INFINITY, discovery: exclusive}
    - {location: db59-on-guest59, resource: db59, node: guest59, score: INFINITY, discovery: exclusive}
    - {location: db60-on-guest60, resource: db60, node: guest60, score: INFINITY, discovery: exclusive}
    - {location: db61-on-guest61, resource: db61, node: guest61, score: INFINITY, discovery: exclusive}
    - {location: db62-on-guest62, resource: db62, node: guest62, score: INFINITY, discovery: exclusive}
    - {location: db63-on-guest63, resource: db63, node: guest63, score: INFINITY, discovery: exclusive}
    - {location: db64-on-guest64, resource: db64, node: guest64, score: INFINITY, discovery: exclusive}
  fencingLevels:
    - {level: fl-node01-1, node: node01, index: 1, devices: [fence-node01]}
    - {level: fl-node01-2, node: node01, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-node01-3, node: node01, index: 3, devices: [watchdog]}
    - {level: fl-node02-1, node: node02, index: 1, devices: [fence-node02]}
    - {level: fl-node02-2, node: node02, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-node02-3, node: node02, index: 3, devices: [watchdog]}
    - {level: fl-node03-1, node: node03, index: 1, devices: [fence-node03]}
    - {level: fl-node03-2, node: node03, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-node03-3, node: node03, index: 3, devices: [watchdog]}
    - {level: fl-node04-1, node: node04, index: 1, devices: [fence-node04]}
    - {level: fl-node04-2, node: node04, index: 2, devices: [fence-pdu-a1, fence-pdu-a2]}
    - {level: fl-node04-3, node: node04, index: 3, devices: [watchdog]}
    - {level: fl-node05-1, node: node05, index: 1, devices: [fence-node05]}
    - {level: fl-node05-2, node: node05, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-node05-3, node: node05, index: 3, devices: [watchdog]}
    - {level: fl-node06-1, node: node06, index: 1, devices: [fence-node06]}
    - {level: fl-node06-2, node: node06, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-node06-3, node: node06, index: 3, devices: [watchdog]}
    - {level: fl-node07-1, node: node07, index: 1, devices: [fence-node07]}
    - {level: fl-node07-2, node: node07, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-node07-3, node: node07, index: 3, devices: [watchdog]}
    - {level: fl-node08-1, node: node08, index: 1, devices: [fence-node08]}
    - {level: fl-node08-2, node: node08, index: 2, devices: [fence-pdu-b1, fence-pdu-b2]}
    - {level: fl-node08-3, node: node08, index: 3, devices: [watchdog]}
    - {level: fl-node09-1, node: node09, index: 1, devices: [fence-node09]}
    - {level: fl-node09-2, node: node09, index: 2, devices: [fence-pdu-c1, fence-pdu-c2]}
    - {level: fl-node09-3, node: node09, index: 3, devices: [watchdog]}
    - {level: fl-node10-1, node: node10, index: 1, devices: [fence-node10]}
    - {level: fl-node10-2, node: node10, index: 2, devices: [fence-pdu-c1, fence-pdu-c2]}
    - {level: fl-node10-3, node: node10, index: 3, devices: [watchdog]}
    - {level: fl-node11-1, node: node11, index: 1, devices: [fence-node11]}
    - {level: fl-node11-2, node: node11, index: 2, devices: [fence-pdu-c1, fence-pdu-c2]}
    - {level: fl-node11-3, node: node11, index: 3, devices: [watchdog]}
    - {level: fl-node12-1, node: node12, index: 1, devices: [fence-node12]}
    - {level: fl-node12-2, node: node12, index: 2, devices: [fence-pdu-c1, fence-pdu-c2]}
    - {level: fl-node12-3, node: node12, index: 3, devices: [watchdog]}
    - {level: fl-node13-1, node: node13, index: 1, devices: [fence-node13]}
    - {level: fl-node13-2, node: node13, index: 2, devices: [fence-pdu-d1, fence-pdu-d2]}
    - {level: fl-node13-3, node: node13, index: 3, devices: [watchdog]}
    - {level: fl-node14-1, node: node14, index: 1, devices: [fence-node14]}
    - {level: fl-node14-2, node: node14, index: 2, devices: [fence-pdu-d1, fence-pdu-d2]}
    - {level: fl-node14-3, node: node14, index: 3, devices: [watchdog]}
    - {level: fl-node15-1, node: node15, index: 1, devices: [fence-node15]}
    - {level: fl-node15-2, node: node15, index: 2, devices: [fence-pdu-d1, fence-pdu-d2]}
    - {level: fl-node15-3, node: node15, index: 3, devices: [watchdog]}
    - {level: fl-node16-1, node: node16, index: 1, devices: [fence-node16]}
    - {level: fl-node16-2, node: node16, index: 2, devices: [fence-pdu-d1, fence-pdu-d2]}
    - {level: fl-node16-3, node: node16, index: 3, devices: [watchdog]}
scenarios:
  - scenario: A host fails
    description: The host's guest nodes and their services restart on other hosts.
    steps: [[host:node01]]
    expect: {quorate: true, runs: {vm-guest01: any, db64: any}, fenced: [node01]}
  - scenario: A rack loses its power
    description: "Hosts, BMCs and PDUs lose power together. Only watchdog fencing still works, one node at a time."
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
