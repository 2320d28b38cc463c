quorate: 5
design: {title: ERP in two rooms, pacemaker: "2.1"}
goals: [{survive: [site], within: 400}]
topology:
  sites: [{name: werk}, {name: lager}]
  siteLinks: [{name: lwl, from: werk, to: lager, roundTrip: 1}]
  networks:
    - {name: hb, purpose: cluster, subnet: 10.30.0.0/24}
    - {name: iscsi, purpose: storage, subnet: 10.30.2.0/24}
    - {name: idrac, purpose: management, subnet: 10.30.9.0/24}
  switches:
    - {name: sw-werk, place: werk, networks: [hb, iscsi, idrac]}
    - {name: sw-lager, place: lager, networks: [hb, iscsi, idrac], uplinks: [sw-werk]}
  storage:
    - {name: eternus, place: werk, protocol: iSCSI, ports: [{network: iscsi, through: sw-werk, address: 10.30.2.200}], luns: [{name: vmstore, device: /dev/mapper/vmstore, size: 1000}]}
  hosts:
    - {name: virt1, place: werk, hypervisor: KVM, cores: 24, memory: 131072, controller: {address: 10.30.9.11, port: {network: idrac, through: sw-werk}}, ports: [{network: hb, through: sw-werk, address: 10.30.0.11}, {network: iscsi, through: sw-werk, address: 10.30.2.11}]}
    - {name: virt2, place: lager, hypervisor: KVM, cores: 24, memory: 131072, controller: {address: 10.30.9.12, port: {network: idrac, through: sw-lager}}, ports: [{network: hb, through: sw-lager, address: 10.30.0.12}, {network: iscsi, through: sw-lager, address: 10.30.2.12}]}
  virtualMachines: [{name: odoo, cores: 8, memory: 32768, storage: [eternus]}]
cluster:
  name: erp
  nodes: [{node: virt1..virt2}]
  properties: {no-quorum-policy: ignore}
  resources:
    - {primitive: vm-odoo, agent: "ocf:heartbeat:VirtualDomain", machine: odoo, parameters: {config: /etc/libvirt/qemu/odoo.xml}, meta: {remote-node: odoo, remote-addr: 10.30.0.50}}
    - {primitive: odoo-app, agent: "systemd:odoo"}
  constraints:
    - {location: app-in-odoo, resource: odoo-app, node: odoo, score: INFINITY, discovery: exclusive}
  fencing: {by: [controller], secret: idrac}
