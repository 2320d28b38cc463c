quorate: 1

topology:
  hosts:
    - name: node1
      watchdog: /dev/watchdog
    - name: node2
      watchdog: /dev/watchdog
    - name: node3
      watchdog: /dev/watchdog
    - name: oak
      watchdog: /dev/watchdog

cluster:
  name: edge
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [192.0.2.1]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [192.0.2.2]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [192.0.2.3]}
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - primitive: oak
      agent: ocf:pacemaker:remote
      machine: oak
      parameters: {server: 192.0.2.13}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 60s, timeout: 30s}
