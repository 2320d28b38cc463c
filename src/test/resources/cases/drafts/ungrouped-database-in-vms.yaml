quorate: 5
goals: [{survive: [crash, host], within: 240}]
topology:
  sites: [{name: dc}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.6.0.0/24}
    - {name: oob, purpose: management, subnet: 10.6.9.0/24}
  switches: [{name: core, place: dc, networks: [lan, oob]}]
  storage: [{name: eva, place: dc, protocol: iSCSI, luns: [{name: pg, device: /dev/mapper/pg}], ports: [{network: lan, through: core, address: 10.6.0.200}]}]
  hosts:
    - {name: wirt1..wirt3, place: dc, cores: 16, memory: 65536, hypervisor: KVM, controller: {address: "10.6.9.{n+10}", port: {network: oob, through: core}}, ports: [{network: lan, through: core, address: "10.6.0.{n+10}"}]}
  virtualMachines:
    - {name: pos1..pos3, host: wirt1, cores: 2, memory: 8192, storage: [eva], ports: [{network: lan, address: "10.6.0.{n+20}"}]}
cluster:
  name: kasse
  nodes: [{node: pos1..pos3}]
  resources:
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/pg, directory: /srv/pg, fstype: xfs}}
    - {primitive: db, agent: "ocf:heartbeat:pgsql", parameters: {pgdata: /srv/pg/data}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.6.0.80, cidr_netmask: 24}}
