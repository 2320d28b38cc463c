quorate: 7
goals:
  - {services: [ledger], survive: [host]}

topology:
  sites:
    - {name: hall}
  networks:
    - {name: lan, purpose: cluster, subnet: 192.0.2.0/24}
  switches:
    - {name: core1, place: hall, networks: [lan], uplinks: [core2]}
    - {name: core2, place: hall, networks: [lan], uplinks: [core1]}
  hosts:
    - name: ash
      place: hall
      controller: {address: 198.51.100.11}
      ports: [{network: lan, through: core1, address: 192.0.2.11}, {network: lan, through: core2}]
    - name: elm
      place: hall
      controller: {address: 198.51.100.12}
      ports: [{network: lan, through: core2, address: 192.0.2.12}, {network: lan, through: core1}]

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: lan}]
  nodes:
    - {node: ash, nodeId: 1, machine: ash, addresses: [192.0.2.11]}
    - {node: elm, nodeId: 2, machine: elm, addresses: [192.0.2.12]}
  resources:
    - primitive: fence-ash
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.11
        lanplus: 1
        username: fencing
        password: {secret: fencing-password}
        pcmk_delay_base: 10s
        pcmk_host_list: ash
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-elm
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.12
        lanplus: 1
        username: fencing
        password: {secret: fencing-password}
        pcmk_host_list: elm
      operations: [{name: monitor, interval: 60s}]
    - primitive: ledger
      agent: ocf:shop:ledger
      operations: [{name: monitor, interval: 60s}]
    - primitive: vm-till
      agent: ocf:heartbeat:VirtualDomain
      parameters: {config: /etc/libvirt/qemu/till.xml}
      meta: {remote-node: till}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
