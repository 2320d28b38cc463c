quorate: 5
goals:
  - {services: [db-clone], survive: [host, return, cold-start], loseData: false}
  - {services: [guest], survive: [host, return], within: 75}
  - {services: [shop], survive: [host, power, cold-start], within: 120}
  - {services: [mail], survive: [host]}

topology:
  sites:
    - {name: room-a}
  feeds:
    - {name: feed-a}
    - {name: feed-b}
  networks:
    - {name: ring0, purpose: cluster, subnet: 192.0.2.0/24}
    - {name: bmc, purpose: management, subnet: 198.51.100.0/24}
  switches:
    - {name: core, place: room-a, supplies: [{source: feed-a}, {source: feed-b}]}
  hosts:
    - name: ash
      place: room-a
      controller: {address: 198.51.100.11}
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: ring0, through: core, address: 192.0.2.11}]
    - name: elm
      place: room-a
      controller: {address: 198.51.100.12}
      ports: [{network: ring0, through: core, address: 192.0.2.12}]
    - name: oak
      place: room-a
      controller: {address: 198.51.100.13}
      ports: [{network: ring0, through: core, address: 192.0.2.13}]

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}]
  nodes:
    - {node: ash, nodeId: 1, machine: ash, addresses: [192.0.2.11]}
    - {node: elm, nodeId: 2, machine: elm, addresses: [192.0.2.12]}
    - {node: oak, nodeId: 3, machine: oak, addresses: [192.0.2.13]}
  resources:
    - primitive: fence-ash
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.11
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: ash
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-elm
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.12
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: elm
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-oak
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.13
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: oak
      operations: [{name: monitor, interval: 60s}]
    - primitive: db
      agent: ocf:heartbeat:pgsqlms
      operations:
        - {name: monitor, interval: 15s, timeout: 10s, role: Promoted}
        - {name: monitor, interval: 16s, timeout: 10s, role: Unpromoted}
      times: {start: 5, stop: 5, promote: 4, demote: 6}
    - {clone: db-clone, of: db, meta: {promotable: "true", notify: "true"}}
    - primitive: guest
      agent: ocf:heartbeat:VirtualDomain
      parameters: {config: /etc/libvirt/qemu/guest.xml, migration_transport: ssh}
      meta: {allow-migrate: "true"}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
        - {name: migrate_to, timeout: 120s}
        - {name: migrate_from, timeout: 60s}
      times: {migrate: 20, boot: 45}
    - primitive: vip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 192.0.2.80, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web
      agent: systemd:nginx
      operations:
        - {name: start, timeout: 100s}
        - {name: stop, timeout: 100s}
        - {name: monitor, interval: 60s, timeout: 100s}
      times: {grace: 15}
    - primitive: mail
      agent: ocf:heartbeat:postfix
      parameters: {config_dir: /var/spool/postfix/etc}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 60s, timeout: 20s}
    - primitive: spool
      agent: ocf:heartbeat:Filesystem
      parameters: {device: 192.0.2.20:/spool, directory: /var/spool/postfix, fstype: nfs}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 20s, timeout: 40s}
    - {group: shop, members: [vip, web]}
  constraints:
    - {order: spool-before-mail, first: spool, then: mail}

settings:
  waivers:
    - {rule: GOAL-01, object: elm, reason: The provider supplies two feeds., failure: assumed:supply}
scenarios:
  - {scenario: power returns, steps: [[cold-start]], expect: {runs: {shop: any}}}
  - {scenario: oak stays down, steps: [[cold-start-without:oak]], expect: {runs: {shop: any}}}
