# The design in goals-light.png. All paths to the array use sw-san.
quorate: 9
design: {pacemaker: 2.1.8}
goals:
  - {services: [shop], survive: [crash, host, network, power, rack], within: 120}
  - {services: [workers], survive: [crash, host, rack], instances: 2}
  - {survive: [crash, host, network], within: 180}
topology:
  sites:
    - {name: hall}
  racks:
    - {name: rack-1, site: hall}
    - {name: rack-2, site: hall}
    - {name: rack-3, site: hall}
  feeds:
    - {name: feed-a}
    - {name: feed-b}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: mgmt, purpose: management, subnet: 10.0.9.0/24}
    - {name: iscsi, purpose: storage, subnet: 10.0.4.0/24}
  switches:
    - {name: sw0, place: hall, networks: [ring0], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw1, place: hall, networks: [ring1], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-mgmt, place: hall, networks: [mgmt], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-san, place: hall, networks: [iscsi], supplies: [{source: feed-a}, {source: feed-b}]}
  storage:
    - {name: array-a, place: hall, supplies: [{source: feed-a}, {source: feed-b}], protocol: iSCSI, luns: [{name: lun-shop, device: /dev/mapper/data}], ports: [{network: iscsi, through: sw-san}]}
  hosts:
    - {name: n1, place: rack-1, watchdog: /dev/watchdog, supplies: [{source: feed-a}, {source: feed-b}], controller: {address: 10.0.9.1, port: {network: mgmt, through: sw-mgmt}}, ports: [{network: ring0, through: sw0, address: 10.0.0.1}, {network: ring1, through: sw1, address: 10.0.1.1}, {network: iscsi, through: sw-san}]}
    - {name: n2, place: rack-2, watchdog: /dev/watchdog, supplies: [{source: feed-a}, {source: feed-b}], controller: {address: 10.0.9.2, port: {network: mgmt, through: sw-mgmt}}, ports: [{network: ring0, through: sw0, address: 10.0.0.2}, {network: ring1, through: sw1, address: 10.0.1.2}, {network: iscsi, through: sw-san}]}
    - {name: n3, place: rack-3, watchdog: /dev/watchdog, supplies: [{source: feed-a}, {source: feed-b}], controller: {address: 10.0.9.3, port: {network: mgmt, through: sw-mgmt}}, ports: [{network: ring0, through: sw0, address: 10.0.0.3}, {network: ring1, through: sw1, address: 10.0.1.3}, {network: iscsi, through: sw-san}]}
cluster:
  name: demo
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5, SBD_DELAY_START: 120}}
  nodes:
    - {node: n1}
    - {node: n2}
    - {node: n3}
  properties: {stonith-watchdog-timeout: 10s}
  resourceDefaults: {resource-stickiness: 100}
  fencing: {by: [controller, watchdog]}
  resources:
    - {primitive: shop-app, agent: 'systemd:app'}
    - {primitive: shop-fs, agent: 'ocf:heartbeat:Filesystem', parameters: {device: /dev/mapper/data, directory: /srv/data, fstype: xfs}}
    - {group: shop, members: [shop-fs, shop-app]}
    - {primitive: web1, agent: 'systemd:web1'}
    - {primitive: web2, agent: 'systemd:web2'}
    - {primitive: web3, agent: 'systemd:web3'}
    - {primitive: web4, agent: 'systemd:web4'}
    - {primitive: web5, agent: 'systemd:web5'}
    - {primitive: web6, agent: 'systemd:web6'}
    - {primitive: orders-db, agent: 'ocf:heartbeat:pgsql'}
    - {primitive: worker, agent: 'systemd:worker'}
    - {clone: workers, of: worker}
