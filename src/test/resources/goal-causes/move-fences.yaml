quorate: 5
design: {title: move-fences, pacemaker: "2.1"}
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
    - {primitive: till, agent: "systemd:till", parameters: {}, times: {stop: 150}, operations: [{name: start, timeout: 100s}, {name: stop, timeout: 100s}, {name: monitor, timeout: 100s, interval: 20s}]}
  constraints:
    - {location: till-elk1, resource: till, node: elk1, score: 5000}
goals:
  - {services: [till], survive: [return]}
