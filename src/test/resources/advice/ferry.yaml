quorate: 5
goals:
  - {survive: [crash, host, storage, rack], within: 240}
topology:
  sites: [{name: pier}]
  racks: [{name: bow, site: pier}]
  feeds: [{name: shore, site: pier, letter: A}, {name: genset, site: pier, letter: B}]
  pdus: [{name: bow-l, rack: bow, feed: shore, outlets: 12}, {name: bow-r, rack: bow, feed: genset, outlets: 12}]
  networks: [{name: deck, purpose: cluster, subnet: 172.21.1.0/24}, {name: oob, purpose: management, subnet: 172.21.9.0/24}]
  switches: [{name: tor, place: bow, networks: [deck, oob], supplies: [{source: bow-l, outlet: 9}, {source: bow-r, outlet: 9}]}]
  storage:
    - name: hold
      place: bow
      protocol: iSCSI
      supplies: [{source: bow-l, outlet: 8}, {source: bow-r, outlet: 8}]
      ports: [{network: deck, through: tor, address: 172.21.1.200}]
      luns: [{name: tickets, device: /dev/mapper/tickets, size: 200}]
  hosts:
    - defaults:
        place: bow
        supplies: [{source: bow-l, outlet: "{n}"}, {source: bow-r, outlet: "{n}"}]
        ports: [{network: deck, through: tor, address: "172.21.1.{n+10}"}]
    - {name: helm1..helm3, controller: {address: "172.21.9.{n+10}", port: {network: oob, through: tor}}}
    - {name: crew4, controller: {address: 172.21.9.14, port: {network: oob, through: tor}}}
    - {name: crew5}
cluster:
  name: ferry
  nodes: [{node: helm1..helm3}]
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: crew4..crew5, agent: "ocf:pacemaker:remote", parameters: {server: "172.21.1.{n+10}", reconnect_interval: 300s}}
    - {primitive: book-fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/tickets, directory: /srv/t, fstype: xfs}}
    - {primitive: book-app, agent: "systemd:booking", operations: [{name: monitor, interval: 600s, timeout: 30s}]}
    - {group: booking, members: [book-fs, book-app]}
  constraints:
    - location: booking-on-crew
      resource: booking
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: remote}]}]
  fencing: {by: [controller], secret: ilo}
