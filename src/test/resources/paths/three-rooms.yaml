# A sound design with all its cabling: one node in each room, and separate links for the BMCs.
quorate: 4
design: {pacemaker: 2.1.8}
topology:
  sites: [{name: a}, {name: b}, {name: c}]
  siteLinks:
    - {name: first-ab, from: a, to: b, networks: [ring0, public, san]}
    - {name: second-ab, from: a, to: b, networks: [ring1, san]}
    - {name: oob-ab, from: a, to: b, networks: [mgmt]}
    - {name: first-bc, from: b, to: c, networks: [ring0, public, san]}
    - {name: second-bc, from: b, to: c, networks: [ring1, san]}
    - {name: oob-bc, from: b, to: c, networks: [mgmt]}
    - {name: first-ac, from: a, to: c, networks: [ring0, public, san]}
    - {name: second-ac, from: a, to: c, networks: [ring1, san]}
    - {name: oob-ac, from: a, to: c, networks: [mgmt]}
  feeds: [{name: feed-a}, {name: feed-b}]
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: mgmt, purpose: management, subnet: 10.0.9.0/24}
    - {name: public, purpose: service, subnet: 192.0.2.0/24}
    - {name: san, purpose: storage}
  switches:
    - {name: sw0-a, place: a, networks: [ring0, public, san]}
    - {name: sw1-a, place: a, networks: [ring1, san]}
    - {name: mgmt-a, place: a, networks: [mgmt], uplinks: [mgmt-b]}
    - {name: sw0-b, place: b, networks: [ring0, public, san]}
    - {name: sw1-b, place: b, networks: [ring1, san]}
    - {name: mgmt-b, place: b, networks: [mgmt], uplinks: [mgmt-c]}
    - {name: sw0-c, place: c, networks: [ring0, public, san]}
    - {name: sw1-c, place: c, networks: [ring1, san]}
    - {name: mgmt-c, place: c, networks: [mgmt], uplinks: [mgmt-a]}
  storage:
    - name: array-a
      place: a
      luns: [{name: sbd, device: /dev/disk/by-id/sbd, mirrors: [array-b]}]
      ports: [
        {network: san, through: sw0-a},
        {network: san, through: sw1-a},
        ]
    - name: array-b
      place: b
      ports: [
        {network: san, through: sw0-b},
        {network: san, through: sw1-b},
        ]
  hosts:
    - name: n1
      place: a
      watchdog: /dev/watchdog
      supplies: [{source: feed-a}, {source: feed-b}]
      controller: {address: 10.0.9.1, port: {network: mgmt, through: mgmt-a}}
      ports: [
        {network: ring0, through: sw0-a, address: 10.0.0.1},
        {network: ring1, through: sw1-a, address: 10.0.1.1},
        {network: mgmt, through: mgmt-a, address: 10.0.9.11},
        {network: public, through: sw0-a, address: 192.0.2.1},
        {network: san, through: sw0-a},
        {network: san, through: sw1-a},
        ]
    - name: n2
      place: b
      watchdog: /dev/watchdog
      supplies: [{source: feed-a}, {source: feed-b}]
      controller: {address: 10.0.9.2, port: {network: mgmt, through: mgmt-b}}
      ports: [
        {network: ring0, through: sw0-b, address: 10.0.0.2},
        {network: ring1, through: sw1-b, address: 10.0.1.2},
        {network: mgmt, through: mgmt-b, address: 10.0.9.12},
        {network: public, through: sw0-b, address: 192.0.2.2},
        {network: san, through: sw0-b},
        {network: san, through: sw1-b},
        ]
    - name: n3
      place: c
      watchdog: /dev/watchdog
      supplies: [{source: feed-a}, {source: feed-b}]
      controller: {address: 10.0.9.3, port: {network: mgmt, through: mgmt-c}}
      ports: [
        {network: ring0, through: sw0-c, address: 10.0.0.3},
        {network: ring1, through: sw1-c, address: 10.0.1.3},
        {network: mgmt, through: mgmt-c, address: 10.0.9.13},
        {network: public, through: sw0-c, address: 192.0.2.3},
        {network: san, through: sw0-c},
        {network: san, through: sw1-c},
        ]
cluster:
  name: demo
  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}]}
  sbd: {disks: [/dev/disk/by-id/sbd], options: {SBD_WATCHDOG_TIMEOUT: 15, SBD_DELAY_START: 'yes'}, header: {watchdog: 15, msgwait: 30}}
  nodes:
    - {node: n1, addresses: [10.0.0.1, 10.0.1.1]}
    - {node: n2, addresses: [10.0.0.2, 10.0.1.2]}
    - {node: n3, addresses: [10.0.0.3, 10.0.1.3]}
  properties: {stonith-timeout: 90s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 192.0.2.80, cidr_netmask: 24}}
    - primitive: fence-sbd
      agent: stonith:fence_sbd
      parameters: {devices: /dev/disk/by-id/sbd, power_timeout: 45, pcmk_host_list: n1 n2 n3}
    - primitive: bmc1
      agent: stonith:fence_ipmilan
      parameters: {ip: 10.0.9.1, lanplus: 1, username: fencing, password: {secret: bmc}, pcmk_host_list: n1}
    - primitive: bmc2
      agent: stonith:fence_ipmilan
      parameters: {ip: 10.0.9.2, lanplus: 1, username: fencing, password: {secret: bmc}, pcmk_host_list: n2}
    - primitive: bmc3
      agent: stonith:fence_ipmilan
      parameters: {ip: 10.0.9.3, lanplus: 1, username: fencing, password: {secret: bmc}, pcmk_host_list: n3}
  fencingLevels:
    - {level: n1-1, index: 1, node: n1, devices: [bmc1]}
    - {level: n1-2, index: 2, node: n1, devices: [fence-sbd]}
    - {level: n2-1, index: 1, node: n2, devices: [bmc2]}
    - {level: n2-2, index: 2, node: n2, devices: [fence-sbd]}
    - {level: n3-1, index: 1, node: n3, devices: [bmc3]}
    - {level: n3-2, index: 2, node: n3, devices: [fence-sbd]}
