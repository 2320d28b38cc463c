quorate: 5
goals: [{survive: [crash, host, storage], within: 300}]
topology:
  sites: [{name: dc}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.5.0.0/24}
    - {name: oob, purpose: management, subnet: 10.5.9.0/24}
    - {name: san, purpose: storage, subnet: 10.5.2.0/24}
  switches: [{name: core, place: dc, networks: [lan, oob, san]}]
  storage: [{name: msa, place: dc, protocol: iSCSI, luns: [{name: img, device: /dev/mapper/img}], ports: [{network: san, through: core, address: 10.5.2.200}]}]
  hosts:
    - {name: blei1..blei3, place: dc, cores: 16, memory: 65536, hypervisor: KVM, controller: {address: "10.5.9.{n+10}", port: {network: oob, through: core}}, ports: [{network: lan, through: core, address: "10.5.0.{n+10}"}, {network: san, through: core, address: "10.5.2.{n+10}"}]}
  virtualMachines: [{name: satz1..satz5, cores: 4, memory: 28672, storage: [msa]}]
cluster:
  name: verlag
  nodes: [{node: blei1..blei3}]
  properties: {stonith-enabled: "false"}
  resources:
    - {primitive: vm-satz1..vm-satz5, agent: "ocf:heartbeat:VirtualDomain", machine: "satz{n}", parameters: {config: "/etc/libvirt/qemu/satz{n}.xml"}, meta: {remote-node: "satz{n}", remote-addr: "10.5.0.{n+100}"}}
    - {primitive: cms1..cms5, agent: "systemd:apache2"}
  constraints:
    - {location: l1..l5, resource: "cms{n}", node: "satz{n}", score: INFINITY, discovery: exclusive}
