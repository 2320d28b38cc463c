quorate: 4

topology:
  sites:
    - {name: east}
    - {name: west}
    - {name: office}
  racks:
    - {name: rack-e, site: east}
    - {name: rack-w, site: west}
  networks:
    - {name: ring0, purpose: cluster}
    - {name: ring1, purpose: cluster}
    - {name: lan, purpose: service}
    - {name: mgmt, purpose: management}
    - {name: san, purpose: storage}
  switches:
    - {name: sw-1, place: rack-e, networks: [ring0, lan]}
    - {name: sw-2, place: rack-e, networks: [ring1, lan]}
    - {name: sw-m, place: rack-e, networks: [mgmt]}
    - {name: sw-w, place: rack-w, networks: [ring0]}
  hosts:
    - name: node1
      place: rack-e
      controller: {address: 10.0.9.1}
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.1}
        - {network: lan, through: sw-1, address: 10.0.2.1}
        - {network: lan}
    - name: node2
      place: rack-e
      controller: {address: 10.0.9.2, port: {network: ring0, through: sw-1}}
      ports:
        - {network: lan, through: sw-1, address: 10.0.2.2}
        - {network: lan}
        - {network: ring0, through: sw-1, address: 10.0.0.2}
    - name: spare
      place: rack-w
      ports: [{network: san}]

cluster:
  name: half
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.1, 10.0.1.1]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.2, 10.0.1.2]}
