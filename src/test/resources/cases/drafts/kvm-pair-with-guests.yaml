quorate: 6
goals:
  - {survive: [crash, host], within: 300}
topology:
  racks: [{name: rack1}]
  feeds: [{name: feed-a, letter: A}, {name: feed-b, letter: B}]
  networks:
    - {name: lan, purpose: cluster, subnet: 192.0.2.0/24, bonded: true}
    - {name: oob, purpose: management, subnet: 198.51.100.0/24}
  switches:
    - {name: sw1..sw2, place: rack1, networks: [lan, oob], supplies: [{source: feed-a}, {source: feed-b}]}
  hosts:
    - name: kvm1..kvm2
      place: rack1
      hypervisor: KVM
      controller: {address: "198.51.100.{n}", port: {network: oob, through: sw1}}
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: lan, through: sw1, address: "192.0.2.{n}"}, {network: lan, through: sw2}]
  storage:
    - {name: ssd1..ssd2, place: "kvm{n}"}
  virtualMachines:
    - {name: guest1..guest2, storage: ["ssd{n}"], disks: ["/var/lib/libvirt/images/guest{n}.qcow2"]}
cluster:
  name: office
  corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  resourceDefaults: {resource-stickiness: 100}
  nodes:
    - {node: kvm1..kvm2, addresses: ["192.0.2.{n}"]}
  resources:
    - primitive: vm-guest1..vm-guest2
      agent: ocf:heartbeat:VirtualDomain
      machine: "guest{n}"
      parameters: {config: "/etc/libvirt/qemu/guest{n}.xml"}
      meta: {remote-node: "guest{n}", remote-addr: "192.0.2.{n+30}"}
    - {primitive: web, agent: "systemd:nginx"}
    - {primitive: mail, agent: "systemd:postfix"}
  constraints:
    - {location: vm1-home..vm2-home, resource: "vm-guest{n}", node: "kvm{n}", score: 50}
    - {location: web-in-guest, resource: web, node: guest1, score: INFINITY, discovery: exclusive}
    - {location: mail-in-guest, resource: mail, node: guest2, score: INFINITY, discovery: exclusive}
  fencing: {by: [controller], secret: bmc}
