quorate: 5
design: {title: remote-shares-network, pacemaker: "2.1"}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
  hosts:
    - name: elk1..elk3
      controller: {address: "10.7.9.{n}"}
      ports: [{network: lan, address: "10.7.0.{n}"}]
    - name: wren1..wren2
      controller: {address: "10.7.9.{n+20}"}
      ports: [{network: lan, address: "10.7.0.{n+20}"}]
  virtualMachines:
    - {name: fox1, host: wren1}
    - {name: fox2, host: wren2}
cluster:
  name: tundra
  nodes: [{node: elk1..elk3}]
  fencing: {by: [controller], secret: bmc}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: fox1, agent: "ocf:pacemaker:remote", parameters: {server: 10.7.0.31, reconnect_interval: 180s}}
    - {primitive: fox2, agent: "ocf:pacemaker:remote", parameters: {server: 10.7.0.32, reconnect_interval: 180s}}
    - {primitive: till, agent: "systemd:till", parameters: {}}
    - {primitive: vc, agent: "stonith:fence_vmware_rest", parameters: {ip: 10.7.0.200, username: f, password: {secret: vc}, ssl: 1, pcmk_host_map: "fox1:fox1;fox2:fox2"}}
  constraints:
    - {location: till-only, resource: till, rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: remote}]}]}
goals:
  - {services: [till], survive: [host, return, cold-start]}
