quorate: 1

cluster:
  name: small
  nodes:
    - {node: node1, nodeId: 1, addresses: [192.0.2.1]}
  properties: {stonith-enabled: "false"}
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      parameters: {fake: new}
    - primitive: db
      agent: ocf:pacemaker:Dummy
    - primitive: mail
      agent: ocf:pacemaker:Dummy
