quorate: 4
design: {title: loom, pacemaker: "2.1"}
topology:
  sites: [{name: hall}]
  racks: [{name: cab, site: hall}]
  feeds: [{name: mains, site: hall}]
  networks:
    - {name: ring, purpose: cluster, subnet: 10.7.0.0/24}
    - {name: oob, purpose: management, subnet: 10.7.9.0/24}
  hosts:
    - {name: loo1, cores: 4, memory: 16384, controller: {address: 10.7.9.1, power: mains}, ports: [{network: ring, address: 10.7.0.1}]}
    - {name: loo2, cores: 4, memory: 16384, controller: {address: 10.7.9.2, power: mains}, ports: [{network: ring, address: 10.7.0.2}]}
    - {name: loo3, cores: 4, memory: 16384, controller: {address: 10.7.9.3, power: mains}, ports: [{network: ring, address: 10.7.0.3}]}
    - {name: loo-edge, cores: 4, memory: 8192, controller: {address: 10.7.9.20, power: mains}, ports: [{network: ring, address: 10.7.0.20}]}
cluster:
  name: loom
  corosync: {links: [{number: 0, network: ring}]}
  nodes: [{node: loo1..loo3}]
  properties: {stonith-enabled: "true"}
  resources:
    - {primitive: bmc-loo1, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.1, username: f, password: {secret: pw}, pcmk_host_list: loo1}}
    - {primitive: bmc-loo2, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.2, username: f, password: {secret: pw}, pcmk_host_list: loo2}}
    - {primitive: bmc-loo3, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.3, username: f, password: {secret: pw}, pcmk_host_list: loo3}}
    - {primitive: loo-edge, agent: "ocf:pacemaker:remote", parameters: {server: 10.7.0.20}, operations: [{name: monitor, interval: 10s, timeout: 20s}, {name: start, interval: 0s, timeout: 20s}]}
    - {primitive: ledger, agent: "ocf:heartbeat:Dummy"}
    - {primitive: bmc-edge, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.20, username: f, password: {secret: pw}, pcmk_host_list: loo-edge}}
  constraints:
    - {location: loc0, resource: ledger, node: loo-edge, score: 100}
    - {location: loc1, resource: bmc-edge, node: loo2, score: -INFINITY}
    - {location: loc2, resource: bmc-edge, node: loo3, score: -INFINITY}
    - {location: loc3, resource: loo-edge, node: loo2, score: 100}
