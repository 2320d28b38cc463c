# Cluster nodes in VMs. Each is fenced by its hypervisor, and else by an SBD disk.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
        - {name: sbd1, device: /dev/disk/by-id/sbd1}
  hosts:
    - {name: h1..h3, hypervisor: KVM, ports: [{network: lan, address: "10.1.0.{n+40}"}]}
  virtualMachines:
    - {name: n1..n3, host: "h{n}", storage: [san], ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  sbd: {disks: [/dev/disk/by-id/sbd1], header: {watchdog: 5, msgwait: 10}, options: {SBD_DELAY_START: "yes"}}
  nodes: [{node: n1..n3, addresses: ["10.1.0.{n}"]}]
  resources:
    - primitive: virsh1..virsh3
      agent: stonith:fence_virsh
      parameters: {ip: "10.1.0.{n+40}", username: root, identity_file: /root/.ssh/fencing, pcmk_host_map: "n{n}:n{n}"}
    - {primitive: pill, agent: "stonith:fence_sbd", parameters: {devices: /dev/disk/by-id/sbd1}}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  fencingLevels:
    - {level: first1..first3, node: "n{n}", index: 1, devices: ["virsh{n}"]}
    - {level: second1..second3, node: "n{n}", index: 2, devices: [pill]}
