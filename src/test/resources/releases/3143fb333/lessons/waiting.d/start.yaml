quorate: 1

design:
  title: "Three nodes, two fence devices"
  pacemaker: "2.1"

topology:
  sites:
    - {name: hall}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
  hosts:
    - name: node1
      place: hall
      controller: {address: 10.0.9.11}
      ports: [{network: ring0, address: 10.0.0.11}, {network: ring1, address: 10.0.1.11}]
    - name: node2
      place: hall
      controller: {address: 10.0.9.12}
      ports: [{network: ring0, address: 10.0.0.12}, {network: ring1, address: 10.0.1.12}]
    - name: node3
      place: hall
      controller: {address: 10.0.9.13}
      ports: [{network: ring0, address: 10.0.0.13}, {network: ring1, address: 10.0.1.13}]

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13]}
  properties: {stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 1000}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        pcmk_host_list: node1
        username: fencing
        password: {secret: bmc-password}
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        pcmk_host_list: node2
        username: fencing
        password: {secret: bmc-password}
      operations: [{name: monitor, interval: 60s}]
    - primitive: web
      agent: ocf:heartbeat:apache
      operations: [{name: monitor, interval: 30s, timeout: 30s}, {name: start, timeout: 40s}, {name: stop, timeout: 60s}]
  constraints:
    - {location: web-on-node3, resource: web, node: node3, score: 100}
