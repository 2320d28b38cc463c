quorate: 5
goals:
  - {survive: [crash, host, network, power, rack], within: 300}
topology:
  sites: [{name: barn}]
  racks: [{name: bay1..bay3, site: barn}]
  feeds: [{name: red, site: barn, letter: A}, {name: blue, site: barn, letter: B}]
  pdus:
    - {name: red1..red3, rack: "bay{n}", feed: red, outlets: 12}
    - {name: blue1..blue3, rack: "bay{n}", feed: blue, outlets: 12}
  networks:
    - {name: beat0, purpose: cluster, subnet: 172.24.0.0/24}
    - {name: beat1, purpose: cluster, subnet: 172.24.1.0/24}
    - {name: front, purpose: service, subnet: 172.24.2.0/24, bonded: true}
    - {name: ipmi, purpose: management, subnet: 172.24.9.0/24}
  switches:
    - {name: east, place: bay1, networks: [beat0, front, ipmi], uplinks: [west], supplies: [{source: red1, outlet: 9}, {source: blue1, outlet: 9}]}
    - {name: west, place: bay2, networks: [beat1, front, ipmi], uplinks: [east], supplies: [{source: red2, outlet: 9}, {source: blue2, outlet: 9}]}
  hosts:
    - name: hide1
      place: bay1
      watchdog: /dev/watchdog
      supplies: [{source: red1, outlet: 1}, {source: blue1, outlet: 1}]
      controller: {address: 172.24.9.1, port: {network: ipmi, through: east}}
      ports:
        - {network: beat0, through: east, address: 172.24.0.1}
        - {network: beat1, through: west, address: 172.24.1.1}
        - {network: front, through: east, address: 172.24.2.1}
        - {network: front, through: west}
    - name: hide2
      place: bay2
      watchdog: /dev/watchdog
      supplies: [{source: red2, outlet: 1}, {source: blue2, outlet: 1}]
      controller: {address: 172.24.9.2, port: {network: ipmi, through: east}}
      ports:
        - {network: beat0, through: east, address: 172.24.0.2}
        - {network: beat1, through: west, address: 172.24.1.2}
        - {network: front, through: east, address: 172.24.2.2}
        - {network: front, through: west}
    - name: hide3
      place: bay3
      watchdog: /dev/watchdog
      supplies: [{source: red3, outlet: 1}, {source: blue3, outlet: 1}]
      controller: {address: 172.24.9.3, port: {network: ipmi, through: east}}
      ports:
        - {network: beat0, through: east, address: 172.24.0.3}
        - {network: beat1, through: west, address: 172.24.1.3}
        - {network: front, through: east, address: 172.24.2.3}
        - {network: front, through: west}
cluster:
  name: tannery
  corosync:
    links: [{number: 0, network: beat0}, {number: 1, network: beat1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 5}}
  nodes: [{node: hide1..hide3}]
  properties: {stonith-enabled: "true", stonith-watchdog-timeout: 10s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: ledger-ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 172.24.2.50, cidr_netmask: 24}}
    - {primitive: ledger-app, agent: "systemd:ledger"}
    - {group: ledger, members: [ledger-ip, ledger-app]}
  fencing: {by: [controller, watchdog], secret: ipmi}
