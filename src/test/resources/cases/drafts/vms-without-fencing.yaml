quorate: 5
design: {title: Ledger database in VMs, pacemaker: "2.1"}
goals: [{survive: [crash, host], within: 300}]
topology:
  sites: [{name: colo}]
  networks:
    - {name: dbnet, purpose: cluster, subnet: 10.55.0.0/24}
    - {name: blk, purpose: storage, subnet: 10.55.2.0/24}
  switches: [{name: leaf, place: colo, networks: [dbnet, blk]}]
  storage: [{name: nimble, place: colo, protocol: iSCSI, ports: [{network: blk, through: leaf, address: 10.55.2.200}], luns: [{name: pgdata, device: /dev/mapper/pgdata, size: 500}]}]
  hosts:
    - {name: hv1..hv3, place: colo, hypervisor: KVM, cores: 32, memory: 131072, ports: [{network: dbnet, through: leaf, address: "10.55.0.{n+10}"}, {network: blk, through: leaf, address: "10.55.2.{n+10}"}]}
  virtualMachines:
    - {name: led1..led2, host: hv1, cores: 4, memory: 16384, storage: [nimble], ports: [{network: dbnet, address: "10.55.0.{n+20}"}, {network: blk, address: "10.55.2.{n+20}"}]}
    - {name: led3, host: hv2, cores: 4, memory: 16384, storage: [nimble], ports: [{network: dbnet, address: 10.55.0.23}, {network: blk, address: 10.55.2.23}]}
cluster:
  name: ledger
  nodes: [{node: led1..led3, machine: "led{n}", addresses: ["10.55.0.{n+20}"]}]
  properties: {stonith-enabled: "false"}
  resources:
    - {primitive: pg-fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/pgdata, directory: /var/lib/pgsql, fstype: xfs}}
    - {primitive: pg, agent: "ocf:heartbeat:pgsql", parameters: {pgdata: /var/lib/pgsql/data}}
    - {primitive: pg-ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.55.0.80, cidr_netmask: 24}}
    - {group: books, members: [pg-fs, pg, pg-ip]}
