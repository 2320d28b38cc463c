# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 2

design:
  title: Three nodes in short forms
  notes: Values that several objects share are specified once. See docs/design-file.md for the short forms.

intentions:
  survive: 1

topology:
  sites:
    - {name: hall}
  racks:
    - {name: rack1..rack3, site: hall}
  feeds:
    - {name: feed-a, letter: A}
    - {name: feed-b, letter: B}
  pdus:
    - {name: pdu-a1..pdu-a3, rack: "rack{n}", feed: feed-a, address: "10.0.9.{n+20}"}
    - {name: pdu-b1..pdu-b3, rack: "rack{n}", feed: feed-b, address: "10.0.9.{n+30}"}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
  hosts:
    - defaults: {cores: 16, memory: 65536, watchdog: /dev/watchdog}
    - name: node1..node3
      place: rack{n}
      hypervisor: KVM
      controller: {address: "10.0.9.{n+10}"}
      supplies: [{source: "pdu-a{n}", outlet: 1}, {source: "pdu-b{n}", outlet: 1}]
      ports: [{network: ring0, address: "10.0.0.{n+10}"}, {network: ring1, address: "10.0.1.{n+10}"}]
    - name: backup # the tape library is connected to this host
      place: rack1
      controller: {address: 10.0.9.14}
      supplies: [{source: pdu-a1, outlet: 2}, {source: pdu-b1, outlet: 2}]
      ports: [{network: ring0, address: 10.0.0.14}]
  virtualMachines:
    - {name: guest1..guest2, cores: 2, memory: 8192}

cluster:
  name: shop
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1..node3}
  properties: {stonith-watchdog-timeout: 10s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: backup
      agent: ocf:pacemaker:remote
      machine: backup
      parameters: {server: 10.0.0.14}
    - primitive: vm-guest1..vm-guest2
      agent: ocf:heartbeat:VirtualDomain
      machine: guest{n}
      parameters: {config: "/etc/libvirt/qemu/guest{n}.xml"}
      meta: {remote-node: "guest{n}", remote-addr: "10.0.0.{n+100}", allow-migrate: "true"}
    - primitive: web1..web2
      agent: systemd:nginx
  constraints:
    - location: web-on-guest1..web-on-guest2
      resource: "web{n}"
      node: "guest{n}"
      score: INFINITY
      discovery: exclusive
  fencing: {by: [controller, pdus, watchdog], secret: bmc-password}
