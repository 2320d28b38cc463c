quorate: 4

design:
  pacemaker: 2.1.5
  pcs: "0.11"
goals:
  - {services: [patientdb], survive: [site], within: 300}

topology:
  sites:
    - {name: site1}
    - {name: site2}
  siteLinks:
    - {name: fibre, id: site1-site2, from: site1, to: site2, networks: [ring0, ring1]}
    - {name: radio, id: site1-site2-2, from: site1, to: site2, networks: [management]}
  racks:
    - {name: rack-1, site: site1}
    - {name: rack-2, site: site2}
  feeds:
    - {name: feed-a, site: site1, letter: A}
    - {name: feed-b, site: site1, letter: B}
    - {name: feed-a-2, site: site2, letter: A}
    - {name: feed-b-2, site: site2, letter: B}
  pdus:
    - {name: pdu-1, rack: rack-1, feed: feed-a}
    - {name: pdu-2, rack: rack-1, feed: feed-b}
    - {name: pdu-3, rack: rack-2, feed: feed-a-2}
    - {name: pdu-4, rack: rack-2, feed: feed-b-2}
  networks:
    - {name: ring0, purpose: cluster}
    - {name: ring1, purpose: cluster}
    - {name: management, purpose: management}
  switches:
    - {name: sw-1, place: site1, networks: [ring0, ring1]}
    - {name: sw-2, place: site2, networks: [ring1, ring0], uplinks: [sw-1]}
    - {name: sw-3, place: site1, networks: [management]}
    - {name: sw-4, place: site2, networks: [management], uplinks: [sw-3]}
  storage:
    - {name: san-1, place: site1, protocol: iSCSI, luns: [{name: vmdisks, mirrors: [san-2]}]}
    - {name: san-2, place: site2, protocol: iSCSI}
  hosts:
    - name: node1
      place: rack-1
      hypervisor: KVM
      controller: {address: 10.0.9.11, port: {network: management}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: ring0}, {network: ring1}, {network: management}]
    - name: node2
      place: rack-2
      hypervisor: KVM
      controller: {address: 10.0.9.12, port: {network: management}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports: [{network: ring0}, {network: ring1}, {network: management}]
    - name: node3
      place: rack-1
      hypervisor: KVM
      controller: {address: 10.0.9.13, port: {network: management}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: ring0}, {network: ring1}, {network: management}]
    - name: node4
      place: rack-2
      hypervisor: KVM
      controller: {address: 10.0.9.14, port: {network: management}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports: [{network: ring0}, {network: ring1}, {network: management}]
  virtualMachines:
    - {name: guest1, storage: [san-1]}
    - {name: guest2, storage: [san-1]}
    - {name: vm1, host: node3}

cluster:
  name: hospital
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
  quorumDevices:
    - {name: qnetd1, place: vm1, net: {algorithm: ffsplit, host: qnetd1}, options: {votes: 1}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11], platform: Debian 12}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12], platform: Debian 12}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13], platform: Debian 12}
    - {node: node4, nodeId: 4, machine: node4, addresses: [10.0.0.14, 10.0.1.14], platform: Debian 12}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: vm-guest1
      agent: ocf:heartbeat:VirtualDomain
      machine: guest1
      parameters: {config: /etc/libvirt/qemu/guest1.xml, hypervisor: qemu:///system}
      meta: {remote-node: guest1, remote-addr: 10.0.0.101}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: vm-guest2
      agent: ocf:heartbeat:VirtualDomain
      machine: guest2
      parameters: {config: /etc/libvirt/qemu/guest2.xml, hypervisor: qemu:///system}
      meta: {remote-node: guest2, remote-addr: 10.0.0.102}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: patientdb
      id: resource.db1
      agent: ocf:heartbeat:pgsql
      parameters: {pgctl: /usr/lib/postgresql/15/bin/pg_ctl, pgdata: /var/lib/postgresql/15/main}
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
      times: {start: 60}
    - primitive: intranet
      id: resource.db2
      agent: ocf:heartbeat:apache
      operations:
        - {name: start, timeout: 40s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 10s, timeout: 20s}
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
    - primitive: fence-node4
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.14
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node4
      operations: [{name: monitor, interval: 60s}]
  constraints:
    - location: location-vm-guest1
      resource: vm-guest1
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - {location: location-vm-guest1-node1-100, resource: vm-guest1, node: node1, score: 100}
    - location: location-vm-guest2
      resource: vm-guest2
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - {location: location-vm-guest2-node2-100, resource: vm-guest2, node: node2, score: 100}
    - location: location-patientdb-guest1-INFINITY
      id: constraint.location-db1-guest1-INFINITY
      resource: patientdb
      node: guest1
      score: INFINITY
      discovery: exclusive
    - location: location-intranet-guest2-INFINITY
      id: constraint.location-db2-guest2-INFINITY
      resource: intranet
      node: guest2
      score: INFINITY
      discovery: exclusive
