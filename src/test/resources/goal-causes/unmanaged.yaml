quorate: 7
goals:
  - {survive: [host, return], within: 120}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
  hosts:
    - name: n1..n3
      controller: {address: "10.7.9.{n}"}
      ports: [{network: lan, address: "10.7.0.{n}"}]
cluster:
  name: c
  nodes: [{node: n1..n3}]
  fencing: {by: [controller], secret: bmc}
  resources:
    - {primitive: web, agent: "systemd:web", meta: {is-managed: "false"}}
