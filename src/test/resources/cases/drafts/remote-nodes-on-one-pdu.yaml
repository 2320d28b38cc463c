quorate: 5
design: {title: Render farm, pacemaker: "2.1"}
goals: [{survive: [crash, host, network, power], within: 300}]
topology:
  sites: [{name: studio}]
  racks: [{name: cab1, site: studio}]
  feeds: [{name: ups, site: studio}]
  pdus: [{name: strip, rack: cab1, feed: ups, outlets: 24, address: 10.7.9.200, port: {network: oob, through: tor}}]
  networks:
    - {name: farm, purpose: cluster, subnet: 10.7.0.0/24}
    - {name: oob, purpose: management, subnet: 10.7.9.0/24}
  switches: [{name: tor, place: cab1, networks: [farm, oob], supplies: [{source: strip, outlet: 20}]}]
  hosts:
    - {name: head1..head3, place: cab1, cores: 8, memory: 32768, supplies: [{source: strip, outlet: "{n}"}], controller: {address: "10.7.9.{n+10}", port: {network: oob, through: tor}}, ports: [{network: farm, through: tor, address: "10.7.0.{n+10}"}]}
    - {name: gpu1..gpu2, place: cab1, cores: 32, memory: 131072, supplies: [{source: strip, outlet: "{n+5}"}], controller: {address: "10.7.9.{n+20}", port: {network: oob, through: tor}}, ports: [{network: farm, through: tor, address: "10.7.0.{n+20}"}]}
cluster:
  name: render
  nodes: [{node: head1..head3}]
  resources:
    - {primitive: gpu1..gpu2, agent: "ocf:pacemaker:remote", parameters: {server: "10.7.0.{n+20}"}}
    - {primitive: fence-head1..fence-head3, agent: "stonith:fence_ipmilan", parameters: {ip: "10.7.9.{n+10}", lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: "head{n}"}}
    - {primitive: enc-ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.7.0.80, cidr_netmask: 24}}
    - {primitive: encoder, agent: "systemd:encoder"}
    - {group: transcode, members: [enc-ip, encoder]}
  constraints:
    - {location: transcode-gpu1, resource: transcode, node: gpu1, score: 100, discovery: exclusive}
    - {location: transcode-gpu2, resource: transcode, node: gpu2, score: 50, discovery: exclusive}
