quorate: 4
design: {title: Hospital}
goals: [{services: [pacs], survive: [site], within: 180}]
topology:
  sites: [{name: room-a}, {name: room-b}, {name: gatehouse}]
  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24}]
  storage:
    - {name: array-a, place: room-a, luns: [{name: images, device: /dev/mapper/images}]}
    - {name: array-b, place: room-b}
  hosts:
    - {name: witness, place: room-a, ports: [{network: lan, address: 10.0.0.50}]}
    - {name: n1..n2, place: room-a, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, address: "10.0.0.{n}"}]}
    - {name: n3..n4, place: room-b, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, address: "10.0.0.{n}"}]}
cluster:
  name: hosp
  nodes: [{node: n1..n4}]
  quorumDevices: [{name: qdevice, options: {votes: 1}, net: {host: 10.0.0.50, algorithm: ffsplit}}]
  fencing: {by: [controller]}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/images, directory: /srv/i, fstype: xfs}}
    - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.80, cidr_netmask: 24}}
    - {primitive: orthanc, agent: "systemd:orthanc"}
    - {group: pacs, members: [fs, ip, orthanc]}
    - {primitive: print, agent: "systemd:cups"}
    - {primitive: wiki, agent: "ocf:heartbeat:apache"}
  constraints:
    - {location: p3, resource: print, node: n3, score: -INFINITY}
    - {location: p4, resource: print, node: n4, score: -INFINITY}
