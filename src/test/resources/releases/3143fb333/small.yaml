quorate: 1

cluster:
  name: small
  nodes:
    - {node: node1, nodeId: 1, addresses: [192.0.2.1]}
  properties: {stonith-enabled: "false"}
