quorate: 4
goals:
- services: [ingest]
  survive: [network]
topology:
  sites:
  - {name: dc}
  networks:
  - {name: ring0, purpose: cluster, subnet: 10.1.0.0/24}
  - {name: ring1, purpose: cluster, subnet: 10.1.1.0/24}
  - {name: oob, purpose: management, subnet: 10.1.9.0/24}
  - {name: lan, purpose: service, subnet: 10.1.2.0/24, bonded: true}
  switches:
  - name: swa
    place: dc
    networks: [ring0, lan]
  - name: swb
    place: dc
    networks: [ring1, lan]
  - name: swm
    place: dc
    networks: [oob]
  hosts:
  - name: kvm1
    place: dc
    hypervisor: KVM
    controller:
      address: 10.1.9.11
      port: {network: oob, through: swm}
    ports:
    - {network: ring0, through: swa, address: 10.1.0.11}
    - {network: ring1, through: swb, address: 10.1.1.11}
    - {network: lan, through: swa, address: 10.1.2.11}
    - {network: lan, through: swb}
  - name: kvm2
    place: dc
    hypervisor: KVM
    controller:
      address: 10.1.9.12
      port: {network: oob, through: swm}
    ports:
    - {network: ring0, through: swa, address: 10.1.0.12}
    - {network: ring1, through: swb, address: 10.1.1.12}
    - {network: lan, through: swa, address: 10.1.2.12}
    - {network: lan, through: swb}
  - name: edge1
    place: dc
    controller:
      address: 10.1.9.21
      port: {network: oob, through: swm}
    ports:
    - {network: lan, through: swa, address: 10.1.2.21}
cluster:
  name: trial
  corosync:
    links:
    - {number: 0, network: ring0}
    - {number: 1, network: ring1}
  nodes:
  - {node: kvm1}
  - {node: kvm2}
  properties: {stonith-enabled: 'true'}
  resourceDefaults: {resource-stickiness: 100}
  resources:
  - primitive: edge1
    agent: ocf:pacemaker:remote
    parameters: {server: 10.1.2.21, reconnect_interval: 60s}
  - primitive: fence-kvm1
    agent: stonith:fence_ipmilan
    parameters:
      ip: 10.1.9.11
      lanplus: 1
      username: fence
      password: {secret: bmc}
      pcmk_host_list: kvm1
      pcmk_delay_base: 10s
  - primitive: fence-kvm2
    agent: stonith:fence_ipmilan
    parameters:
      ip: 10.1.9.12
      lanplus: 1
      username: fence
      password: {secret: bmc}
      pcmk_host_list: kvm2
  - primitive: fence-edge1
    agent: stonith:fence_ipmilan
    parameters:
      ip: 10.1.9.21
      lanplus: 1
      username: fence
      password: {secret: bmc}
      pcmk_host_list: edge1
  - {primitive: ingest, agent: 'systemd:ingest'}
  constraints:
  - {location: ingest-edge1, resource: ingest, node: edge1, score: 100, discovery: exclusive}
