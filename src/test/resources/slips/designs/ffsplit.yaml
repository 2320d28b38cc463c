# Two nodes with a guest node, and a quorum device with the algorithm ffsplit.
quorate: 7
goals: [{services: [web1], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: g1, device: /dev/mapper/g1}
  hosts:
    - {name: n1..n2, controller: {address: "10.1.9.{n}"}, ports: [{network: lan, address: "10.1.0.{n}"}]}
    - {name: third, ports: [{network: lan, address: 10.1.0.50}]}
  virtualMachines:
    - {name: g1, storage: [san], disks: ["/dev/mapper/g1"], ports: [{network: lan, address: "10.1.0.101"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  quorumDevices: [{name: qdevice, place: third, options: {votes: 1}, net: {host: 10.1.0.50, algorithm: ffsplit}}]
  nodes: [{node: n1..n2}]
  resources:
    - primitive: vm1
      agent: ocf:heartbeat:VirtualDomain
      parameters: {config: "/etc/libvirt/qemu/g1.xml"}
      meta: {remote-node: g1, remote-addr: 10.1.0.101}
    - {primitive: web1, agent: "systemd:nginx"}
  constraints: [{location: in-g1, resource: web1, node: g1, score: INFINITY, discovery: exclusive}]
  fencing: {by: [controller]}
