quorate: 5
design: {title: no-interleave, pacemaker: "2.1"}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
  hosts:
    - name: elk1..elk3
      controller: {address: "10.7.9.{n}"}
      ports: [{network: lan, address: "10.7.0.{n}"}]
cluster:
  name: tundra
  nodes: [{node: elk1..elk3}]
  fencing: {by: [controller], secret: bmc}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: base, agent: "systemd:base", parameters: {}}
    - {clone: bases, of: base}
    - {primitive: till, agent: "systemd:till", parameters: {}, times: {start: 60}}
    - {clone: tills, of: till}
  constraints:
    - {order: o, first: bases, then: tills}
goals:
  - {services: [tills], survive: [return], within: 30}
