# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 9

design:
  title: Three nodes in short forms
  pacemaker: 2.1.5
  pcs: "0.11"
  notes: Values that several objects share are specified once. See docs/design-file.md for the short forms.

intentions:
  survive: 1
goals:
  - {survive: [crash, host, power, rack], within: 240}

topology:
  sites:
    - {name: hall}
  racks:
    - {name: rack1..rack3, site: hall}
  feeds:
    - {name: feed-a, letter: A}
    - {name: feed-b, letter: B}
  pdus:
    - defaults: {port: {network: management, through: sw-m2}}
    - {name: pdu-a1..pdu-a3, rack: "rack{n}", feed: feed-a, address: "10.0.9.{n+20}"}
    - {name: pdu-b1..pdu-b3, rack: "rack{n}", feed: feed-b, address: "10.0.9.{n+30}"}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
    - {name: storage, purpose: storage, subnet: 10.0.2.0/24, bonded: true}
  switches:
    - defaults: {place: hall, supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-1, networks: [ring0, storage]}
    - {name: sw-2, networks: [ring1, storage]}
    - {name: sw-m1..sw-m2, networks: [management]}
  storage:
    - name: array
      place: hall
      protocol: iSCSI
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: storage, through: sw-1, address: 10.0.2.241}, {network: storage, through: sw-2}]
  hosts:
    - defaults: {cores: 16, memory: 65536, watchdog: /dev/watchdog}
    - name: node1..node3
      place: rack{n}
      hypervisor: KVM
      controller: {address: "10.0.9.{n+10}", port: {network: management, through: sw-m1}}
      supplies: [{source: "pdu-a{n}", outlet: 1}, {source: "pdu-b{n}", outlet: 1}]
      ports:
        - {network: ring0, through: sw-1, address: "10.0.0.{n+10}"}
        - {network: ring1, through: sw-2, address: "10.0.1.{n+10}"}
        - {network: storage, through: sw-1, address: "10.0.2.{n+10}"}
        - {network: storage, through: sw-2}
    - name: backup # the tape library is connected to this host
      place: rack3
      controller: {address: 10.0.9.14, port: {network: management, through: sw-m1}}
      supplies: [{source: pdu-a3, outlet: 2}, {source: pdu-b3, outlet: 2}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.14}
        - {network: storage, through: sw-1, address: 10.0.2.14}
        - {network: storage, through: sw-2}
  virtualMachines:
    - {name: guest1..guest2, cores: 2, memory: 8192, storage: [array]}

cluster:
  name: shop
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1..node3, platform: Debian 12}
  properties: {stonith-watchdog-timeout: 10s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    # Its watchdog level is safe only if this node is down or hangs, not if it is only unreachable.
    - primitive: backup
      agent: ocf:pacemaker:remote
      machine: backup
      parameters: {server: 10.0.0.14, reconnect_interval: 300s}
    - primitive: vm-guest1..vm-guest2
      agent: ocf:heartbeat:VirtualDomain
      machine: guest{n}
      parameters: {config: "/etc/libvirt/qemu/guest{n}.xml"}
      meta: {remote-node: "guest{n}", remote-addr: "10.0.0.{n+100}", allow-migrate: "true"}
    - primitive: web1..web2
      agent: systemd:nginx
    # These replace the devices that "fencing" would create. With one attempt each, a rack without power recovers in time.
    - primitive: fence-node1..fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.{n+10}
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node{n}
        pcmk_reboot_retries: 1
    - primitive: fence-backup
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.14
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: backup
        pcmk_reboot_retries: 1
  constraints:
    - location: web-on-guest1..web-on-guest2
      resource: "web{n}"
      node: "guest{n}"
      score: INFINITY
      discovery: exclusive
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}
