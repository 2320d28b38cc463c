quorate: 5
goals: [{survive: [crash, host, network, power], within: 300}]
topology:
  sites: [{name: office}]
  racks: [{name: r1, site: office}]
  feeds: [{name: mains, site: office, letter: A}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: oob, purpose: management, subnet: 10.1.9.0/24}
  switches: [{name: core, place: r1, networks: [lan, oob], supplies: [{source: mains}]}]
  hosts:
    - {name: kv1..kv3, place: r1, cores: 16, memory: 65536, hypervisor: KVM, supplies: [{source: mains}], controller: {address: "10.1.9.{n+10}", port: {network: oob, through: core}}, ports: [{network: lan, through: core, address: "10.1.0.{n+10}"}]}
  storage: [{name: local1, place: kv1}]
  virtualMachines: [{name: akte1..akte2, cores: 2, memory: 8192, storage: [local1]}]
cluster:
  name: kanzlei
  nodes: [{node: kv1..kv3}]
  resources:
    - {primitive: vm-akte1..vm-akte2, agent: "ocf:heartbeat:VirtualDomain", machine: "akte{n}", parameters: {config: "/etc/libvirt/qemu/akte{n}.xml"}, meta: {remote-node: "akte{n}", remote-addr: "10.1.0.{n+100}"}}
    - {primitive: dms1..dms2, agent: "systemd:tomcat10"}
  constraints:
    - {location: l1..l2, resource: "dms{n}", node: "akte{n}", score: INFINITY, discovery: exclusive}
