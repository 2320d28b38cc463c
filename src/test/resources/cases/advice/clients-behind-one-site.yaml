quorate: 6
design: {title: clients-behind-one-site, pacemaker: "2.1"}
goals:
  - {survive: [host, site]}
topology:
  sites: [{name: ulm}, {name: kiel}]
  siteLinks: [{name: dwdm, from: ulm, to: kiel}]
  networks:
    - {name: hb0, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: oob, purpose: management, subnet: 10.1.9.0/24}
  switches:
    - {name: sw-ulm, place: ulm, networks: [hb0, oob]}
    - {name: sw-kiel, place: kiel, networks: [hb0, oob], uplinks: [sw-ulm]}
  hosts:
    - {name: lb1, place: ulm, watchdog: /dev/watchdog, controller: {address: 10.1.9.11, port: {network: oob, through: sw-ulm}}, ports: [{network: hb0, through: sw-ulm, address: 10.1.0.11}]}
    - {name: lb2, place: kiel, watchdog: /dev/watchdog, controller: {address: 10.1.9.12, port: {network: oob, through: sw-kiel}}, ports: [{network: hb0, through: sw-kiel, address: 10.1.0.12}]}
    - {name: arbiter, place: ulm, ports: [{network: hb0, through: sw-ulm, address: 10.1.0.50}]}
cluster:
  name: metro
  corosync: {links: [{number: 0, network: hb0}]}
  quorumDevices:
    - {name: qdevice, place: arbiter, options: {votes: 1}, net: {host: 10.1.0.50, algorithm: ffsplit}}
  sbd: {options: {SBD_WATCHDOG_DEV: /dev/watchdog, SBD_WATCHDOG_TIMEOUT: 35}}
  nodes: [{node: lb1}, {node: lb2}]
  properties: {stonith-enabled: "true", stonith-watchdog-timeout: 70s}
  resourceDefaults: {resource-stickiness: 100}
  fencing: {by: [controller, watchdog]}
  resources:
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.1.0.80, cidr_netmask: 24}}
    - {primitive: haproxy, agent: "systemd:haproxy"}
    - {group: front, members: [vip, haproxy]}
