quorate: 1

topology:
  pdus:
    - {name: pdu-a, address: 10.0.9.21}
    - {name: pdu-b, address: 10.0.9.22}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
  hosts:
    - name: node1
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.11}
      supplies: [{source: pdu-a, outlet: 1}, {source: pdu-b, outlet: 1}]
      ports: [{network: ring0, address: 10.0.0.11}]
    - name: node2
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.12}
      supplies: [{source: pdu-a, outlet: 2}, {source: pdu-b, outlet: 2}]
      ports: [{network: ring0, address: 10.0.0.12}]

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}]
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12]}
  resources:
    - primitive: fence-pdu-a
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.21, community: {secret: pdu-community}, pcmk_host_map: node1:1;node2:2}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a}
    - primitive: fence-pdu-b
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.22, community: {secret: pdu-community}, pcmk_host_map: node1:1;node2:2}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b}
  fencingLevels:
    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-pdu-a, fence-pdu-b]}
    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-pdu-a, fence-pdu-b]}
