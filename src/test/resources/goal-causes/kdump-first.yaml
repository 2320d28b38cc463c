quorate: 5
design: {title: kdump-first, pacemaker: "2.1"}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
  hosts:
    - name: elk1..elk3
      controller: {address: "10.7.9.{n}"}
      ports: [{network: lan, address: "10.7.0.{n}"}]
cluster:
  name: tundra
  nodes: [{node: elk1..elk3}]
  fencingLevels:
    - {level: k1, node: elk1, index: 1, devices: [kd]}
    - {level: i1, node: elk1, index: 2, devices: [b1]}
    - {level: k2, node: elk2, index: 1, devices: [kd]}
    - {level: i2, node: elk2, index: 2, devices: [b2]}
    - {level: k3, node: elk3, index: 1, devices: [kd]}
    - {level: i3, node: elk3, index: 2, devices: [b3]}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.7.0.80, cidr_netmask: 24}}
    - {primitive: kd, agent: "stonith:fence_kdump", parameters: {pcmk_host_list: "elk1 elk2 elk3", timeout: 120, pcmk_reboot_action: "off", pcmk_reboot_timeout: 150, pcmk_off_timeout: 150}}
    - {primitive: b1, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.1, username: f, password: {secret: b}, lanplus: 1, pcmk_host_list: elk1}}
    - {primitive: b2, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.2, username: f, password: {secret: b}, lanplus: 1, pcmk_host_list: elk2}}
    - {primitive: b3, agent: "stonith:fence_ipmilan", parameters: {ip: 10.7.9.3, username: f, password: {secret: b}, lanplus: 1, pcmk_host_list: elk3}}
goals:
  - {services: [vip], survive: [host, return, cold-start], within: 60}
