quorate: 5
design: {title: Lab, pacemaker: "2.1"}
goals: [{survive: [host], within: 300}]
topology:
  sites: [{name: uni}]
  racks: [{name: r1, site: uni}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: bmc, purpose: management, subnet: 10.1.9.0/24}
  switches: [{name: sw, place: r1, networks: [lan, bmc]}]
  hosts:
    - {name: kvm1..kvm3, place: r1, hypervisor: KVM, cores: 16, memory: 32768, controller: {address: "10.1.9.{n+10}", port: {network: bmc, through: sw}}, ports: [{network: lan, through: sw, address: "10.1.0.{n+10}"}]}
  virtualMachines: [{name: g1..g3, cores: 4, memory: 20480}]
cluster:
  name: lab
  nodes: [{node: kvm1..kvm3}]
  properties: {stonith-enabled: "false", no-quorum-policy: ignore}
  resources:
    - {primitive: vm-g1..vm-g3, agent: "ocf:heartbeat:VirtualDomain", machine: "g{n}", parameters: {config: "/etc/libvirt/qemu/g{n}.xml"}, meta: {remote-node: "g{n}", remote-addr: "10.1.0.{n+50}"}}
    - {primitive: app1..app3, agent: "systemd:app"}
  constraints:
    - {location: in1..in3, resource: "app{n}", node: "g{n}", score: INFINITY, discovery: exclusive}
