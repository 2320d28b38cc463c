quorate: 2

topology:
  hosts:
    - name: node1
    - name: node2
    - name: node3
  virtualMachines:
    - {name: vm1}
    - {name: vm2}
    - {name: vm3}
    - {name: vm4}
    - {name: vm5}

cluster:
  name: shop
  validateWith: pacemaker-3.9
  corosync:
    transport: knet
    links: [{number: 0}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
    logging: {to_syslog: "yes"}
    layout: |
      {logging.to_syslog: yes}
      totem {
          version: 2
          cluster_name: {}
          transport: {}
          crypto_cipher: {}
          crypto_hash: {}
      }

      nodelist {
          node { node.node1
              ring0_addr: {}
              name: {}
              nodeid: {}
          }
          node { node.node2
              ring0_addr: {}
              name: {}
              nodeid: {}
          }
          node { node.node3
              ring0_addr: {}
              name: {}
              nodeid: {}
          }
      }

      quorum {
          provider: {}
      }
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [node1]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [node2]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [node3]}
  properties: {stonith-enabled: "false"}
  resources:
    - primitive: vm1
      agent: ocf:heartbeat:VirtualDomain
      machine: vm1
      parameters: {config: /vm1.xml}
      meta: {remote-node: guest1}
      operations: []
    - primitive: vm2
      agent: ocf:heartbeat:VirtualDomain
      machine: vm2
      parameters: {config: /vm2.xml}
      meta: {remote-node: guest2}
      operations: []
    - primitive: vm3
      agent: ocf:heartbeat:VirtualDomain
      machine: vm3
      parameters: {config: /vm3.xml}
      meta: {remote-node: guest3}
      operations: []
    - primitive: vm4
      agent: ocf:heartbeat:VirtualDomain
      machine: vm4
      parameters: {config: /vm4.xml}
      meta: {remote-node: guest4}
      operations: []
    - primitive: vm5
      agent: ocf:heartbeat:VirtualDomain
      machine: vm5
      parameters: {config: /vm5.xml}
      meta: {remote-node: guest5}
      operations: []
    - {clone: web-clone, of: web}
    - primitive: web
      agent: ocf:heartbeat:nginx
      operations: []
    - primitive: core
      agent: ocf:pacemaker:Dummy
      meta: {target-role: Stopped}
      operations: []
    - primitive: api
      agent: ocf:pacemaker:Dummy
      operations: []
    - primitive: worker
      agent: ocf:pacemaker:Dummy
      operations: []
    - primitive: portal
      agent: ocf:pacemaker:Dummy
      operations: []
  constraints:
    - {location: location-web-clone-guest1-INFINITY, resource: web-clone, node: guest1, score: INFINITY}
    - {location: location-web-clone-guest2-INFINITY, resource: web-clone, node: guest2, score: INFINITY}
    - {location: location-web-clone-guest3-INFINITY, resource: web-clone, node: guest3, score: INFINITY}
    - {location: location-web-clone-guest4-INFINITY, resource: web-clone, node: guest4, score: INFINITY}
    - {order: order-core-api, first: core, then: api}
    - {order: order-api-worker, first: api, then: worker}

settings:
  waivers:
    - {rule: DOM-05, object: resource.vm1, reason: Known.}
    - {rule: DOM-05, object: resource.vm2, reason: Known.}
    - {rule: DOM-05, object: resource.vm3, reason: Known.}
    - {rule: RES-22, object: resource.api, reason: Known.}
    - {rule: RES-22, object: resource.worker, reason: Known.}
    - {rule: RES-22, object: resource.core, reason: Known.}
