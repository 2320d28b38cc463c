quorate: 5
design: {title: missed-after-move, pacemaker: "2.1"}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
  hosts:
    - name: elk1..elk2
      controller: {address: "10.7.9.{n}"}
      ports: [{network: lan, address: "10.7.0.{n}"}]
    - {name: arb, ports: [{network: lan, address: 10.7.0.99}]}
cluster:
  name: tundra
  nodes: [{node: elk1..elk2}]
  fencing: {by: [controller], secret: bmc}
  quorumDevices: [{name: qd, options: {votes: 1}, net: {host: arb, algorithm: ffsplit}}]
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: rep, agent: "ocf:heartbeat:mysql", parameters: {}}
    - {primitive: disk, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/sdb, directory: /srv/d, fstype: xfs}}
    - {primitive: till, agent: "systemd:till", parameters: {}}
    - {group: desk, members: [disk, till]}
    - {clone: reps, of: rep, meta: {promotable: "true", notify: "true", clone-max: 2}, replicas: [{node: elk1, primary: true}, {node: elk2, mode: asynchronous}]}
  constraints:
    - {order: o, first: reps, firstAction: promote, then: desk, thenAction: start}
    - {colocation: c, resource: desk, with: reps, withRole: Promoted, score: INFINITY}
goals:
  - {services: [desk], survive: [cold-start], loseData: false}
