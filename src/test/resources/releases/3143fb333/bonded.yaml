quorate: 1

topology:
  networks:
    - {name: ring0, purpose: cluster, bonded: true}
  switches:
    - {name: tor1, networks: [ring0]}
    - {name: tor2, networks: [ring0]}
    - {name: tor3, networks: [ring0]}
  hosts:
    - name: db1
      ports:
        - {network: ring0, through: tor1, address: 192.0.2.11}
        - {network: ring0, through: tor2}
        - {network: ring0, through: tor3}

cluster:
  name: cluster
  corosync:
    links: [{number: 0, network: ring0}]
  nodes:
    - {node: db1, nodeId: 1, machine: db1, addresses: [192.0.2.11]}
