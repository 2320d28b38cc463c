# Four blades with a tie breaker, which their chassis fences.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  hosts:
    - {name: n1..n4, ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  corosync: {quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: lowest}}
  nodes: [{node: n1..n4}]
  resources:
    - primitive: chassis
      agent: stonith:fence_bladecenter
      parameters: {ip: 10.1.9.50, username: fencing, password: {secret: chassis}, pcmk_host_map: "n1:1;n2:2;n3:3;n4:4"}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
