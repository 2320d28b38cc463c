quorate: 3

topology:
  sites:
    - {name: east}
    - {name: west}
    - {name: zone-1}
  siteLinks:
    - {name: fibre, from: east, to: west}
  racks:
    - {name: rack1, site: east}
  feeds:
    - {name: feed-a, letter: A}
    - {name: feed-b, letter: B}
  pdus:
    - {name: pdu-a, rack: rack1, feed: feed-a, address: 198.51.100.21}
    - {name: pdu-b, rack: rack1, feed: feed-b, address: 198.51.100.22}
  networks:
    - {name: ring0, purpose: cluster}
    - {name: ring1, purpose: cluster}
    - {name: management, purpose: management}
  switches:
    - {name: sw-0, networks: [ring0]}
    - {name: sw-1, networks: [ring1]}
    - {name: sw-bmc, networks: [management]}
  hosts:
    - name: ash
      place: rack1
      cores: 16
      memory: 65536
      watchdog: /dev/watchdog
      controller: {address: 198.51.100.11, port: {network: management, through: sw-bmc}}
      supplies: [{source: pdu-a, outlet: 3}, {source: pdu-b, outlet: 4}]
      ports:
        - {network: ring0, through: sw-0, address: 192.0.2.11}
        - {network: ring1, through: sw-1, address: 203.0.113.11}
    - name: elm
      place: west
    - name: oak
  virtualMachines:
    - {name: guest, cores: 2, memory: 8192}
    - {name: managed}
    - {name: opaque}
    - {name: fixed, host: ash}
    - {name: rented, zone: zone-1}

cluster:
  name: cluster
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
  quorumDevices:
    - {name: yew, net: {algorithm: ffsplit, host: 192.0.2.14}, options: {votes: 1}}
  nodes:
    - {node: ash, nodeId: 1, machine: ash, addresses: [192.0.2.11, 203.0.113.11]}
    - {node: elm, nodeId: 2, machine: elm, addresses: [192.0.2.12, 203.0.113.12]}
  resources:
    - primitive: oak
      agent: ocf:pacemaker:remote
      machine: oak
      parameters: {reconnect_interval: 300s, server: 192.0.2.13}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: fence-ash
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.11
        lanplus: 1
        pcmk_host_list: ash
        password: {secret: bmc-password}
        username: fencer
      operations: [{name: monitor, interval: 60s}]
    - primitive: vm-guest
      agent: ocf:heartbeat:VirtualDomain
      machine: guest
      parameters: {config: /etc/libvirt/qemu/guest.xml, hypervisor: qemu:///system}
      meta: {remote-node: guest, remote-addr: 192.0.2.21}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: vm-managed
      agent: ocf:heartbeat:VirtualDomain
      machine: managed
      parameters: {config: /etc/libvirt/qemu/managed.xml, hypervisor: qemu:///system}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: vm-opaque
      agent: ocf:heartbeat:VirtualDomain
      machine: opaque
      parameters: {config: /etc/libvirt/qemu/opaque.xml, hypervisor: qemu:///system}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
  constraints:
    - location: location-vm-guest
      resource: vm-guest
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: location-vm-managed
      resource: vm-managed
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: location-vm-opaque
      resource: vm-opaque
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
