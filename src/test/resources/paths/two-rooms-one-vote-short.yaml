quorate: 4
topology:
  sites: [{name: room-a}, {name: room-b}, {name: gatehouse}]
  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24}]
  storage:
    - {name: array-a, place: room-a, luns: [{name: images, device: /dev/mapper/images, mirrors: [array-b]}]}
    - {name: array-b, place: room-b}
  hosts:
    - {name: witness, place: room-a, ports: [{network: lan, address: 10.0.0.50}]}
    - {name: n1..n2, place: room-a, watchdog: /dev/watchdog, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, address: "10.0.0.{n}"}]}
    - {name: n3..n4, place: room-b, watchdog: /dev/watchdog, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, address: "10.0.0.{n}"}]}
cluster:
  name: hosp
  nodes: [{node: n1..n4}]
  properties: {stonith-watchdog-timeout: 70s, stonith-timeout: 120s, concurrent-fencing: "true"}
  quorumDevices: [{name: qdevice, net: {host: 10.0.0.50, algorithm: ffsplit}, options: {votes: 1}}]
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_TIMEOUT: 35}}
  fencing: {by: [controller]}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/images, directory: /srv/i, fstype: xfs}}
    - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.80, cidr_netmask: 24}}
    - {primitive: orthanc, agent: "systemd:orthanc"}
    - {group: pacs, members: [fs, ip, orthanc]}
    - {primitive: watchdog, agent: stonith:fence_watchdog, parameters: {pcmk_host_list: "n1,n2,n3,n4"}}
  fencingLevels:
    - {level: fl-n1-1, node: n1, index: 1, devices: [fence-n1]}
    - {level: fl-n1-2, node: n1, index: 2, devices: [watchdog]}
    - {level: fl-n2-1, node: n2, index: 1, devices: [fence-n2]}
    - {level: fl-n2-2, node: n2, index: 2, devices: [watchdog]}
    - {level: fl-n3-1, node: n3, index: 1, devices: [fence-n3]}
    - {level: fl-n3-2, node: n3, index: 2, devices: [watchdog]}
    - {level: fl-n4-1, node: n4, index: 1, devices: [fence-n4]}
    - {level: fl-n4-2, node: n4, index: 2, devices: [watchdog]}
