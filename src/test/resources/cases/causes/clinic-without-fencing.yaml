quorate: 5
design: {title: Clinic file server}
goals:
  - {survive: [host, network, power], within: 300}
topology:
  sites: [{name: cellar}]
  feeds: [{name: mains}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.1.0.0/24}
  switches:
    - {name: sw, place: cellar, networks: [lan], supplies: [{source: mains}]}
  hosts:
    - {name: anna, place: cellar, supplies: [{source: mains}], controller: {address: 10.1.0.101, sharedPort: 1}, ports: [{network: lan, through: sw, address: 10.1.0.1}]}
    - {name: bert, place: cellar, supplies: [{source: mains}], controller: {address: 10.1.0.102, sharedPort: 1}, ports: [{network: lan, through: sw, address: 10.1.0.2}]}
cluster:
  name: clinic
  nodes: [{node: anna}, {node: bert}]
  properties: {stonith-enabled: "false"}
  resources:
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.1.0.50, cidr_netmask: 24}}
    - {primitive: smb, agent: "systemd:smbd"}
    - {group: files, members: [vip, smb]}
