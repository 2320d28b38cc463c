quorate: 5
goals: [{survive: [crash, host, storage], within: 240}]
topology:
  sites: [{name: annex}]
  racks: [{name: cab, site: annex}]
  feeds: [{name: mains, site: annex}]
  pdus: [{name: strip, rack: cab, feed: mains, outlets: 4}]
  networks:
    - {name: prod, purpose: cluster, subnet: 172.22.1.0/24}
    - {name: oob, purpose: management, subnet: 172.22.9.0/24}
    - {name: isc, purpose: storage, subnet: 172.22.3.0/24}
  switches: [{name: juno, place: cab, networks: [prod, oob, isc], supplies: [{source: strip, outlet: 1}]}]
  storage:
    - {name: synol, place: cab, protocol: iSCSI, supplies: [{source: strip, outlet: 2}], ports: [{network: isc, through: juno, address: 172.22.3.200}], luns: [{name: vol, device: /dev/mapper/vol, size: 500}]}
  hosts:
    - name: folio1..folio2
      place: cab
      hypervisor: KVM
      cores: 16
      memory: 32768
      supplies: [{source: strip, outlet: "{n+2}"}]
      ports: [{network: prod, through: juno, address: "172.22.1.{n}"}, {network: isc, through: juno, address: "172.22.3.{n}"}]
  virtualMachines: [{name: scan1..scan4, cores: 2, memory: 12288, storage: [synol]}]
cluster:
  name: archive
  corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  nodes: [{node: folio1..folio2, utilization: {hv_memory: 32768}}]
  resourceDefaults: {resource-stickiness: 100}
  properties: {placement-strategy: balanced, stonith-enabled: "false"}
  resources:
    - primitive: vm-scan1..vm-scan4
      agent: ocf:heartbeat:VirtualDomain
      machine: scan{n}
      parameters: {config: "/etc/libvirt/qemu/scan{n}.xml"}
      utilization: {hv_memory: 12288}
