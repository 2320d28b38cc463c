# Three nodes on two corosync links with a switch each. The BMCs have a third switch.
quorate: 7
goals: [{services: [web], survive: [crash, host, network], within: 600}]
topology:
  networks:
    - {name: lan, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: spare, purpose: cluster, subnet: 10.1.1.0/24}
    - {name: management, purpose: management, subnet: 10.1.9.0/24}
  switches: [{name: sw1, networks: [lan]}, {name: sw2, networks: [spare]}, {name: sw3, networks: [management]}]
  hosts:
    - name: n1..n3
      controller: {address: "10.1.9.{n}", port: {network: management, through: sw3}}
      ports:
        - {network: lan, through: sw1, address: "10.1.0.{n}"}
        - {network: spare, through: sw2, address: "10.1.1.{n}"}
        - {network: management, through: sw3, address: "10.1.9.{n+10}"}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1..n3}]
  resources:
    - {primitive: web, agent: "systemd:nginx"}
  fencing: {by: [controller]}
