quorate: 7
goals: [{survive: [network]}]
topology:
  sites: [{name: east}, {name: west}]
  siteLinks: [{name: fibre1..fibre2, from: east, to: west}]
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24, bonded: true}]
  switches:
    - {name: sw1, place: east, uplinks: [sw2]}
    - {name: sw2, place: east}
    - {name: sw3..sw4, place: west}
  hosts:
    - {name: n1, place: east, controller: {address: 10.1.9.1}, ports: [{network: lan, through: sw1, address: 10.1.0.1}, {network: lan, through: sw2}]}
    - {name: n2, place: west, controller: {address: 10.1.9.2}, ports: [{network: lan, through: sw3, address: 10.1.0.2}, {network: lan, through: sw4}]}
cluster:
  name: rooms
  corosync: {quorum: {two_node: 0}}
  nodes: [{node: n1..n2}]
  resources: [{primitive: web, agent: "systemd:web"}]
  fencing: {by: [controller], secret: bmc}
