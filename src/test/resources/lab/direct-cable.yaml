# Two hosts whose only Corosync link is a direct cable. The delay decides the fence race, and the long token timeout suits a slow computer.
quorate: 8
topology:
  networks:
    - {name: direct, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: lan, purpose: service, subnet: 10.0.1.0/24}
  switches:
    - {name: sw, networks: [lan]}
  hosts:
    - name: one
      controller: {address: 10.0.1.11, port: {network: lan, through: sw}}
      ports:
        - {network: direct, through: two, address: 10.0.0.1}
        - {network: lan, through: sw, address: 10.0.1.1}
    - name: two
      controller: {address: 10.0.1.12, port: {network: lan, through: sw}}
      ports:
        - {network: direct, through: one, address: 10.0.0.2}
        - {network: lan, through: sw, address: 10.0.1.2}
cluster:
  name: pair
  corosync:
    totem: {token: 8000}
    quorum: {two_node: 1}
    links: [{number: 0, network: direct}]
  nodes:
    - {node: one, nodeId: 1, machine: one, addresses: [10.0.0.1]}
    - {node: two, nodeId: 2, machine: two, addresses: [10.0.0.2]}
  properties: {dc-deadtime: 5s}
  operationDefaults: {timeout: 120s}
  resources:
    - primitive: fence-one
      agent: stonith:fence_ipmilan
      parameters: {ip: 10.0.1.11, username: fencing, password: {secret: bmc}, lanplus: 1, pcmk_host_list: one, pcmk_delay_base: 30s}
    - primitive: fence-two
      agent: stonith:fence_ipmilan
      parameters: {ip: 10.0.1.12, username: fencing, password: {secret: bmc}, lanplus: 1, pcmk_host_list: two}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.1.100}}
  constraints:
    - {location: address-on-two, resource: address, node: two, score: 100}
scenarios:
  - scenario: The cable is cut
    steps: [["cable:one/two"]]
