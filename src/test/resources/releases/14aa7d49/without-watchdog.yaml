quorate: 6

topology:
  sites:
    - {name: east, gateway: true}
    - {name: west, gateway: false}
    - {name: north}
  networks:
    - {name: ring0, purpose: cluster, subnet: 192.0.2.0/24}
  switches:
    - {name: core, place: east}
    - {name: edge, place: west, uplinks: [core]}
  storage:
    - name: array-a
      place: east
      luns: [{name: data, device: /dev/mapper/data, mirrors: [array-b], witness: north}]
    - {name: array-b, place: west}
  hosts:
    - name: ash
      place: east
      watchdog: /dev/watchdog
      controller: {address: 192.0.2.111, sharedPort: 1}
      ports: [{network: ring0, through: core, address: 192.0.2.11}]
      interfaces: {lo: 127.0.0.1/8, eth0: 192.0.2.11/24 2001:db8::11/64}
      resolves: {elm: 192.0.2.12}
    - name: elm
      place: west
      watchdog: /dev/watchdog
      controller: {address: 192.0.2.112}
      ports: [{network: ring0, through: edge, address: 192.0.2.12}]
    - name: oak
      place: east
      watchdog: /dev/watchdog
      controller: {address: 192.0.2.113}
      ports: [{network: ring0, through: core, address: 192.0.2.13}]
  virtualMachines:
    - {name: guest, cores: 2, memory: 2048, interfaces: {eth0: 192.0.2.21/24}, resolves: {ash: 192.0.2.11}}

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: ash, nodeId: 1, machine: ash, addresses: [192.0.2.11]}
    - {node: elm, nodeId: 2, machine: elm, addresses: [192.0.2.12]}
    - {entry: oak, platform: "Debian 12, Pacemaker 2.1.5"}
    - {entry: guest, platform: "x86_64, Debian 12"}
  resources:
    - primitive: fence-ash
      agent: stonith:fence_ipmilan
      parameters:
        ip: 192.0.2.111
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_delay_base: 10s
        pcmk_host_list: ash
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-elm
      agent: stonith:fence_ipmilan
      parameters:
        ip: 192.0.2.112
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: elm
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-oak
      agent: stonith:fence_ipmilan
      parameters:
        ip: 192.0.2.113
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: oak
      operations: [{name: monitor, interval: 60s}]
    - primitive: oak
      agent: ocf:pacemaker:remote
      machine: oak
      parameters: {server: 192.0.2.13}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 60s, timeout: 30s}
    - primitive: vm-guest
      agent: ocf:heartbeat:VirtualDomain
      machine: guest
      parameters: {config: /etc/libvirt/qemu/guest.xml}
      meta: {remote-node: guest, remote-addr: 192.0.2.21}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
    - primitive: db
      agent: ocf:pacemaker:Dummy
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: cache
      agent: ocf:pacemaker:Dummy
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: mail
      agent: ocf:pacemaker:Dummy
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
  constraints:
    - {order: db-before-web, first: db, then: web}
    - {order: cache-before-mail, first: cache, then: mail}
    - {location: db-on-ash, resource: db, node: ash, score: INFINITY, discovery: exclusive}
