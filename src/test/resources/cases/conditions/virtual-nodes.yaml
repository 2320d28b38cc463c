# Three cluster nodes in VMs. Their disks are on one array, so the loss of its rack or its feed stops them all.
quorate: 5
topology:
  racks: [{name: rack1..rack3}]
  feeds: [{name: feed1..feed3}]
  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24, bonded: true}]
  switches:
    - {name: sw1..sw2, place: "rack{n+1}", networks: [lan], supplies: [{source: "feed{n+1}"}]}
  storage:
    - name: datastore
      place: rack1
      protocol: NFS
      luns: [{name: images}]
      supplies: [{source: feed1}]
      ports: [{network: lan, through: sw1}, {network: lan, through: sw2}]
    - name: spare
      place: rack2
      luns: [{name: data, device: /dev/mapper/data}]
      supplies: [{source: feed2}, {source: feed3}]
      ports: [{network: lan, through: sw1}, {network: lan, through: sw2}]
  hosts:
    - name: kvm1..kvm3
      place: rack{n}
      hypervisor: KVM
      supplies: [{source: "feed{n}"}]
      ports: [{network: lan, through: sw1}, {network: lan, through: sw2}]
  virtualMachines:
    - {name: n1..n3, host: "kvm{n}", storage: [datastore], ports: [{network: lan, address: "10.0.0.1{n}"}]}
cluster:
  name: shop
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes: [{node: n1..n3}]
  properties: {stonith-watchdog-timeout: 10s}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
    - {primitive: web, agent: "systemd:nginx"}
