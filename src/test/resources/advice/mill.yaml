quorate: 5
goals:
  - {survive: [host, network], within: 300}
topology:
  sites: [{name: yard}]
  racks: [{name: silo, site: yard}]
  feeds: [{name: grid, site: yard}]
  pdus: [{name: bar, rack: silo, feed: grid, outlets: 6}]
  networks: [{name: grain, purpose: cluster, subnet: 172.23.1.0/24}, {name: lom, purpose: management, subnet: 172.23.9.0/24}]
  switches: [{name: chute, place: silo, networks: [grain, lom], supplies: [{source: bar, outlet: 4}]}]
  hosts:
    - name: stone1..stone3
      place: silo
      hypervisor: KVM
      cores: 16
      memory: 32768
      supplies: [{source: bar, outlet: "{n}"}]
      controller: {address: "172.23.9.{n}", port: {network: lom, through: chute}}
      ports: [{network: grain, through: chute, address: "172.23.1.{n+10}"}]
  virtualMachines:
    - {name: sack1..sack3, cores: 4, memory: 24576, disks: ["/var/lib/libvirt/images/sack{n}.qcow2"]}
cluster:
  name: mill
  nodes: [{node: stone1..stone3, utilization: {memory: 32768}}]
  properties: {placement-strategy: balanced}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: vm-sack1..vm-sack3
      agent: ocf:heartbeat:VirtualDomain
      machine: sack{n}
      parameters: {config: "/etc/libvirt/qemu/sack{n}.xml"}
      utilization: {memory: 24576}
      meta: {remote-node: "sack{n}", remote-addr: "172.23.1.{n+100}"}
    - {primitive: scale1..scale3, agent: "systemd:weigh"}
  constraints:
    - {location: pin1..pin3, resource: "scale{n}", node: "sack{n}", score: INFINITY, discovery: exclusive}
  fencing: {by: [controller], secret: lom}
