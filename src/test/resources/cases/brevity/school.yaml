quorate: 5
design: {title: School KVM farm}
goals:
  - {survive: [host, rack, storage], within: 400}
topology:
  sites: [{name: hall}]
  racks: [{name: rack1, site: hall}]
  networks:
    - {name: ring, purpose: cluster, subnet: 10.2.0.0/24}
    - {name: san, purpose: storage, subnet: 10.2.1.0/24}
  storage:
    - {name: nas, place: rack1, protocol: iSCSI, ports: [{network: san, address: 10.2.1.200}]}
  hosts:
    - name: kvm1..kvm2
      place: rack1
      hypervisor: KVM
      cores: 16
      memory: 65536
      controller: {address: "10.2.9.{n}"}
      ports: [{network: ring, address: "10.2.0.{n}"}, {network: san, address: "10.2.1.{n}"}]
    - {name: kvm3, place: rack1, hypervisor: KVM, cores: 16, memory: 65536, ports: [{network: ring, address: 10.2.0.3}, {network: san, address: 10.2.1.3}]}
  virtualMachines:
    - {name: moodle, cores: 4, memory: 8192, storage: [nas]}
    - {name: mail, cores: 4, memory: 8192, storage: [nas]}
cluster:
  name: school
  nodes: [{node: kvm1..kvm3}]
  resources:
    - {primitive: vm-moodle, agent: "ocf:heartbeat:VirtualDomain", machine: moodle, parameters: {config: /etc/libvirt/qemu/moodle.xml}}
    - {primitive: vm-mail, agent: "ocf:heartbeat:VirtualDomain", machine: mail, parameters: {config: /etc/libvirt/qemu/mail.xml}}
  constraints:
    - {location: mail-not-1, resource: vm-mail, node: kvm1, score: -INFINITY}
    - {location: mail-not-3, resource: vm-mail, node: kvm3, score: -INFINITY}
  fencing: {by: [controller], secret: bmc}
