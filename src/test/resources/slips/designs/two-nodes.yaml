# Two nodes with two_node. Each is fenced by its BMC, and else by two PDUs.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}, {name: management, purpose: management, subnet: 10.1.9.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  feeds: [{name: feed1..feed2}]
  pdus: [{name: pdu1..pdu2, feed: "feed{n}", address: "10.1.9.{n+30}", port: {network: management}}]
  hosts:
    - name: n1..n2
      controller: {address: "10.1.9.{n}", port: {network: management}}
      supplies: [{source: pdu1, outlet: "{n}"}, {source: pdu2, outlet: "{n}"}]
      ports: [{network: lan, address: "10.1.0.{n}"}, {network: management, address: "10.1.9.{n+10}"}]
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  corosync: {quorum: {two_node: 1, wait_for_all: 1}}
  nodes: [{node: n1..n2}]
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  fencing: {by: [controller, pdus]}
