# Cluster nodes and remote nodes in VMs. They are fenced through vCenter, and else by an SBD disk.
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
    - {name: h1..h3, hypervisor: VMware, ports: [{network: lan, address: "10.1.0.{n+40}"}]}
  virtualMachines:
    - {name: n1..n3, host: "h{n}", storage: [san], ports: [{network: lan, address: "10.1.0.{n}"}]}
    - {name: r1..r2, host: "h{n}", storage: [san], ports: [{network: lan, address: "10.1.0.{n+20}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  sbd: {disks: [/dev/disk/by-id/sbd1], header: {watchdog: 5, msgwait: 10}, options: {SBD_DELAY_START: "yes"}}
  nodes: [{node: n1..n3, addresses: ["10.1.0.{n}"]}]
  resources:
    - primitive: vcenter
      agent: stonith:fence_vmware_rest
      parameters: {ip: 10.1.9.60, ssl: 1, username: fencing, password: {secret: vcenter}, pcmk_host_map: "n1:n1;n2:n2;n3:n3;r1:r1;r2:r2"}
    - {primitive: pill, agent: "stonith:fence_sbd", parameters: {devices: /dev/disk/by-id/sbd1}}
    - {primitive: r1..r2, agent: "ocf:pacemaker:remote", parameters: {server: "10.1.0.{n+20}", reconnect_interval: 300}}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  constraints: [{location: on-r1..on-r2, resource: data, node: "r{n}", score: 0, discovery: exclusive}]
  fencingLevels:
    - {level: first, pattern: ".*", index: 1, devices: [vcenter]}
    - {level: second, pattern: ".*", index: 2, devices: [pill]}
