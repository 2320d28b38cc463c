quorate: 4
design: {pacemaker: 2.1.7}
goals:
  - {survive: [site]}
topology:
  sites:
    - {name: east}
    - {name: west}
    - {name: lobby}
  siteLinks:
    - {name: east-lobby, from: east, to: lobby}
    - {name: west-lobby, from: west, to: lobby}
    - {name: east-west, from: east, to: west, roundTrip: 0.5}
  switches:
    - {name: sw-east, place: east, networks: [ring0, ring1]}
    - {name: sw-west, place: west, networks: [ring0, ring1], uplinks: [sw-east]}
  networks:
    - {name: ring0, purpose: cluster, subnet: 172.20.10.0/24}
    - {name: ring1, purpose: cluster, subnet: 172.20.11.0/24}
    - {name: lan, purpose: service, subnet: 172.20.20.0/24, bonded: true}
    - {name: mgmt, purpose: management, subnet: 172.20.90.0/24}
  hosts:
    - {name: n1, place: east, watchdog: /dev/watchdog, controller: {address: 172.20.90.11}, ports: [{network: ring0, address: 172.20.10.11}, {network: ring1, address: 172.20.11.11}, {network: lan, address: 172.20.20.11}]}
    - {name: n2, place: west, watchdog: /dev/watchdog, controller: {address: 172.20.90.12}, ports: [{network: ring0, address: 172.20.10.12}, {network: ring1, address: 172.20.11.12}, {network: lan, address: 172.20.20.12}]}
cluster:
  name: prod
  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}], totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  quorumDevices:
    - {name: qnetd, place: lobby, net: {host: qnetd.example.org, algorithm: ffsplit}, options: {votes: 1, sync_timeout: 15000, timeout: 5000}}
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
