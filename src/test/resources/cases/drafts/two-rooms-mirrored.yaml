quorate: 6
goals:
  - {survive: [host, site], within: 400}
topology:
  sites: [{name: east, gateway: true}, {name: west, gateway: true}]
  siteLinks: [{name: fibre, from: east, to: west}]
  feeds: [{name: east-a, site: east}, {name: east-b, site: east}, {name: west-a, site: west}, {name: west-b, site: west}]
  networks:
    - {name: lan, purpose: cluster, subnet: 192.0.2.0/24}
    - {name: oob, purpose: management, subnet: 198.51.100.0/24}
    - {name: iscsi, purpose: storage, subnet: 203.0.113.0/24}
  switches:
    - {name: sw-east, place: east, networks: [lan, oob, iscsi], supplies: [{source: east-a}, {source: east-b}]}
    - {name: sw-west, place: west, networks: [lan, oob, iscsi], supplies: [{source: west-a}, {source: west-b}]}
  storage:
    - name: array-east
      place: east
      protocol: iSCSI
      luns: [{name: data, device: /dev/disk/by-id/data, mirrors: [array-west], witness: east}]
      supplies: [{source: east-a}, {source: east-b}]
      ports: [{network: iscsi, through: sw-east, address: 203.0.113.101}]
    - name: array-west
      place: west
      protocol: iSCSI
      supplies: [{source: west-a}, {source: west-b}]
      ports: [{network: iscsi, through: sw-west, address: 203.0.113.102}]
  hosts:
    - name: n1
      place: east
      supplies: [{source: east-a}, {source: east-b}]
      controller: {address: 198.51.100.1, port: {network: oob, through: sw-east}}
      ports: [{network: lan, through: sw-east, address: 192.0.2.1}]
    - name: n2
      place: west
      supplies: [{source: west-a}, {source: west-b}]
      controller: {address: 198.51.100.2, port: {network: oob, through: sw-west}}
      ports: [{network: lan, through: sw-west, address: 192.0.2.2}]
    - name: r1
      place: east
      supplies: [{source: east-a}, {source: east-b}]
      controller: {address: 198.51.100.21, port: {network: oob, through: sw-east}}
      ports: [{network: lan, through: sw-east, address: 192.0.2.21}, {network: iscsi, through: sw-east, address: 203.0.113.21}]
    - name: r2
      place: west
      supplies: [{source: west-a}, {source: west-b}]
      controller: {address: 198.51.100.22, port: {network: oob, through: sw-west}}
      ports: [{network: lan, through: sw-west, address: 192.0.2.22}, {network: iscsi, through: sw-west, address: 203.0.113.22}]
cluster:
  name: rooms
  corosync: {links: [{number: 0, network: lan}], totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  resourceDefaults: {resource-stickiness: 100}
  nodes:
    - {node: n1..n2, addresses: ["192.0.2.{n}"]}
  resources:
    - {primitive: r1..r2, agent: "ocf:pacemaker:remote", parameters: {server: "192.0.2.{n+20}", reconnect_interval: 300s}}
    - {primitive: files, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/disk/by-id/data, directory: /srv, fstype: xfs}}
    - {primitive: web, agent: "systemd:nginx"}
    - {group: shop, members: [files, web]}
  constraints:
    - {location: shop-where, resource: shop, discovery: exclusive, rules: [{score: 0, expressions: [{attribute: "#kind", operation: eq, value: remote}]}]}
  fencing: {by: [controller], secret: bmc}
