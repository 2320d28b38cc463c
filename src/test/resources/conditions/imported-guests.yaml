quorate: 4
goals:
  - {services: [dough], survive: [rack]}
topology:
  racks: [{name: rack-1}, {name: rack-2}, {name: rack-3}, {name: rack-4}]
  storage: [{name: san-1, place: rack-4, protocol: iSCSI}]
  hosts: [{name: mill1, place: rack-1}, {name: mill2, place: rack-2}, {name: mill3, place: rack-3}]
  virtualMachines: [{name: vm-oven1, storage: [san-1]}, {name: vm-oven2, storage: [san-1]}]
cluster:
  name: bakery
  validateWith: pacemaker-3.9
  nodes:
    - {node: mill1, nodeId: 1, machine: mill1, addresses: [10.61.0.11, 10.62.0.11]}
    - {node: mill2, nodeId: 2, machine: mill2, addresses: [10.61.0.12, 10.62.0.12]}
    - {node: mill3, nodeId: 3, machine: mill3, addresses: [10.61.0.13, 10.62.0.13]}
  resources:
    - {primitive: f1, agent: "stonith:fence_ipmilan", operations: [{name: monitor, interval: 60s}],
       parameters: {ip: 10.63.0.11, pcmk_host_list: mill1, username: fence, password_script: /etc/pw, lanplus: 1}}
    - {primitive: f2, agent: "stonith:fence_ipmilan", operations: [{name: monitor, interval: 60s}],
       parameters: {ip: 10.63.0.12, pcmk_host_list: mill2, username: fence, password_script: /etc/pw, lanplus: 1}}
    - {primitive: f3, agent: "stonith:fence_ipmilan", operations: [{name: monitor, interval: 60s}],
       parameters: {ip: 10.63.0.13, pcmk_host_list: mill3, username: fence, password_script: /etc/pw, lanplus: 1}}
    - {primitive: vm-oven1, agent: "ocf:heartbeat:VirtualDomain", machine: vm-oven1, operations: [{name: monitor, interval: 30s}],
       parameters: {config: /etc/libvirt/qemu/oven1.xml}, meta: {remote-node: oven1, remote-addr: 10.61.0.21}}
    - {primitive: vm-oven2, agent: "ocf:heartbeat:VirtualDomain", machine: vm-oven2, operations: [{name: monitor, interval: 30s}],
       parameters: {config: /etc/libvirt/qemu/oven2.xml}, meta: {remote-node: oven2, remote-addr: 10.61.0.22}}
    - {primitive: dough, agent: "systemd:nginx", operations: [{name: monitor, interval: 30s}]}
  constraints:
    - {location: l1, resource: dough, node: oven1, score: 100}
    - {location: l2, resource: dough, node: oven2, score: 100}
    - {location: b1, resource: dough, node: mill1, score: -INFINITY}
    - {location: b2, resource: dough, node: mill2, score: -INFINITY}
    - {location: b3, resource: dough, node: mill3, score: -INFINITY}
