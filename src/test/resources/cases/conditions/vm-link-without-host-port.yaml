quorate: 4
design: {title: vm-link-without-host-port, pacemaker: 2.1.7}
topology:
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
  switches:
    - {name: sw0, networks: [ring0]}
    - {name: sw1, networks: [ring1]}
  hosts:
    - {name: h1, ports: [{network: ring0, through: sw0}]}
    - {name: h2, ports: [{network: ring0, through: sw0}]}
    - {name: h3, ports: [{network: ring0, through: sw0}]}
  virtualMachines:
    - {name: v1, host: h1, ports: [{network: ring0, address: 10.0.0.1}, {network: ring1, address: 10.0.1.1}]}
    - {name: v2, host: h2, ports: [{network: ring0, address: 10.0.0.2}, {network: ring1, address: 10.0.1.2}]}
    - {name: v3, host: h3, ports: [{network: ring0, address: 10.0.0.3}, {network: ring1, address: 10.0.1.3}]}
cluster:
  name: demo
  sbd: {}
  properties: {stonith-watchdog-timeout: 10}
  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}]}
  nodes:
    - {node: n1, machine: v1, addresses: [10.0.0.1, 10.0.1.1]}
    - {node: n2, machine: v2, addresses: [10.0.0.2, 10.0.1.2]}
    - {node: n3, machine: v3, addresses: [10.0.0.3, 10.0.1.3]}
  resources:
    - {primitive: web, agent: 'ocf:pacemaker:Dummy', operations: [{name: monitor, interval: 10s}]}
goals:
  - {services: [web], survive: [network]}
