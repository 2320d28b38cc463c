quorate: 5
goals:
  - {survive: [crash, host, network, power], within: 180}
topology:
  sites: [{name: cellar}]
  racks: [{name: cab, site: cellar}]
  feeds: [{name: mains, site: cellar}]
  pdus: [{name: strip, rack: cab, feed: mains, outlets: 8}]
  networks: [{name: office, purpose: cluster, subnet: 172.20.1.0/24}]
  switches: [{name: netgear, place: cab, supplies: [{source: strip, outlet: 3}]}]
  hosts:
    - name: oven1..oven2
      place: cab
      supplies: [{source: strip, outlet: "{n}"}]
      ports: [{network: office, through: netgear, address: "172.20.1.{n+10}"}]
cluster:
  name: bakery
  nodes: [{node: oven1..oven2}]
  properties: {stonith-enabled: "false"}
  resources:
    - {primitive: till-ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 172.20.1.50, cidr_netmask: 24}}
    - {primitive: till-proxy, agent: "systemd:haproxy"}
    - {group: till, members: [till-ip, till-proxy]}
