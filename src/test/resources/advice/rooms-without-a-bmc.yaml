quorate: 7
goals:
  - {survive: [host]}
topology:
  sites: [{name: east}, {name: west}, {name: lodge}]
  siteLinks: [{name: east-west, from: east, to: west}, {name: east-lodge, from: east, to: lodge}, {name: west-lodge, from: west, to: lodge}]
  networks:
    - {name: lan, purpose: cluster, subnet: 192.0.2.0/24, bonded: true}
    - {name: oob, purpose: management, subnet: 198.51.100.0/24}
  switches:
    - {name: oob-east, place: east, networks: [oob]}
    - {name: oob-west, place: west, networks: [oob]}
    - {name: oob-lodge, place: lodge, networks: [oob]}
  hosts:
    - defaults: {ports: [{network: lan, address: "192.0.2.{n}"}]}
    - {name: elm1, place: east, controller: {address: 198.51.100.1, port: {network: oob, through: oob-east}}}
    - {name: elm2, place: west, controller: {address: 198.51.100.2, port: {network: oob, through: oob-west}}}
    - {name: elm3, place: lodge, controller: {address: 198.51.100.3, port: {network: oob, through: oob-lodge}}}
    - {name: far4, place: east, controller: {address: 198.51.100.4, port: {network: oob, through: oob-east}}}
    - {name: far5, place: west}
cluster:
  name: elm
  nodes: [{node: elm1..elm3}]
  resources:
    - {primitive: app, agent: "ocf:pacemaker:Dummy"}
    - {primitive: far4..far5, agent: "ocf:pacemaker:remote", machine: "far{n}", parameters: {server: "192.0.2.{n}", reconnect_interval: 300s}}
  constraints:
    - location: app-on-remote-nodes
      resource: app
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: remote}]}]
  fencing: {by: [controller], secret: bmc}
