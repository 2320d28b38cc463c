quorate: 4
design: {title: overcommitted, pacemaker: 2.1.7}
goals:
  - {survive: [host]}
topology:
  networks:
    - {name: ring0, purpose: cluster, subnet: 172.20.10.0/24}
    - {name: ring1, purpose: cluster, subnet: 172.20.11.0/24}
    - {name: lan, purpose: service, subnet: 172.20.20.0/24, bonded: true}
    - {name: mgmt, purpose: management, subnet: 172.20.90.0/24}
  storage: [{name: san}]
  hosts:
    - {name: n1, cores: 32, memory: 65536, controller: {address: 172.20.90.11}, ports: [{network: ring0, address: 172.20.10.11}, {network: ring1, address: 172.20.11.11}, {network: lan, address: 172.20.20.11}], hypervisor: KVM}
    - {name: n2, cores: 32, memory: 65536, controller: {address: 172.20.90.12}, ports: [{network: ring0, address: 172.20.10.12}, {network: ring1, address: 172.20.11.12}, {network: lan, address: 172.20.20.12}], hypervisor: KVM}
  virtualMachines:
    - {name: erp1, cores: 4, memory: 49152, storage: [san]}
    - {name: erp2, cores: 4, memory: 49152, storage: [san]}
cluster:
  name: prod
  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}], totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  nodes:
    - {node: n1, nodeId: 1}
    - {node: n2, nodeId: 2}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: vm-erp1, agent: 'ocf:heartbeat:VirtualDomain', parameters: {config: /etc/pacemaker/erp1.xml}, machine: erp1}
    - {primitive: vm-erp2, agent: 'ocf:heartbeat:VirtualDomain', parameters: {config: /etc/pacemaker/erp2.xml}, machine: erp2}
  fencing: {by: [controller], secret: bmc-password}
settings:
  waivers:
    - {rule: CAP-01, reason: More memory is on order.}
