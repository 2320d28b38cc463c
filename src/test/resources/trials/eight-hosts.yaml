quorate: 4
topology:
  racks: [{name: rack1..rack2}]
  hosts:
    - {name: node1..node4, place: rack1}
    - {name: node5..node8, place: rack2}
cluster:
  name: eight
  nodes: [{node: node1..node8}]
  properties: {stonith-enabled: "false"}
  resources:
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.168.7.200}}
