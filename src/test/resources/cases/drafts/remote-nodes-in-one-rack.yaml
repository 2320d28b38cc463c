quorate: 5
goals: [{survive: [crash, host, network, rack], within: 200}]
topology:
  sites: [{name: werk}]
  racks: [{name: r1, site: werk}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.4.0.0/24}
    - {name: oob, purpose: management, subnet: 10.4.9.0/24}
  switches: [{name: tor, place: r1, networks: [lan, oob]}]
  hosts:
    - {name: q1..q3, place: r1, controller: {address: "10.4.9.{n+10}", port: {network: oob, through: tor}}, ports: [{network: lan, through: tor, address: "10.4.0.{n+10}"}]}
    - {name: rip1..rip3, place: r1, controller: {address: "10.4.9.{n+20}", port: {network: oob, through: tor}}, ports: [{network: lan, through: tor, address: "10.4.0.{n+20}"}]}
cluster:
  name: druck
  nodes: [{node: q1..q3}]
  resources:
    - {primitive: rip1..rip3, agent: "ocf:pacemaker:remote", parameters: {server: "10.4.0.{n+20}"}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.4.0.80, cidr_netmask: 24}}
    - {primitive: cups, agent: "systemd:cups", operations: [{name: monitor, interval: 600s, timeout: 100s}]}
    - {group: print, members: [vip, cups]}
  constraints:
    - {location: ban1..ban3, resource: print, node: "q{n}", score: -INFINITY}
  fencing: {by: [controller], secret: bmc}
