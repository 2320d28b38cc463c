quorate: 2

design:
  title: Own agents

cluster:
  name: shop
  nodes:
    - {node: ash, nodeId: 1, addresses: [192.0.2.11]}
    - {node: elm, nodeId: 2, addresses: [192.0.2.12]}
    - {node: oak, nodeId: 3, addresses: [192.0.2.13]}
  resources:
    - primitive: chassis
      agent: stonith:fence_shop
      parameters: {ip: 198.51.100.9, pcmk_host_list: "ash,elm,oak"}
      operations: [{name: monitor, interval: 60s}]
    - primitive: ledger
      agent: ocf:shop:ledger
      operations:
        - {name: monitor, interval: 10s, role: Promoted}
        - {name: monitor, interval: 11s, role: Unpromoted}
    - {clone: ledger-clone, of: ledger, meta: {promotable: "true"}}
    - primitive: cache
      agent: ocf:shop:cache
      parameters: {lease: 30s}
      operations: [{name: monitor, interval: 60s}]
    - {clone: cache-clone, of: cache}
    - primitive: web
      agent: systemd:nginx
      operations:
        - {name: start, timeout: 100s}
        - {name: stop, timeout: 100s}
        - {name: monitor, interval: 60s, timeout: 100s}
  constraints:
    - location: web-needs-cache
      resource: web
      rules: [{score: -INFINITY, expressions: [{attribute: cache-ready, operation: ne, value: 1}]}]

settings:
  profile: profiles/restarts.yaml
