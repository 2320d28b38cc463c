# The qnetd host is in the first building, and has no rack or port. All switches of that building are in rack-1.
quorate: 4

design:
  pacemaker: 3.0.0
  pcs: "0.12"
goals:
  - {services: [lis-db], survive: [rack, site]}

topology:
  sites:
    - {name: Nordbau, id: site1}
    - {name: Suedbau, id: site2}
    - {name: qnetd-site}
  siteLinks:
    - {name: link-1, from: site1, to: site2}
    - {name: link-2, from: site1, to: site2}
    - {name: Nordbau-qnetd-site, from: site1, to: qnetd-site}
    - {name: Suedbau-qnetd-site, from: site2, to: qnetd-site}
  racks:
    - {name: rack-1, site: site1}
    - {name: rack-2, site: site2}
  feeds:
    - {name: feed-a, site: site1, letter: A}
    - {name: feed-b, site: site1, letter: B}
    - {name: feed-a-2, site: site2, letter: A}
    - {name: feed-b-2, site: site2, letter: B}
  pdus:
    - {name: pdu-1, rack: rack-1, feed: feed-a, port: {network: management, through: sw-m1}}
    - {name: pdu-2, rack: rack-1, feed: feed-b, port: {network: management, through: sw-m1}}
    - {name: pdu-3, rack: rack-2, feed: feed-a-2, port: {network: management, through: sw-m2}}
    - {name: pdu-4, rack: rack-2, feed: feed-b-2, port: {network: management, through: sw-m2}}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24, bonded: true}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: storage, purpose: storage, subnet: 10.0.3.0/24, bonded: true}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - name: sw-1
      place: rack-1
      networks: [ring0, ring1, storage]
      supplies: [{source: pdu-1}, {source: pdu-2}]
    - {name: sw-2, place: rack-1, networks: [ring0, storage], supplies: [{source: pdu-1}, {source: pdu-2}]}
    - name: sw-3
      place: rack-2
      networks: [ring0, ring1, storage]
      supplies: [{source: pdu-3}, {source: pdu-4}]
    - {name: sw-4, place: rack-2, networks: [ring0, storage], supplies: [{source: pdu-3}, {source: pdu-4}]}
    - {name: sw-m1, place: rack-1, networks: [management], supplies: [{source: pdu-1}, {source: pdu-2}]}
    - {name: sw-m2, place: rack-2, networks: [management], supplies: [{source: pdu-3}, {source: pdu-4}]}
  storage:
    - name: vault-n
      id: san-1
      place: rack-1
      protocol: iSCSI
      luns: [{name: vm-disks, mirrors: [san-2]}]
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: storage, through: sw-2, address: 10.0.3.15}, {network: storage, through: sw-1}]
    - name: vault-s
      id: san-2
      place: rack-2
      protocol: iSCSI
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports: [{network: storage, through: sw-4, address: 10.0.3.16}, {network: storage, through: sw-3}]
  hosts:
    - name: kelp1
      id: node1
      place: rack-1
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.11, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.11}
        - {network: ring0, through: sw-2}
        - {network: ring1, through: sw-1, address: 10.0.1.11}
        - {network: storage, through: sw-2, address: 10.0.3.11}
        - {network: storage, through: sw-1}
    - name: kelp3
      id: node2
      place: rack-2
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.12, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports:
        - {network: ring0, through: sw-3, address: 10.0.0.12}
        - {network: ring0, through: sw-4}
        - {network: ring1, through: sw-3, address: 10.0.1.12}
        - {network: storage, through: sw-4, address: 10.0.3.12}
        - {network: storage, through: sw-3}
    - name: kelp2
      id: node3
      place: rack-1
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.13, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.13}
        - {network: ring0, through: sw-2}
        - {network: ring1, through: sw-1, address: 10.0.1.13}
        - {network: storage, through: sw-2, address: 10.0.3.13}
        - {network: storage, through: sw-1}
    - name: kelp4
      id: node4
      place: rack-2
      cores: 16
      memory: 65536
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.14, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports:
        - {network: ring0, through: sw-3, address: 10.0.0.14}
        - {network: ring0, through: sw-4}
        - {network: ring1, through: sw-3, address: 10.0.1.14}
        - {network: storage, through: sw-4, address: 10.0.3.14}
        - {network: storage, through: sw-3}
  virtualMachines:
    - {name: labsys, id: guest1, cores: 8, memory: 32768, storage: [san-1]}

