quorate: 4
goals:
  - {services: [web], survive: [host]}

topology:
  racks:
    - {name: rack1}
    - {name: rack2}
    - {name: rack3}
  hosts:
    - name: node1
      place: rack1
      controller: {address: 198.51.100.1}
    - name: node2
      place: rack1
      controller: {address: 198.51.100.2}
    - name: node3
      place: rack1
      controller: {address: 198.51.100.3}

cluster:
  name: shop
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [192.0.2.1]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [192.0.2.2]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [192.0.2.3]}
  properties: {no-quorum-policy: ignore, startup-fencing: "false"}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.1
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: node1
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.2
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: node2
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 198.51.100.3
        lanplus: 1
        username: fencing
        password: {secret: bmc}
        pcmk_host_list: node3
      operations: [{name: monitor, interval: 60s}]
    - primitive: web
      agent: systemd:nginx
      operations: [{name: start, timeout: 100s}]
  constraints:
    - {location: web-avoids-node2, resource: web, node: node2, score: -INFINITY}
    - {location: web-avoids-node3, resource: web, node: node3, score: -INFINITY}
