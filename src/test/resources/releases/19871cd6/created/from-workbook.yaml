quorate: 4

topology:
  racks:
    - {name: rack-a}
    - {name: rack-b}
  pdus:
    - {name: pdu-a1, rack: rack-a}
    - {name: pdu-a2, rack: rack-a}
    - {name: pdu-b1, rack: rack-b}
    - {name: pdu-b2, rack: rack-b}
  networks:
    - {name: ring0, purpose: cluster}
  switches:
    - {name: leaf-a, networks: [ring0], uplinks: [spine]}
    - {name: leaf-b, networks: [ring0], uplinks: [spine]}
    - {name: spine}
  hosts:
    - name: oss01
      place: rack-a
      controller: {address: 198.51.100.11}
      supplies: [{source: pdu-a1, outlet: 1}, {source: pdu-a2, outlet: 1}]
      ports: [{network: ring0, through: leaf-a, address: 192.0.2.11}]
    - name: oss02
      place: rack-a
      controller: {address: 198.51.100.12}
      supplies: [{source: pdu-a1, outlet: 2}, {source: pdu-a2, outlet: 2}]
      ports: [{network: ring0, through: leaf-a, address: 192.0.2.12}]
    - name: oss03
      place: rack-b
      controller: {address: 198.51.100.13}
      supplies: [{source: pdu-b1, outlet: 1}, {source: pdu-b2, outlet: 1}]
      ports: [{network: ring0, through: leaf-b, address: 192.0.2.13}]
    - name: oss04
      place: rack-b
      supplies: [{source: pdu-b1, outlet: 2}, {source: pdu-b2, outlet: 2}]
      ports: [{network: ring0, through: leaf-b, address: 192.0.2.14}]

cluster:
  name: storage
  corosync:
    links: [{number: 0, network: ring0}]
  nodes:
    - {node: oss01, nodeId: 1, machine: oss01, addresses: [192.0.2.11], attributes: {failover-pair: pair-1}}
    - {node: oss02, nodeId: 2, machine: oss02, addresses: [192.0.2.12], attributes: {failover-pair: pair-2}}
    - {node: oss03, nodeId: 3, machine: oss03, addresses: [192.0.2.13], attributes: {failover-pair: pair-1}}
    - {node: oss04, nodeId: 4, machine: oss04, addresses: [192.0.2.14], attributes: {failover-pair: pair-2}}
