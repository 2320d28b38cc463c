quorate: 5
design: {title: Clinic PACS, pacemaker: "2.1"}
goals: [{survive: [crash, host, network, power], within: 300}]
topology:
  sites: [{name: klinik}]
  racks: [{name: schrank, site: klinik}]
  feeds: [{name: mains, site: klinik}]
  networks:
    - {name: lan, purpose: cluster, subnet: 172.20.1.0/24}
    - {name: ilo, purpose: management, subnet: 172.20.9.0/24}
  switches: [{name: aruba, place: schrank, networks: [lan, ilo], supplies: [{source: mains}]}]
  storage:
    - {name: disk-med1, place: med1}
  hosts:
    - name: med1..med2
      place: schrank
      hypervisor: KVM
      cores: 16
      memory: 65536
      supplies: [{source: mains}]
      controller: {address: "172.20.9.{n+10}", port: {network: ilo, through: aruba}}
      ports: [{network: lan, through: aruba, address: "172.20.1.{n+10}"}]
  virtualMachines: [{name: pacs, cores: 4, memory: 16384, storage: [disk-med1]}]
cluster:
  name: clinic
  nodes: [{node: med1..med2}]
  resources:
    - {primitive: vm-pacs, agent: "ocf:heartbeat:VirtualDomain", machine: pacs, parameters: {config: /etc/libvirt/qemu/pacs.xml}, meta: {remote-node: pacs, remote-addr: 172.20.1.50}}
    - {primitive: orthanc, agent: "systemd:orthanc"}
  constraints:
    - {location: orthanc-in-pacs, resource: orthanc, node: pacs, score: INFINITY, discovery: exclusive}
  fencing: {by: [controller], secret: ilo}
