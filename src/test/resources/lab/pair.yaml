# Small and quick to fence. The long token timeout and the fixed placement keep the result the same on a slow computer.
quorate: 3
topology:
  virtualMachines:
    - {name: guest}
cluster:
  name: pair
  corosync:
    totem: {token: 8000}
    quorum: {two_node: 1}
  nodes:
    - {node: one, nodeId: 1, addresses: [192.0.2.1]}
    - {node: two, nodeId: 2, addresses: [192.0.2.2]}
  properties: {dc-deadtime: 5s}
  operationDefaults: {timeout: 120s}
  resources:
    - primitive: fence
      agent: stonith:fence_virsh
      parameters: {ip: 192.0.2.9, username: fencing, pcmk_host_list: "one,two", password_script: /tmp/named}
    - primitive: vm
      agent: ocf:heartbeat:VirtualDomain
      machine: guest
      parameters: {config: /etc/guest.xml}
      meta: {remote-node: guest}
    - {primitive: service, agent: "ocf:heartbeat:anything", parameters: {binfile: /tmp/named}}
    - {primitive: script, agent: "lsb:/tmp/named"}
  constraints:
    - {location: vm-on-one, resource: vm, node: one, score: INFINITY}
    - {location: script-on-one, resource: script, node: one, score: INFINITY}
    - {location: service-on-two, resource: service, node: two, score: 200}
    - {location: service-on-one, resource: service, node: one, score: 100}
  alerts:
    - {alert: notify, path: /tmp/named}
scenarios:
  - scenario: A node fails
    steps: [[two]]
