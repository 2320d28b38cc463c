# fence_scsi reserves the disks of two guest nodes.
quorate: 7
goals: [{services: [web1, web2], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: g1, device: /dev/mapper/g1}
        - {name: g2, device: /dev/mapper/g2}
        - {name: logs, device: /dev/mapper/logs}
  hosts:
    - {name: n1..n3, ports: [{network: lan, address: "10.1.0.{n}"}]}
  virtualMachines:
    - {name: g1..g2, storage: [san], disks: ["/dev/mapper/g{n}"], ports: [{network: lan, address: "10.1.0.{n+100}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1..n3}]
  properties: {fence-reaction: panic}
  resources:
    - primitive: scsi
      agent: stonith:fence_scsi
      parameters: {devices: "/dev/mapper/g1,/dev/mapper/g2", pcmk_host_list: "n1,n2,n3", pcmk_reboot_action: "off"}
      meta: {provides: unfencing}
    - primitive: vm1..vm2
      agent: ocf:heartbeat:VirtualDomain
      parameters: {config: "/etc/libvirt/qemu/g{n}.xml"}
      meta: {remote-node: "g{n}", remote-addr: "10.1.0.{n+100}"}
    - {primitive: web1..web2, agent: "systemd:nginx"}
  constraints: [{location: in-g1..in-g2, resource: "web{n}", node: "g{n}", score: INFINITY, discovery: exclusive}]
