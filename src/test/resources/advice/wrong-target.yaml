quorate: 5
goals: [{survive: [host], within: 300}]
topology:
  racks: [{name: cab1..cab3}]
  hosts: [{name: clerk1..clerk3, place: "cab{n}", watchdog: /dev/watchdog, controller: {address: "172.22.9.{n}"}}]
cluster:
  name: p
  nodes: [{node: clerk1..clerk3, addresses: ["172.22.1.{n}"]}]
  resources:
    - {primitive: ilo1..ilo2, agent: "stonith:fence_ipmilan", parameters: {ip: "172.22.9.{n}", username: f, password: {secret: i}, pcmk_host_list: "clerk{n}"}}
    - {primitive: ilo3, agent: "stonith:fence_ipmilan", parameters: {ip: 172.22.9.3, username: f, password: {secret: i}, pcmk_host_list: clerk2}}
    - {primitive: wages, agent: "systemd:wages"}
