# Three nodes that only two PDUs fence.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  feeds: [{name: feed1..feed2}]
  pdus: [{name: pdu1..pdu2, feed: "feed{n}", address: "10.1.9.{n+30}"}]
  hosts:
    - {name: n1..n3, supplies: [{source: pdu1, outlet: "{n}"}, {source: pdu2, outlet: "{n}"}], ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1..n3}]
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  fencing: {by: [pdus]}
