quorate: 2

topology:
  pdus:
    - {name: pdu-a, address: 10.0.9.21}
    - {name: pdu-b, address: 10.0.9.22}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
  hosts:
    - name: node1..node3
      watchdog: /dev/watchdog
      controller: {address: "10.0.9.{n+10}"}
      supplies: [{source: pdu-a, outlet: "{n}"}, {source: pdu-b, outlet: "{n}"}]
      ports: [{network: ring0, address: "10.0.0.{n+10}"}]
    - name: remote1
      watchdog: /dev/watchdog
      supplies: [{source: pdu-a, outlet: 4}, {source: pdu-a, outlet: 5}]
    - name: remote2
      controller: {address: 10.0.9.15}
      supplies: [{source: pdu-a, outlet: 6}, {source: pdu-b}]

cluster:
  name: shop
  nodes:
    - {node: node1..node3}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - {primitive: remote1..remote2, agent: "ocf:pacemaker:remote", parameters: {server: "10.0.0.{n+13}"}}
    - {primitive: fence-node2, agent: "stonith:fence_ilo5", parameters: {ip: 10.0.9.12, pcmk_host_list: node2}}
  fencingLevels:
    - {level: only-bmc, node: node3, index: 1, devices: [fence-node3]}
  fencing: {by: [controller, pdus, watchdog]}