cluster:
  name: klinik
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
  quorumDevices:
    - name: umpire
      id: qdevice.qnetd1
      place: site1
      net: {algorithm: ffsplit, host: umpire}
      options: {votes: 1}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_TIMEOUT: 35}}
  nodes:
    - node: kelp1
      id: node.node1
      nodeId: 1
      machine: node1
      addresses: [10.0.0.11, 10.0.1.11]
      platform: Debian 13
    - node: kelp3
      id: node.node2
      nodeId: 2
      machine: node2
      addresses: [10.0.0.12, 10.0.1.12]
      platform: Debian 13
    - node: kelp2
      id: node.node3
      nodeId: 3
      machine: node3
      addresses: [10.0.0.13, 10.0.1.13]
      platform: Debian 13
    - node: kelp4
      id: node.node4
      nodeId: 4
      machine: node4
      addresses: [10.0.0.14, 10.0.1.14]
      platform: Debian 13
  properties: {stonith-watchdog-timeout: 70s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: vm-labsys
      id: resource.vm-guest1
      agent: ocf:heartbeat:VirtualDomain
      machine: guest1
      parameters: {config: /etc/libvirt/qemu/guest1.xml, hypervisor: qemu:///system}
      meta: {remote-node: labsys, remote-addr: 10.0.0.101}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: lis-db
      id: resource.db1
      agent: ocf:heartbeat:pgsql
      parameters:
        pgctl: /usr/lib/postgresql/17/bin/pg_ctl
        psql: /usr/lib/postgresql/17/bin/psql
        pgdata: /var/lib/postgresql/17/main
        config: /etc/postgresql/17/main/postgresql.conf
        socketdir: /var/run/postgresql
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: fence-kelp1
      id: resource.fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: kelp1
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-kelp3
      id: resource.fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: kelp3
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-kelp2
      id: resource.fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: kelp2
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-kelp4
      id: resource.fence-node4
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.14
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: kelp4
      operations: [{name: monitor, interval: 60s}]
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "kelp1,kelp3,kelp2,kelp4"}
      operations: [{name: monitor, interval: 60s}]
  constraints:
    - location: location-vm-labsys
      id: constraint.location-vm-guest1
      resource: vm-labsys
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: location-vm-labsys-kelp1-100
      id: constraint.location-vm-guest1-node1-100
      resource: vm-labsys
      node: kelp1
      score: 100
    - location: location-lis-db-labsys-INFINITY
      id: constraint.location-db1-guest1-INFINITY
      resource: lis-db
      node: labsys
      score: INFINITY
      discovery: exclusive
  fencingLevels:
    - {level: fl-kelp1-1, node: kelp1, index: 1, devices: [fence-kelp1]}
    - {level: fl-kelp1-2, node: kelp1, index: 2, devices: [watchdog]}
    - {level: fl-kelp3-1, node: kelp3, index: 1, devices: [fence-kelp3]}
    - {level: fl-kelp3-2, node: kelp3, index: 2, devices: [watchdog]}
    - {level: fl-kelp2-1, node: kelp2, index: 1, devices: [fence-kelp2]}
    - {level: fl-kelp2-2, node: kelp2, index: 2, devices: [watchdog]}
    - {level: fl-kelp4-1, node: kelp4, index: 1, devices: [fence-kelp4]}
    - {level: fl-kelp4-2, node: kelp4, index: 2, devices: [watchdog]}
