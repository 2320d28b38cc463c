quorate: 4
design: {title: foundry, pacemaker: "2.1"}
topology:
  sites: [{name: hall}]
  racks: [{name: cab, site: hall}]
  feeds: [{name: mains, site: hall}]
  networks:
    - {name: ring, purpose: cluster, subnet: 10.7.0.0/24}
    - {name: oob, purpose: management, subnet: 10.7.9.0/24}
  hosts:
    - {name: fou1, cores: 4, memory: 16384, controller: {address: 10.7.9.1, power: mains}, ports: [{network: ring, address: 10.7.0.1}]}
    - {name: fou2, cores: 4, memory: 16384, controller: {address: 10.7.9.2, power: mains}, ports: [{network: ring, address: 10.7.0.2}]}
    - {name: fou3, cores: 4, memory: 16384, controller: {address: 10.7.9.3, power: mains}, ports: [{network: ring, address: 10.7.0.3}]}
    - {name: fou-edge, cores: 4, memory: 8192, controller: {address: 10.7.9.20, power: mains}, ports: [{network: ring, address: 10.7.0.20}]}
cluster:
  name: foundry
  corosync: {links: [{number: 0, network: ring}]}
  nodes: [{node: fou1..fou3}]
  properties: {stonith-enabled: "false"}
  resources:
    - {primitive: fou-edge, agent: "ocf:pacemaker:remote", parameters: {server: 10.7.0.20}, operations: [{name: monitor, interval: 10s, timeout: 20s}, {name: start, interval: 0s, timeout: 20s}]}
    - {primitive: ledger, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {location: loc0, resource: ledger, node: fou-edge, score: 100}
