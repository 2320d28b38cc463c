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
    - name: node3
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.13}
      supplies: [{source: pdu-a, outlet: 3}, {source: pdu-b, outlet: 3}]
      ports: [{network: ring0, address: 10.0.0.13}]

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13]}
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2,node3"}
      operations: [{name: monitor, interval: 60s}]
