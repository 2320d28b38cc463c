quorate: 4
cluster:
  name: shop
  nodes: [{node: node1, attributes: {room: one}}, {node: node2}]
  resources:
    - primitive: app
      agent: "ocf:pacemaker:Dummy"
      parameters: {fake: new, passwd: in-the-clear}
      meta: {priority: 7, target-role: Started, is-managed: "true"}
      utilization: {memory: 512}
      operations: [{name: monitor, interval: 60s, timeout: 2min, enabled: "true"}]
    - {primitive: a, agent: "ocf:pacemaker:Dummy"}
    - {primitive: b, agent: "ocf:pacemaker:Dummy"}
    - {group: pair, members: [a, b], meta: {priority: 8}}
    - {primitive: worker, agent: "ocf:pacemaker:Dummy"}
    - {clone: workers, of: worker, meta: {clone-max: 2}}
    - {primitive: bmc, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.1, username: admin, password: {secret: bmc}}}
    - {primitive: far, agent: "ocf:pacemaker:remote", parameters: {server: 192.0.2.9}}
    - primitive: vm
      agent: "ocf:heartbeat:VirtualDomain"
      parameters: {config: /etc/vm.xml}
      meta: {remote-node: guest, remote-addr: 192.0.2.8}
      utilization: {hv_memory: 1024}
  constraints:
    - {location: home, resource: app, node: node1, score: 100}
    - {order: later, first: pair, then: app}
