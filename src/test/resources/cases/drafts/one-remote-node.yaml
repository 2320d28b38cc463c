quorate: 5
design: {title: Shop, pacemaker: "2.1"}
goals: [{survive: [host], within: 300}]
topology:
  sites: [{name: dc}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.2.0.0/24}
  switches: [{name: sw, place: dc, networks: [lan]}]
  hosts:
    - {name: c1..c2, place: dc, controller: {address: "10.2.0.{n+110}", port: {network: lan, through: sw}}, ports: [{network: lan, through: sw, address: "10.2.0.{n+10}"}]}
    - {name: w1, place: dc, controller: {address: "10.2.0.121", port: {network: lan, through: sw}}, ports: [{network: lan, through: sw, address: "10.2.0.21"}]}
cluster:
  name: shop
  nodes: [{node: c1..c2}]
  properties: {no-quorum-policy: ignore}
  resources:
    - {primitive: w1, agent: "ocf:pacemaker:remote", parameters: {server: 10.2.0.21}}
    - {primitive: fence-c1..fence-c2, agent: "stonith:fence_ipmilan", parameters: {ip: "10.2.0.{n+110}", lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: "c{n}"}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.2.0.80, cidr_netmask: 24}}
    - {primitive: web, agent: "systemd:nginx"}
    - {group: front, members: [vip, web]}
  constraints:
    - {location: front-w1, resource: front, node: w1, score: INFINITY, discovery: exclusive}
