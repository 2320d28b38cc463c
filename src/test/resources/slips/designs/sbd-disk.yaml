# An SBD disk fences three cluster nodes and two remote nodes.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
        - {name: sbd1, device: /dev/disk/by-id/sbd1}
        - {name: sbd2, device: /dev/disk/by-id/sbd2}
  hosts:
    - {name: n1..n3, watchdog: /dev/watchdog, ports: [{network: lan, address: "10.1.0.{n}"}]}
    - {name: r1..r2, watchdog: /dev/watchdog, ports: [{network: lan, address: "10.1.0.{n+20}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  sbd: {disks: [/dev/disk/by-id/sbd1], header: {watchdog: 5, msgwait: 10}, options: {SBD_DELAY_START: "yes"}}
  nodes: [{node: n1..n3}]
  resources:
    - {primitive: pill, agent: "stonith:fence_sbd", parameters: {devices: /dev/disk/by-id/sbd1}}
    - {primitive: r1..r2, agent: "ocf:pacemaker:remote", parameters: {server: "10.1.0.{n+20}", reconnect_interval: 300}}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  constraints: [{location: on-r1..on-r2, resource: data, node: "r{n}", score: 0, discovery: exclusive}]
