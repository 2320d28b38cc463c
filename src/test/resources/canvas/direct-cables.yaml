quorate: 8
topology:
  sites: [{name: east}]
  racks: [{name: r1, site: east}, {name: r2, site: east}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: drbd, purpose: storage, subnet: 10.0.2.0/24}
  switches:
    - {name: sw1, place: east, networks: [lan]}
  hosts:
    - name: ctl1
      place: r1
      ports:
        - {network: lan, through: sw1, address: 10.0.0.1}
        - {network: ring1, through: ctl2, address: 10.0.1.1}
        - {network: drbd, through: ctl2, address: 10.0.2.1}
    - name: ctl2
      place: r2
      ports:
        - {network: lan, through: sw1, address: 10.0.0.2}
        - {network: ring1, through: ctl1, address: 10.0.1.2}
        - {network: drbd, through: ctl1, address: 10.0.2.2}
cluster:
  name: studio
  nodes:
    - {node: ctl1..ctl2}
