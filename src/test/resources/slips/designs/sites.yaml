# Two nodes with diskless SBD in two sites, and a quorum device in a third.
quorate: 7
goals: [{services: [web], survive: [crash, host, site], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  sites: [{name: site1..site3, gateway: true}]
  siteLinks: [{name: link1, from: site1, to: site2}, {name: link2, from: site2, to: site3}, {name: link3, from: site3, to: site1}]
  switches: [{name: sw1..sw2, place: "site{n}", networks: [lan]}]
  hosts:
    - {name: n1..n2, place: "site{n}", watchdog: /dev/watchdog, ports: [{network: lan, through: "sw{n}", address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  quorumDevices: [{name: qdevice, place: site3, options: {votes: 1}, net: {host: 10.1.0.50, algorithm: ffsplit}}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 35}}
  nodes: [{node: n1..n2}]
  properties: {stonith-watchdog-timeout: 70s, stonith-timeout: 120s}
  resources:
    - {primitive: web, agent: "systemd:nginx"}
