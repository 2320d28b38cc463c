quorate: 2

topology:
  hosts:
    - {name: node1..node3, watchdog: /dev/watchdog}
    - name: oak
      watchdog: /dev/watchdog

cluster:
  name: edge
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1..node3, addresses: ["192.0.2.{n}"]}
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - primitive: oak
      agent: ocf:pacemaker:remote
      parameters: {server: 192.0.2.13}
