quorate: 5
goals: [{survive: [crash, host, power], within: 240}]
topology:
  sites: [{name: lab}]
  racks: [{name: r1, site: lab}]
  feeds: [{name: fa, site: lab, letter: A}, {name: fb, site: lab, letter: B}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.2.0.0/24}
    - {name: oob, purpose: management, subnet: 10.2.9.0/24}
  switches: [{name: core, place: r1, networks: [lan, oob], supplies: [{source: fa}, {source: fb}]}]
  hosts:
    - {name: ctl1..ctl2, place: r1, supplies: [{source: fa}], controller: {address: "10.2.9.{n+10}", port: {network: oob, through: core}}, ports: [{network: lan, through: core, address: "10.2.0.{n+10}"}]}
    - {name: mess1..mess2, place: r1, supplies: [{source: fb}], controller: {address: "10.2.9.{n+20}", port: {network: oob, through: core}}, ports: [{network: lan, through: core, address: "10.2.0.{n+20}"}]}
cluster:
  name: labor
  nodes: [{node: ctl1..ctl2}]
  properties: {no-quorum-policy: ignore}
  resources:
    - {primitive: f-ctl1..f-ctl2, agent: "stonith:fence_ipmilan", parameters: {ip: "10.2.9.{n+10}", lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: "ctl{n}"}}
    - {primitive: mess1..mess2, agent: "ocf:pacemaker:remote", parameters: {server: "10.2.0.{n+20}"}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.2.0.80, cidr_netmask: 24}}
    - {primitive: collector, agent: "systemd:telegraf"}
    - {group: lims, members: [vip, collector]}
  constraints:
    - {location: ban1..ban2, resource: lims, node: "ctl{n}", score: -INFINITY}
    - {location: cli-ban-lims-on-mess2, resource: lims, node: mess2, score: -INFINITY}
