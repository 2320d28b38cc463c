quorate: 4
design: {title: two-rooms, pacemaker: 2.1.7}
goals:
  - {survive: [host, site]}
topology:
  sites:
    - {name: east}
    - {name: west}
  siteLinks:
    - {name: east-west, from: east, to: west, roundTrip: 0.5}
  networks:
    - {name: ring0, purpose: cluster, subnet: 172.20.10.0/24}
    - {name: ring1, purpose: cluster, subnet: 172.20.11.0/24}
    - {name: lan, purpose: service, subnet: 172.20.20.0/24, bonded: true}
    - {name: mgmt, purpose: management, subnet: 172.20.90.0/24}
  switches:
    - {name: east-a, place: east, networks: [ring0, lan]}
    - {name: east-b, place: east, networks: [ring1, lan]}
    - {name: east-m, place: east, networks: [mgmt]}
    - {name: west-a, place: west, networks: [ring0, lan]}
    - {name: west-b, place: west, networks: [ring1, lan]}
    - {name: west-m, place: west, networks: [mgmt]}
  hosts:
    - {name: n1, place: east, watchdog: /dev/watchdog, controller: {address: 172.20.90.11, port: {network: mgmt, through: east-m}}, ports: [{network: ring0, through: east-a, address: 172.20.10.11}, {network: ring1, through: east-b, address: 172.20.11.11}, {network: lan, through: east-a, address: 172.20.20.11}, {network: lan, through: east-b}]}
    - {name: n2, place: west, watchdog: /dev/watchdog, controller: {address: 172.20.90.12, port: {network: mgmt, through: west-m}}, ports: [{network: ring0, through: west-a, address: 172.20.10.12}, {network: ring1, through: west-b, address: 172.20.11.12}, {network: lan, through: west-a, address: 172.20.20.12}, {network: lan, through: west-b}]}
cluster:
  name: prod
  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}], totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  quorumDevices:
    - {name: qnetd, net: {host: qnetd.example.org, algorithm: ffsplit}, options: {votes: 1, sync_timeout: 15000, timeout: 5000}}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 20, SBD_DELAY_START: 'yes'}}
  nodes:
    - {node: n1, nodeId: 1}
    - {node: n2, nodeId: 2}
  properties: {stonith-watchdog-timeout: 40s, stonith-timeout: 100s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 172.20.20.80, cidr_netmask: 24}}
    - {primitive: httpd, agent: 'ocf:heartbeat:apache', parameters: {configfile: /etc/httpd/conf/httpd.conf}}
    - {group: shop, members: [vip, httpd]}
  fencing: {by: [controller, watchdog], secret: bmc-password}
