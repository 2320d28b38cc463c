quorate: 6
goals:
  - {survive: [network], within: 600}
topology:
  racks: [{name: rack-1}]
  feeds: [{name: feed-a, letter: A}, {name: feed-b, letter: B}]
  pdus:
    - {name: pdu-1, rack: rack-1, feed: feed-a, address: 10.0.9.1, port: {network: bmc, through: sw-1}}
    - {name: pdu-2, rack: rack-1, feed: feed-b, address: 10.0.9.2, port: {network: bmc, through: sw-1}}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: clients, purpose: service, subnet: 10.0.2.0/24}
    - {name: iscsi, purpose: storage, subnet: 10.0.3.0/24}
    - {name: bmc, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - {name: sw-1, place: rack-1, networks: [ring0, clients, iscsi, bmc], supplies: [{source: pdu-1}]}
  storage:
    - name: san
      place: rack-1
      protocol: iSCSI
      supplies: [{source: pdu-1}, {source: pdu-2}]
      ports: [{network: iscsi, through: sw-1, address: 10.0.3.5}]
      luns: [{name: data, device: /dev/mapper/data, users: [edge1, edge2]}, {name: guest, device: /dev/mapper/guest}]
  hosts:
    - name: hv1..hv3
      place: rack-1
      hypervisor: KVM
      supplies: [{source: pdu-1}, {source: pdu-2}]
      controller: {address: "10.0.9.{n+10}", port: {network: bmc, through: sw-1}}
      ports:
        - {network: ring0, through: sw-1, address: "10.0.0.{n+10}"}
        - {network: clients, through: sw-1, address: "10.0.2.{n+10}"}
        - {network: iscsi, through: sw-1, address: "10.0.3.{n+10}"}
    - name: edge1..edge2
      place: rack-1
      supplies: [{source: pdu-1}, {source: pdu-2}]
      controller: {address: "10.0.9.{n+20}", port: {network: bmc, through: sw-1}}
      ports:
        - {network: clients, through: sw-1, address: "10.0.2.{n+20}"}
        - {network: iscsi, through: sw-1, address: "10.0.3.{n+20}"}
  virtualMachines:
    - {name: guest, storage: [san], disks: [/dev/mapper/guest]}
cluster:
  name: shop
  corosync:
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
    links: [{number: 0, network: ring0}]
  resourceDefaults: {resource-stickiness: 100}
  nodes:
    - {node: hv1..hv3, addresses: ["10.0.0.{n+10}"]}
  resources:
    - primitive: edge1..edge2
      agent: ocf:pacemaker:remote
      parameters: {server: "10.0.2.{n+20}", reconnect_interval: 300s}
    - primitive: app-fs
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/mapper/data, directory: /srv/app, fstype: xfs}
    - {primitive: app-server, agent: "systemd:app"}
    - {group: app, members: [app-fs, app-server]}
    - primitive: vm-guest
      agent: ocf:heartbeat:VirtualDomain
      machine: guest
      parameters: {config: /etc/libvirt/qemu/guest.xml}
      meta: {remote-node: guest, remote-addr: 10.0.2.101}
    - {primitive: job, agent: "systemd:job"}
  constraints:
    - location: vm-on-hosts
      resource: vm-guest
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - {location: app-on-edge1..app-on-edge2, resource: app, node: "edge{n}", score: 0, discovery: exclusive}
    - {location: job-in-guest, resource: job, node: guest, score: INFINITY, discovery: exclusive}
  fencing: {by: [controller], secret: bmc}
