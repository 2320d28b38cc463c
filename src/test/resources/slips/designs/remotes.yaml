# A file system on two remote nodes with BMCs.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  hosts:
    - {name: n1..n3, controller: {address: "10.1.9.{n}"}, ports: [{network: lan, address: "10.1.0.{n}"}]}
    - {name: r1..r2, controller: {address: "10.1.9.{n+20}"}, ports: [{network: lan, address: "10.1.0.{n+20}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1..n3}]
  resources:
    - {primitive: r1..r2, agent: "ocf:pacemaker:remote", parameters: {server: "10.1.0.{n+20}", reconnect_interval: 300}}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  constraints: [{location: on-r1..on-r2, resource: data, node: "r{n}", score: 0, discovery: exclusive}]
  fencing: {by: [controller]}
