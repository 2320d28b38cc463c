# Two rooms and a witness. Every fact is stated, and the service survives each single failure.
quorate: 6
design: {pacemaker: 2.1.7}
topology:
  sites: [{name: east}, {name: west}, {name: lobby}]
  siteLinks:
    - {name: east-west, from: east, to: west}
    - {name: east-lobby, from: east, to: lobby}
    - {name: west-lobby, from: west, to: lobby}
  racks: [{name: rack1, site: east}, {name: rack2, site: west}]
  feeds: [{name: feed-a1, site: east}, {name: feed-b1, site: east}, {name: feed-a2, site: west}, {name: feed-b2, site: west}]
  pdus:
    - {name: pdu-a1..pdu-a2, rack: "rack{n}", feed: "feed-a{n}", address: "10.0.9.2{n}", port: {network: mgmt, through: "sw-m{n}"}}
    - {name: pdu-b1..pdu-b2, rack: "rack{n}", feed: "feed-b{n}", address: "10.0.9.3{n}", port: {network: mgmt, through: "sw-m{n}"}}
  networks:
    - {name: ring, purpose: cluster, subnet: 10.0.0.0/24, bonded: true}
    - {name: lan, purpose: service, subnet: 10.0.1.0/24, bonded: true}
    - {name: san, purpose: storage, subnet: 10.0.2.0/24, bonded: true}
    - {name: mgmt, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - {name: sw-a1..sw-a2, place: "rack{n}", networks: [ring, lan, san], supplies: [{source: "pdu-a{n}"}, {source: "pdu-b{n}"}]}
    - {name: sw-b1..sw-b2, place: "rack{n}", networks: [ring, lan, san], supplies: [{source: "pdu-a{n}"}, {source: "pdu-b{n}"}]}
    - {name: sw-m1..sw-m2, place: "rack{n}", networks: [mgmt], supplies: [{source: "pdu-a{n}"}, {source: "pdu-b{n}"}]}
  storage:
    - name: array1
      place: rack1
      luns: [{name: data, device: /dev/mapper/data, mirrors: [array2], witness: lobby}]
      supplies: [{source: pdu-a1}, {source: pdu-b1}]
      ports: [{network: san, through: sw-a1}, {network: san, through: sw-b1}]
    - name: array2
      place: rack2
      supplies: [{source: pdu-a2}, {source: pdu-b2}]
      ports: [{network: san, through: sw-a2}, {network: san, through: sw-b2}]
  hosts:
    - name: n1..n2
      place: rack{n}
      watchdog: /dev/watchdog
      controller: {address: "10.0.9.1{n}", port: {network: mgmt, through: "sw-m{n}"}}
      supplies: [{source: "pdu-a{n}", outlet: 1}, {source: "pdu-b{n}", outlet: 1}]
      ports:
        - {network: ring, through: "sw-a{n}", address: "10.0.0.1{n}"}
        - {network: ring, through: "sw-b{n}"}
        - {network: lan, through: "sw-a{n}", address: "10.0.1.1{n}"}
        - {network: lan, through: "sw-b{n}"}
        - {network: san, through: "sw-a{n}"}
        - {network: san, through: "sw-b{n}"}
cluster:
  name: shop
  corosync: {links: [{number: 0, network: ring}]}
  quorumDevices:
    - {name: qnetd, place: lobby, net: {host: qnetd.example.org, algorithm: ffsplit}, options: {votes: 1, sync_timeout: 15000, timeout: 5000}}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 20, SBD_DELAY_START: "yes"}}
  nodes: [{node: n1..n2}]
  properties: {stonith-watchdog-timeout: 40s, stonith-timeout: 100s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.1.80, cidr_netmask: 24}}
    - {primitive: pg, agent: "ocf:heartbeat:pgsql", times: {start: 20}}
    - {group: db, members: [fs, vip, pg]}
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}
