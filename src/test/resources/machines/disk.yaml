quorate: 2

design: {title: Two cluster nodes and a remote node with IPMI and an SBD disk, pacemaker: "2.1.5", pcs: "0.11"}

topology:
  networks: [{name: ring0, purpose: cluster, subnet: 192.0.2.0/24}]
  hosts:
    - defaults: {cores: 1, memory: 1024, watchdog: /dev/watchdog}
    - name: node1..node2
      controller: {address: "192.0.2.{n+110}"}
      ports: [{network: ring0, address: "192.0.2.{n+10}"}]
    - name: remote1
      controller: {address: 192.0.2.121}
      ports: [{network: ring0, address: 192.0.2.21}]

cluster:
  name: bed
  corosync:
    totem: {token: 10000}
  sbd:
    disks: [/dev/disk/by-id/virtio-sbd]
    header: {watchdog: 30, msgwait: 60}
    options: {SBD_WATCHDOG_TIMEOUT: 30, SBD_DELAY_START: 92}
  nodes: [{node: node1..node2, platform: Debian 12}]
  properties: {stonith-timeout: 120s}
  resourceDefaults: {resource-stickiness: 1000}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters: {ip: 192.0.2.111, lanplus: 1, cipher: 3, username: fencing, password: {secret: bmc-password}, pcmk_host_list: node1,
        pcmk_delay_base: 30s}
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters: {ip: 192.0.2.112, lanplus: 1, cipher: 3, username: fencing, password: {secret: bmc-password}, pcmk_host_list: node2}
    - primitive: fence-remote1
      agent: stonith:fence_ipmilan
      parameters: {ip: 192.0.2.121, lanplus: 1, cipher: 3, username: fencing, password: {secret: bmc-password}, pcmk_host_list: remote1}
    - primitive: fence-disk
      agent: stonith:fence_sbd
      parameters: {devices: /dev/disk/by-id/virtio-sbd, pcmk_host_list: "node1,node2,remote1", pcmk_delay_base: "node1:30s"}
    - primitive: remote1
      agent: ocf:pacemaker:remote
      parameters: {server: 192.0.2.21, reconnect_interval: 300s}
    - primitive: writer
      agent: systemd:writer
      operations: [{name: monitor, interval: 30s, timeout: 100s}, {name: start, timeout: 100s}, {name: stop, timeout: 100s}]
  constraints:
    - {location: remote1-on-node1, resource: remote1, node: node1, score: 2000}
    - {location: writer-on-remote1, resource: writer, node: remote1, score: 200}
    - {location: writer-on-node2, resource: writer, node: node2, score: 100}
  fencingLevels:
    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-node1]}
    - {level: fl-node1-2, node: node1, index: 2, devices: [fence-disk]}
    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-node2]}
    - {level: fl-node2-2, node: node2, index: 2, devices: [fence-disk]}
    - {level: fl-remote1-1, node: remote1, index: 1, devices: [fence-remote1]}
    - {level: fl-remote1-2, node: remote1, index: 2, devices: [fence-disk]}

settings:
  waivers:
    - {rule: NET-05, reason: The test bed has one network.}
