quorate: 2

topology:
  pdus:
    - {name: pdu-a, address: 10.0.9.21}
    - {name: pdu-b, address: 10.0.9.22}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
  hosts:
    - name: node1..node2
      watchdog: /dev/watchdog
      controller: {address: "10.0.9.{n+10}"}
      supplies: [{source: pdu-a, outlet: "{n}"}, {source: pdu-b, outlet: "{n}"}]
      ports: [{network: ring0, address: "10.0.0.{n+10}"}]

cluster:
  name: shop
  nodes:
    - {node: node1..node2}
  fencing: {by: [controller]}
