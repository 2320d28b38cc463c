quorate: 4

design:
  pacemaker: 3.0.0
  pcs: "0.12"
goals:
  - {survive: [host, site]}

topology:
  sites:
    - {name: klinik, id: site1}
    - {name: labor, id: site2}
  siteLinks:
    - {name: link-1, from: site1, to: site2}
    - {name: link-2, from: site1, to: site2}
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
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - {name: sw-1, place: rack-1, networks: [ring0, ring1], supplies: [{source: pdu-1}, {source: pdu-2}]}
    - {name: sw-2, place: rack-1, networks: [ring0], supplies: [{source: pdu-1}, {source: pdu-2}]}
    - {name: sw-3, place: rack-2, networks: [ring0, ring1], supplies: [{source: pdu-3}, {source: pdu-4}]}
    - {name: sw-4, place: rack-2, networks: [ring0], supplies: [{source: pdu-3}, {source: pdu-4}]}
    - {name: sw-m1, place: rack-1, networks: [management], supplies: [{source: pdu-1}, {source: pdu-2}]}
    - {name: sw-m2, place: rack-2, networks: [management], supplies: [{source: pdu-3}, {source: pdu-4}]}
  storage:
    - {name: san-1, place: site1, protocol: iSCSI}
  hosts:
    - name: node1
      place: rack-1
      hypervisor: KVM
      controller: {address: 10.0.9.11, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.11}
        - {network: ring0, through: sw-2}
        - {network: ring1, through: sw-1, address: 10.0.1.11}
    - name: node2
      place: rack-2
      hypervisor: KVM
      controller: {address: 10.0.9.12, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports:
        - {network: ring0, through: sw-3, address: 10.0.0.12}
        - {network: ring0, through: sw-4}
        - {network: ring1, through: sw-3, address: 10.0.1.12}
    - name: node3
      place: rack-1
      hypervisor: KVM
      controller: {address: 10.0.9.13, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.13}
        - {network: ring0, through: sw-2}
        - {network: ring1, through: sw-1, address: 10.0.1.13}
    - name: node4
      place: rack-2
      hypervisor: KVM
      controller: {address: 10.0.9.14, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports:
        - {network: ring0, through: sw-3, address: 10.0.0.14}
        - {network: ring0, through: sw-4}
        - {network: ring1, through: sw-3, address: 10.0.1.14}
    - name: remote1
      place: rack-1
      controller: {address: 10.0.9.15, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: ring0, through: sw-1, address: 10.0.0.61}, {network: ring0, through: sw-2}]
    - name: remote2
      place: rack-2
      controller: {address: 10.0.9.16, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports: [{network: ring0, through: sw-3, address: 10.0.0.62}, {network: ring0, through: sw-4}]
    - name: remote3
      place: rack-1
      controller: {address: 10.0.9.17, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: ring0, through: sw-1, address: 10.0.0.63}, {network: ring0, through: sw-2}]
    - name: remote4
      place: rack-2
      controller: {address: 10.0.9.18, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports: [{network: ring0, through: sw-3, address: 10.0.0.64}, {network: ring0, through: sw-4}]
    - name: remote5
      place: rack-1
      controller: {address: 10.0.9.19, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: ring0, through: sw-1, address: 10.0.0.65}, {network: ring0, through: sw-2}]
    - name: remote6
      place: rack-2
      controller: {address: 10.0.9.20, port: {network: management, through: sw-m2}}
      supplies: [{source: pdu-3}, {source: pdu-4}]
      ports: [{network: ring0, through: sw-3, address: 10.0.0.66}, {network: ring0, through: sw-4}]
  virtualMachines:
    - {name: pacs, id: guest1, storage: [san-1]}

cluster:
  name: spital
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11], platform: Debian 13}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12], platform: Debian 13}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13], platform: Debian 13}
    - {node: node4, nodeId: 4, machine: node4, addresses: [10.0.0.14, 10.0.1.14], platform: Debian 13}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: remote1
      agent: ocf:pacemaker:remote
      machine: remote1
      parameters: {reconnect_interval: 300s, server: 10.0.0.61}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: remote2
      agent: ocf:pacemaker:remote
      machine: remote2
      parameters: {reconnect_interval: 300s, server: 10.0.0.62}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: remote3
      agent: ocf:pacemaker:remote
      machine: remote3
      parameters: {reconnect_interval: 300s, server: 10.0.0.63}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: remote4
      agent: ocf:pacemaker:remote
      machine: remote4
      parameters: {reconnect_interval: 300s, server: 10.0.0.64}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: remote5
      agent: ocf:pacemaker:remote
      machine: remote5
      parameters: {reconnect_interval: 300s, server: 10.0.0.65}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: remote6
      agent: ocf:pacemaker:remote
      machine: remote6
      parameters: {reconnect_interval: 300s, server: 10.0.0.66}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: vm-pacs
      id: resource.vm-guest1
      agent: ocf:heartbeat:VirtualDomain
      machine: guest1
      parameters: {config: /etc/libvirt/qemu/pacs.xml, hypervisor: qemu:///system}
      meta: {remote-node: pacs, remote-addr: 10.0.0.101}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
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
    - primitive: fence-remote1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.15
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote1
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.16
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote2
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.17
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote3
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote4
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.18
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote4
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote5
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.19
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote5
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote6
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.20
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: remote6
      operations: [{name: monitor, interval: 60s}]
    - primitive: orthanc
      agent: systemd:orthanc
      operations:
        - {name: start, timeout: 100s}
        - {name: stop, timeout: 100s}
        - {name: monitor, interval: 60s, timeout: 100s}
  constraints:
    - location: location-vm-pacs
      id: constraint.location-vm-guest1
      resource: vm-pacs
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: location-vm-pacs-node1-100
      id: constraint.location-vm-guest1-node1-100
      resource: vm-pacs
      node: node1
      score: 100
    - location: location-orthanc-pacs-INFINITY
      resource: orthanc
      node: pacs
      score: INFINITY
      discovery: exclusive

diagram:
  node1: {at: [46, 105]}
  node3: {at: [46, 267]}
  rack-1: {at: [12, 40], size: [749, 725]}
  remote1: {at: [46, 385]}
  remote3: {at: [46, 477]}
  remote5: {at: [46, 569]}
  san-1: {at: [787, 40]}
  site1: {at: [0, 48], size: [1039, 777]}
  site2: {at: [1225, 48]}
