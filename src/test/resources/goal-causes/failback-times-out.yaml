quorate: 5
design: {title: failback-times-out, pacemaker: "2.1"}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
  hosts:
    - name: elk1..elk3
      controller: {address: "10.7.9.{n}"}
      ports: [{network: lan, address: "10.7.0.{n}"}]
cluster:
  name: tundra
  nodes: [{node: elk1..elk3}]
  fencing: {by: [controller], secret: bmc}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: books, agent: "ocf:heartbeat:pgsql", parameters: {pgdata: /srv/d/pg}, times: {start: 20, stop: 150}, operations: [{name: start, timeout: 120s}, {name: stop, timeout: 60s}, {name: monitor, timeout: 30s, interval: 20s}]}
    - {primitive: disk, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/dat, directory: /srv/d, fstype: xfs}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.7.0.80, cidr_netmask: 24}}
    - {group: ledger, members: [disk, books, vip]}
  constraints:
    - {location: ledger-elk1, resource: ledger, node: elk1, score: 5000}
goals:
  - {services: [ledger], survive: [host, return, cold-start], within: 120}
