quorate: 5
design: {title: Mill ERP in two rooms}
goals:
  - {survive: [crash, host, site], within: 240}
topology:
  sites: [{name: east}, {name: west}]
  siteLinks: [{name: fibre, from: east, to: west, roundTrip: 1}]
  networks:
    - {name: ring, purpose: cluster, subnet: 10.3.0.0/24}
    - {name: san, purpose: storage, subnet: 10.3.1.0/24}
  storage:
    - {name: box, place: east, protocol: iSCSI, ports: [{network: san, address: 10.3.1.200}], luns: [{name: erpdata, device: /dev/mapper/erpdata}]}
  hosts:
    - {name: erp1..erp2, place: east, controller: {address: "10.3.9.{n}"}, ports: [{network: ring, address: "10.3.0.{n}"}, {network: san, address: "10.3.1.{n}"}]}
    - {name: erp3..erp4, place: west, controller: {address: "10.3.9.{n}"}, ports: [{network: ring, address: "10.3.0.{n}"}, {network: san, address: "10.3.1.{n}"}]}
cluster:
  name: mill
  nodes: [{node: erp1..erp4}]
  resources:
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/erpdata, directory: /srv/erp, fstype: xfs}}
    - {primitive: erp, agent: "systemd:erp", operations: []}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.3.0.50, cidr_netmask: 24}}
    - {group: app, members: [fs, erp, vip]}
  fencing: {by: [controller], secret: bmc}
