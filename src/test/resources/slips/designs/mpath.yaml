# fence_mpath reserves the volume of a file system.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
        - {name: logs, device: /dev/mapper/logs}
  hosts:
    - {name: n1..n3, ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1..n3}]
  properties: {fence-reaction: panic}
  resources:
    - primitive: mpath
      agent: stonith:fence_mpath
      parameters: {devices: /dev/mapper/data, pcmk_host_map: "n1:1;n2:2;n3:3", pcmk_host_argument: key, pcmk_reboot_action: "off"}
      meta: {provides: unfencing}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
