quorate: 5
design:
  title: School KVM farm
  outside:
    - "Buy 2 racks, 1 storage array and 1 network cable."
    - Add the racks rack2 and rack3 in hall.
    - Add the array san-1 in rack2.
    - "Move kvm1 to rack2. Run pcs cluster stop kvm1 first, and pcs cluster start kvm1 --wait afterwards."
    - "Move kvm3 to rack3. Run pcs cluster stop kvm3 first, and pcs cluster start kvm3 --wait afterwards."
    - Mirror the volume vm-disks of nas to san-1. The copy must be synchronous and fail over automatically.
    - Install sbd on kvm1 to kvm3.
    - "Run 'sbd query-watchdog' on kvm1 to kvm3, and buy a watchdog only for a server that has none."
    - "Install the software of vm-mail on kvm3, and give it access to the data."
    - "Confirm or replace these values. Assumed address of san-1: 10.2.1.11. Assumed SBD timeouts: watchdog 5s and stonith-watchdog-timeout 10s."
goals:
  - {survive: [host, rack, storage], within: 400}
topology:
  sites: [{name: hall}]
  racks: [{name: rack1, site: hall}, {name: rack2, site: hall}, {name: rack3, site: hall}]
  networks:
    - {name: ring, purpose: cluster, subnet: 10.2.0.0/24}
    - {name: san, purpose: storage, subnet: 10.2.1.0/24}
  storage:
    - name: nas
      place: rack1
      protocol: iSCSI
      luns: [{name: vm-disks, mirrors: [san-1]}]
      ports: [{network: san, address: 10.2.1.200}]
    - {name: san-1, place: rack2, protocol: iSCSI, ports: [{network: san, address: 10.2.1.11}]}
  hosts:
    - name: kvm1
      place: rack2
      hypervisor: KVM
      watchdog: /dev/watchdog
      cores: 16
      memory: 65536
      controller: {address: 10.2.9.1}
      ports: [{network: ring, address: 10.2.0.1}, {network: san, address: 10.2.1.1}]
    - name: kvm2
      place: rack1
      hypervisor: KVM
      watchdog: /dev/watchdog
      cores: 16
      memory: 65536
      controller: {address: 10.2.9.2}
      ports: [{network: ring, address: 10.2.0.2}, {network: san, address: 10.2.1.2}]
    - {name: kvm3, place: rack3, hypervisor: KVM, watchdog: /dev/watchdog, cores: 16, memory: 65536, ports: [{network: ring, address: 10.2.0.3}, {network: san, address: 10.2.1.3}]}
  virtualMachines:
    - {name: moodle, cores: 4, memory: 8192, storage: [nas]}
    - {name: mail, cores: 4, memory: 8192, storage: [nas]}
cluster:
  name: school
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_TIMEOUT: 5}}
  nodes: [{node: kvm1..kvm3}]
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - {primitive: vm-moodle, agent: "ocf:heartbeat:VirtualDomain", machine: moodle, parameters: {config: /etc/libvirt/qemu/moodle.xml}}
    - {primitive: vm-mail, agent: "ocf:heartbeat:VirtualDomain", machine: mail, parameters: {config: /etc/libvirt/qemu/mail.xml}}
    - {primitive: watchdog, agent: stonith:fence_watchdog, parameters: {pcmk_host_list: "kvm1,kvm2,kvm3"}}
  constraints:
    - {location: mail-not-1, resource: vm-mail, node: kvm1, score: -INFINITY}
  fencingLevels:
    - {level: fl-kvm1-1, node: kvm1, index: 1, devices: [fence-kvm1]}
    - {level: fl-kvm1-2, node: kvm1, index: 2, devices: [watchdog]}
    - {level: fl-kvm2-1, node: kvm2, index: 1, devices: [fence-kvm2]}
    - {level: fl-kvm2-2, node: kvm2, index: 2, devices: [watchdog]}
  fencing: {by: [controller], secret: bmc}
