quorate: 4

design:
  title: PACS
  pacemaker: "3.0"
goals:
  - {survive: [crash, host, power]}

topology:
  sites:
    - {name: dc}
  racks:
    - {name: r1, site: dc}
    - {name: r2, site: dc}
    - {name: r3, site: dc}
  feeds:
    - {name: feed-a, site: dc}
    - {name: feed-b, site: dc}
  pdus:
    - {name: pa1, rack: r1, feed: feed-a, address: 10.1.9.201, port: {network: oob, through: swm2}}
    - {name: pa2, rack: r2, feed: feed-a, address: 10.1.9.202, port: {network: oob, through: swm2}}
    - {name: pa3, rack: r3, feed: feed-a, address: 10.1.9.203, port: {network: oob, through: swm2}}
    - {name: pb1, rack: r1, feed: feed-b, address: 10.1.9.211, port: {network: oob, through: swm2}}
    - {name: pb2, rack: r2, feed: feed-b, address: 10.1.9.212, port: {network: oob, through: swm2}}
    - {name: pb3, rack: r3, feed: feed-b, address: 10.1.9.213, port: {network: oob, through: swm2}}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.1.1.0/24}
    - {name: lan, purpose: service, subnet: 10.1.2.0/24, bonded: true}
    - {name: san, purpose: storage, subnet: 10.1.3.0/24, bonded: true}
    - {name: oob, purpose: management, subnet: 10.1.9.0/24}
  switches:
    - {name: swa, place: dc, networks: [ring0, lan, san], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: swb, place: dc, networks: [ring1, lan, san], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: swm1, place: dc, networks: [oob], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: swm2, place: dc, networks: [oob], supplies: [{source: feed-a}, {source: feed-b}]}
  storage:
    - name: vault
      place: dc
      protocol: iSCSI
      luns: [{name: img, device: /dev/mapper/img}]
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: san, through: swa, address: 10.1.3.240}, {network: san, through: swb}]
  hosts:
    - name: ctl1
      place: r1
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.11, port: {network: oob, through: swm1}}
      supplies: [{source: pa1, outlet: 1}, {source: pb1, outlet: 1}]
      ports:
        - {network: ring0, through: swa, address: 10.1.0.11}
        - {network: ring1, through: swb, address: 10.1.1.11}
        - {network: lan, through: swa, address: 10.1.2.11}
        - {network: lan, through: swb}
        - {network: san, through: swa, address: 10.1.3.11}
        - {network: san, through: swb}
    - name: ctl2
      place: r2
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.12, port: {network: oob, through: swm1}}
      supplies: [{source: pa2, outlet: 1}, {source: pb2, outlet: 1}]
      ports:
        - {network: ring0, through: swa, address: 10.1.0.12}
        - {network: ring1, through: swb, address: 10.1.1.12}
        - {network: lan, through: swa, address: 10.1.2.12}
        - {network: lan, through: swb}
        - {network: san, through: swa, address: 10.1.3.12}
        - {network: san, through: swb}
    - name: ctl3
      place: r3
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.13, port: {network: oob, through: swm1}}
      supplies: [{source: pa3, outlet: 1}, {source: pb3, outlet: 1}]
      ports:
        - {network: ring0, through: swa, address: 10.1.0.13}
        - {network: ring1, through: swb, address: 10.1.1.13}
        - {network: lan, through: swa, address: 10.1.2.13}
        - {network: lan, through: swb}
        - {network: san, through: swa, address: 10.1.3.13}
        - {network: san, through: swb}
    - name: wk1
      place: r1
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.21, port: {network: oob, through: swm1}}
      supplies: [{source: pa1, outlet: 2}, {}]
      ports:
        - {network: lan, through: swa, address: 10.1.2.21}
        - {network: lan, through: swb}
        - {network: san, through: swa, address: 10.1.3.21}
        - {network: san, through: swb}
    - name: wk2
      place: r2
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.22, port: {network: oob, through: swm1}}
      supplies: [{source: pa2, outlet: 2}, {}]
      ports:
        - {network: lan, through: swa, address: 10.1.2.22}
        - {network: lan, through: swb}
        - {network: san, through: swa, address: 10.1.3.22}
        - {network: san, through: swb}

cluster:
  name: pacs
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  nodes:
    - {node: ctl1}
    - {node: ctl2}
    - {node: ctl3}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: wk1
      agent: ocf:pacemaker:remote
      parameters: {server: 10.1.2.21, reconnect_interval: 300s}
    - primitive: wk2
      agent: ocf:pacemaker:remote
      parameters: {server: 10.1.2.22, reconnect_interval: 300s}
    - primitive: fs
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/mapper/img, directory: /srv/img, fstype: xfs}
    - primitive: vip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.1.2.100, cidr_netmask: 24}
    - primitive: orthanc
      agent: systemd:orthanc
    - {group: dicom, members: [fs, vip, orthanc]}
  constraints:
    - location: only-remote
      resource: dicom
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: remote}]}]
  fencing:
    by: [controller, pdus]
