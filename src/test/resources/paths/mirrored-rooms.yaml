# Two rooms with mirrored arrays, for the picture in predictions.md and the tests of the drawing.
quorate: 4
design: {pacemaker: 2.1.8}
topology:
  sites: [{name: room-a}, {name: room-b}]
  siteLinks:
    - {name: fibre, from: room-a, to: room-b, networks: [ring0, san, public]}
    - {name: out-of-band, from: room-a, to: room-b, networks: [bmc]}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: bmc, purpose: management, subnet: 10.0.9.0/24}
    - {name: public, purpose: service, subnet: 192.0.2.0/24}
    - {name: san, purpose: storage, subnet: 10.0.4.0/24}
  switches:
    - {name: sw-a, place: room-a, networks: [ring0, bmc, public]}
    - {name: sw-b, place: room-b, networks: [ring0, bmc, public]}
    - {name: san-a, place: room-a, networks: [san]}
    - {name: san-b, place: room-b, networks: [san], uplinks: [san-a]}
  storage:
    - name: array-a
      place: room-a
      protocol: iSCSI
      luns: [{name: lun-shop, device: /dev/mapper/shop, mirrors: [array-b]}]
      ports: [{network: san, through: san-a}]
    - {name: array-b, place: room-b, protocol: iSCSI, ports: [{network: san, through: san-b}]}
  hosts:
    - name: n1
      place: room-a
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.1, port: {network: bmc, through: sw-a}}
      ports: [{network: ring0, through: sw-a, address: 10.0.0.1}, {network: public, through: sw-a}, {network: san, through: san-a}]
    - name: n2
      place: room-b
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.2, port: {network: bmc, through: sw-b}}
      ports: [{network: ring0, through: sw-b, address: 10.0.0.2}, {network: public, through: sw-b}, {network: san, through: san-b}]
cluster:
  name: shop
  nodes: [{node: n1}, {node: n2}]
  quorumDevices:
    - {name: qnetd, options: {votes: 1}, net: {host: 198.51.100.5, algorithm: ffsplit}}
  resourceDefaults: {resource-stickiness: 100}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 35, SBD_DELAY_START: 120}}
  properties: {stonith-watchdog-timeout: 70s, stonith-timeout: 120s}
  fencing: {by: [controller, watchdog]}
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/shop, directory: /srv/shop, fstype: xfs}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.80, cidr_netmask: 24}}
    - {primitive: app, agent: "systemd:shop"}
    - {group: shop, members: [data, vip, app]}
  constraints:
    - {location: home, resource: shop, node: n1, score: 50}
