quorate: 6
design: {title: rings-on-one-switch, pacemaker: "2.1"}
goals:
  - {survive: [host, network]}
topology:
  sites: [{name: dc}]
  racks: [{name: r1, site: dc}, {name: r2, site: dc}, {name: r3, site: dc}]
  feeds: [{name: fa, site: dc, letter: A}, {name: fb, site: dc, letter: B}]
  networks:
    - {name: hb0, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: hb1, purpose: cluster, subnet: 10.1.1.0/24}
    - {name: lan, purpose: service, subnet: 10.1.2.0/24, bonded: true}
    - {name: oob, purpose: management, subnet: 10.1.9.0/24}
  switches:
    - {name: swa, place: dc, networks: [hb0, hb1, lan], supplies: [{source: fa}, {source: fb}]}
    - {name: swb, place: dc, networks: [hb0, hb1, lan], supplies: [{source: fa}, {source: fb}]}
    - {name: swm, place: dc, networks: [oob], supplies: [{source: fa}, {source: fb}]}
  storage:
    - {name: netapp, place: dc, protocol: iSCSI, luns: [{name: images, device: /dev/mapper/images, size: 2048}], supplies: [{source: fa}, {source: fb}], ports: [{network: lan, through: swa, address: 10.1.2.240}, {network: lan, through: swb}]}
  hosts:
    - name: kvm1
      place: r1
      cores: 16
      memory: 65536
      watchdog: /dev/watchdog
      hypervisor: KVM
      controller: {address: 10.1.9.11, port: {network: oob, through: swm}}
      supplies: [{source: fa}, {source: fb}]
      ports: [{network: hb0, through: swa, address: 10.1.0.11}, {network: hb1, through: swa, address: 10.1.1.11}, {network: lan, through: swa, address: 10.1.2.11}, {network: lan, through: swb}]
    - name: kvm2
      place: r2
      cores: 16
      memory: 65536
      watchdog: /dev/watchdog
      hypervisor: KVM
      controller: {address: 10.1.9.12, port: {network: oob, through: swm}}
      supplies: [{source: fa}, {source: fb}]
      ports: [{network: hb0, through: swa, address: 10.1.0.12}, {network: hb1, through: swa, address: 10.1.1.12}, {network: lan, through: swa, address: 10.1.2.12}, {network: lan, through: swb}]
    - name: kvm3
      place: r3
      cores: 16
      memory: 65536
      watchdog: /dev/watchdog
      hypervisor: KVM
      controller: {address: 10.1.9.13, port: {network: oob, through: swm}}
      supplies: [{source: fa}, {source: fb}]
      ports: [{network: hb0, through: swa, address: 10.1.0.13}, {network: hb1, through: swa, address: 10.1.1.13}, {network: lan, through: swa, address: 10.1.2.13}, {network: lan, through: swb}]
  virtualMachines:
    - {name: erp, cores: 4, memory: 8192, storage: [netapp]}
cluster:
  name: prod
  corosync: {transport: knet, links: [{number: 0, network: hb0}, {number: 1, network: hb1}], totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  nodes:
    - {node: kvm1}
    - {node: kvm2}
    - {node: kvm3}
  properties: {stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: fence-kvm1, agent: "stonith:fence_ipmilan", parameters: {ip: 10.1.9.11, lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: kvm1}}
    - {primitive: fence-kvm2, agent: "stonith:fence_ipmilan", parameters: {ip: 10.1.9.12, lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: kvm2}}
    - {primitive: fence-kvm3, agent: "stonith:fence_ipmilan", parameters: {ip: 10.1.9.13, lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: kvm3}}
    - {primitive: vm-erp, agent: "ocf:heartbeat:VirtualDomain", parameters: {config: /etc/libvirt/qemu/erp.xml}, meta: {remote-node: erp, remote-addr: 10.1.2.101}}
    - {primitive: erp-db, agent: "ocf:heartbeat:mysql"}
  constraints:
    - {location: erp-db-in-guest, resource: erp-db, node: erp, score: INFINITY, discovery: exclusive}
