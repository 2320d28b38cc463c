quorate: 6

design:
  title: PACS
  pacemaker: "3.0"
goals:
  - {survive: [host, site]}

topology:
  sites:
    - {name: north, gateway: true}
    - {name: south, gateway: true}
    - {name: annex, gateway: true}
  siteLinks:
    - {name: north-south, from: north, to: south, roundTrip: 1}
    - {name: north-annex, from: north, to: annex, roundTrip: 1}
    - {name: south-annex, from: south, to: annex, roundTrip: 1}
  racks:
    - {name: r1, site: north}
    - {name: r2, site: south}
  feeds:
    - {name: feed-a-n, site: north}
    - {name: feed-a-s, site: south}
    - {name: feed-b-n, site: north}
    - {name: feed-b-s, site: south}
  pdus:
    - {name: pa1, rack: r1, feed: feed-a-n}
    - {name: pa2, rack: r2, feed: feed-a-s}
    - {name: pb1, rack: r1, feed: feed-b-n}
    - {name: pb2, rack: r2, feed: feed-b-s}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.1.1.0/24}
    - {name: lan, purpose: service, subnet: 10.1.2.0/24, bonded: true}
    - {name: san, purpose: storage, subnet: 10.1.3.0/24, bonded: true}
    - {name: oob, purpose: management, subnet: 10.1.9.0/24}
  switches:
    - name: swa-n
      place: north
      networks: [ring0, lan, san]
      supplies: [{source: feed-a-n}, {source: feed-b-n}]
    - name: swa-s
      place: south
      networks: [ring0, lan, san]
      supplies: [{source: feed-a-s}, {source: feed-b-s}]
    - name: swb-n
      place: north
      networks: [ring1, lan, san]
      supplies: [{source: feed-a-n}, {source: feed-b-n}]
    - name: swb-s
      place: south
      networks: [ring1, lan, san]
      supplies: [{source: feed-a-s}, {source: feed-b-s}]
    - {name: swm1-n, place: north, networks: [oob], supplies: [{source: feed-a-n}, {source: feed-b-n}]}
    - {name: swm1-s, place: south, networks: [oob], supplies: [{source: feed-a-s}, {source: feed-b-s}]}
  storage:
    - name: vault
      place: north
      protocol: iSCSI
      luns: [{name: img, device: /dev/mapper/img, mirrors: [vault2], witness: north}]
      supplies: [{source: feed-a-n}, {source: feed-b-n}]
      ports: [{network: san, through: swa-n, address: 10.1.3.240}, {network: san, through: swb-n}]
    - name: vault2
      place: south
      protocol: iSCSI
      supplies: [{source: feed-a-s}, {source: feed-b-s}]
      ports: [{network: san, through: swa-s, address: 10.1.3.241}, {network: san, through: swb-s}]
  hosts:
    - name: ctl1
      place: r1
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.11, port: {network: oob, through: swm1-n}}
      supplies: [{source: pa1, outlet: 1}, {source: pb1, outlet: 1}]
      ports:
        - {network: ring0, through: swa-n, address: 10.1.0.11}
        - {network: ring1, through: swb-n, address: 10.1.1.11}
        - {network: lan, through: swa-n, address: 10.1.2.11}
        - {network: lan, through: swb-n}
        - {network: san, through: swa-n, address: 10.1.3.11}
        - {network: san, through: swb-n}
    - name: ctl2
      place: r2
      cores: 32
      memory: 131072
      hypervisor: KVM
      watchdog: /dev/watchdog
      controller: {address: 10.1.9.12, port: {network: oob, through: swm1-s}}
      supplies: [{source: pa2, outlet: 1}, {source: pb2, outlet: 1}]
      ports:
        - {network: ring0, through: swa-s, address: 10.1.0.12}
        - {network: ring1, through: swb-s, address: 10.1.1.12}
        - {network: lan, through: swa-s, address: 10.1.2.12}
        - {network: lan, through: swb-s}
        - {network: san, through: swa-s, address: 10.1.3.12}
        - {network: san, through: swb-s}
  virtualMachines:
    - {name: ris, cores: 4, memory: 65536, storage: [vault], ports: [{network: lan, address: 10.1.2.50}]}

cluster:
  name: pacs
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  quorumDevices:
    - name: qd
      place: annex
      net: {host: 10.7.0.5, algorithm: ffsplit}
      options: {votes: 1, sync_timeout: 15000, timeout: 5000}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 20, SBD_DELAY_START: "yes"}}
  nodes:
    - {node: ctl1}
    - {node: ctl2}
  properties: {stonith-watchdog-timeout: 40s, stonith-timeout: 130s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: vm-ris
      agent: ocf:heartbeat:VirtualDomain
      machine: ris
      parameters: {config: /etc/libvirt/qemu/ris.xml}
      meta: {remote-node: ris, remote-addr: 10.1.2.50}
    - primitive: mirth
      agent: systemd:mirth
  constraints:
    - {location: mirth-in-ris, resource: mirth, node: ris, score: INFINITY, discovery: exclusive}
  fencing:
    by: [controller, watchdog]
