quorate: 8

design:
  outside:
    - {task: Create the database., when: between, blocks: [db-clone]}
goals:
  - {services: [db-clone], survive: [host, return], loseData: false}
  - {services: [web], survive: [host, power], within: 60}
  - {services: [ledger], survive: [host]}

topology:
  feeds:
    - {name: mains}
  networks:
    - {name: ring0, purpose: cluster, subnet: 192.0.2.0/24}
    - {name: ring1, purpose: cluster, subnet: 203.0.113.0/24}
  switches:
    - {name: core, networks: [ring0]}
  storage:
    - {name: filer, luns: [{name: data, device: /dev/mapper/data}]}
  hosts:
    - name: ash
      cores: 8
      memory: 16384
      controller: {address: 192.0.2.111, port: {network: ring0, through: core}}
      supplies: [{source: mains}]
      ports:
        - {network: ring0, through: core, address: 192.0.2.11}
        - {network: ring1, through: elm, address: 203.0.113.11}
    - name: elm
      cores: 8
      memory: 16384
      controller: {address: 192.0.2.112, port: {network: ring0, through: core}}
      ports:
        - {network: ring0, through: core, address: 192.0.2.12}
        - {network: ring1, through: ash, address: 203.0.113.12}
  virtualMachines:
    - {name: guest, cores: 2, memory: 4096}

cluster:
  name: shop
  nodes:
    - {node: ash}
    - {node: elm}
  resources:
    - primitive: db
      agent: ocf:heartbeat:pgsqlms
    - {clone: db-clone, of: db, meta: {promotable: "true", notify: "true"}}
    - primitive: vm-guest
      agent: ocf:heartbeat:VirtualDomain
      machine: guest
      parameters: {config: /etc/libvirt/qemu/guest.xml}
      meta: {remote-node: guest, remote-addr: 192.0.2.21}
    - primitive: vip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 192.0.2.80, cidr_netmask: 24}
    - primitive: web
      agent: systemd:nginx
    - primitive: ledger
      agent: ocf:shop:ledger
      meta: {resource-stickiness: 0}
    - primitive: files
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}
    - primitive: manual
      agent: ocf:pacemaker:Dummy
      meta: {is-managed: "false"}
    - primitive: ping
      agent: ocf:pacemaker:ping
      parameters: {host_list: 192.0.2.1}
    - {clone: ping-clone, of: ping}
  constraints:
    - {location: ledger-prefers-ash, resource: ledger, node: ash, score: 100}
    - location: files-only-on-ash
      resource: files
      rules: [{score: -INFINITY, expressions: [{attribute: "#uname", operation: ne, value: ash}]}]
    - {order: files-before-web, first: files, then: web}
    - location: vip-needs-gateway
      resource: vip
      rules: [{score: -INFINITY, expressions: [{attribute: pingd, operation: lt, value: 1}]}]
    - {location: web-on-guest, resource: web, node: guest, score: 100}
    - {location: db-avoids-guest, resource: db-clone, node: guest, score: -INFINITY}
    - {colocation: vip-with-db, resource: vip, with: db-clone, withRole: Promoted, score: INFINITY}
  fencingLevels:
    - {level: ash-first, node: ash, index: 1, devices: [fence-ash]}
  fencing: {by: [controller]}

settings:
  waivers:
    - {rule: SHOP-1, reason: Shared storage is ordered., by: storage team, until: 2099-03-01}
scenarios:
  - {scenario: failover, steps: [[ash]], expect: {promoted: {db: elm}}}
  - {scenario: wrong, steps: [[ash]], expect: {runs: {vip: ash}}}
