quorate: 1

cluster:
  name: small
  nodes:
    - {node: node1, nodeId: 1, addresses: [192.0.2.1]}
  properties: {stonith-enabled: "false"}
  resources:
    - primitive: ping
      agent: ocf:pacemaker:ping
      parameters: {host_list: 192.0.2.254}
    - {clone: ping-clone, of: ping}
    - primitive: web
      agent: ocf:pacemaker:Dummy
  constraints:
    - location: web-needs-gateway
      resource: web
      rules: [{score: -INFINITY, expressions: [{attribute: pingd, operation: lt, value: 1}]}]
