# shop must survive a room. The only array, the only storage switch and the qnetd host are all in room-a.
quorate: 4
design: {pacemaker: 2.1.8}
goals:
  - {services: [shop], survive: [host, rack, site], within: 180}
  - {survive: [host]}
topology:
  sites: [{name: room-a}, {name: room-b}]
  racks: [{name: rack-a1, site: room-a}, {name: rack-b1, site: room-b}]
  siteLinks:
    - {name: east, from: room-a, to: room-b}
    - {name: west, from: room-a, to: room-b}
  feeds: [{name: feed-a}, {name: feed-b}]
  pdus:
    - {name: pdu-a1, rack: rack-a1, feed: feed-a}
    - {name: pdu-a2, rack: rack-a1, feed: feed-b}
    - {name: pdu-b1, rack: rack-b1, feed: feed-a}
    - {name: pdu-b2, rack: rack-b1, feed: feed-b}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: bmc, purpose: management, subnet: 10.0.9.0/24}
    - {name: public, purpose: service, subnet: 192.0.2.0/24}
    - {name: san, purpose: storage, subnet: 10.0.4.0/24}
  switches:
    - {name: sw-a, place: rack-a1, networks: [ring0, bmc, public], supplies: [{source: pdu-a1}, {source: pdu-a2}]}
    - {name: sw-b, place: rack-b1, networks: [ring0, bmc, public], supplies: [{source: pdu-b1}, {source: pdu-b2}]}
    - {name: sw-san, place: rack-a1, networks: [san], supplies: [{source: pdu-a1, outlet: 3}, {source: pdu-a2, outlet: 3}]}
  storage:
    - name: array-a
      place: rack-a1
      protocol: iSCSI
      luns: [{name: lun-shop, device: /dev/mapper/shop}]
      supplies: [{source: pdu-a1, outlet: 2}, {source: pdu-a2, outlet: 2}]
      ports: [{network: san, through: sw-san, address: 10.0.4.10}]
  hosts:
    - name: n1
      place: rack-a1
      watchdog: /dev/watchdog
      supplies: [{source: pdu-a1, outlet: 1}, {source: pdu-a2, outlet: 1}]
      controller: {address: 10.0.9.1, port: {network: bmc, through: sw-a}}
      ports: [{network: ring0, through: sw-a, address: 10.0.0.1}, {network: public, through: sw-a}, {network: san, through: sw-san}]
    - name: n2
      place: rack-b1
      watchdog: /dev/watchdog
      supplies: [{source: pdu-b1, outlet: 1}, {source: pdu-b2, outlet: 1}]
      controller: {address: 10.0.9.2, port: {network: bmc, through: sw-b}}
      ports: [{network: ring0, through: sw-b, address: 10.0.0.2}, {network: public, through: sw-b}, {network: san, through: sw-san}]
cluster:
  name: shop
  nodes: [{node: n1}, {node: n2}]
  quorumDevices:
    - {name: qnetd, place: room-a, options: {votes: 1}, net: {host: 198.51.100.5, algorithm: ffsplit}}
  resourceDefaults: {resource-stickiness: 100}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 35, SBD_DELAY_START: 120}}
  properties: {stonith-watchdog-timeout: 70s, stonith-timeout: 120s}
  fencing: {by: [controller, watchdog]}
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/shop, directory: /srv/shop, fstype: xfs}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.80, cidr_netmask: 24}}
    - {primitive: app, agent: "systemd:shop"}
    - {group: shop, members: [data, vip, app]}
    - {primitive: wiki, agent: "systemd:wiki"}
