quorate: 4
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24, bonded: true}]
  switches: [{name: sw1, networks: [lan]}, {name: sw2, networks: [lan]}]
  hosts:
    - {name: n1..n3, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, through: sw1, address: "10.0.0.{n}"}, {network: lan, through: sw2}]}
cluster:
  name: nfs
  nodes: [{node: n1..n3}]
  fencing: {by: [controller]}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: drbd, agent: "ocf:linbit:drbd", parameters: {drbd_resource: r0}}
    - {clone: drbds, of: drbd, meta: {promotable: "true", clone-max: 2, notify: "true"}}
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/drbd0, directory: /srv, fstype: xfs}}
    - {primitive: srv, agent: "ocf:heartbeat:nfsserver", parameters: {nfs_shared_infodir: /srv/info}}
    - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.80, cidr_netmask: 24}}
    - {group: nfs, members: [fs, srv, ip]}
  constraints:
    - {location: d3, resource: drbds, node: n3, score: -INFINITY}
    - {order: o, first: drbds, firstAction: promote, then: nfs, thenAction: start}
    - {colocation: c, resource: nfs, with: drbds, withRole: Promoted, score: INFINITY}
