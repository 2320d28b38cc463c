# Four nodes, of which one has two votes. A partition without quorum freezes.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  hosts:
    - {name: n1..n4, controller: {address: "10.1.9.{n}"}, ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1, votes: 2}, {node: n2..n4}]
  properties: {no-quorum-policy: freeze}
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  fencing: {by: [controller]}
