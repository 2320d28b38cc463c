quorate: 1

topology:
  pdus:
    - {name: pdu-a, address: 10.0.9.21}
    - {name: pdu-b, address: 10.0.9.22}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
  hosts:
    - name: node1
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.11}
      supplies: [{source: pdu-a, outlet: 1}, {source: pdu-b, outlet: 1}]
      ports: [{network: ring0, address: 10.0.0.11}]
    - name: node2
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.12}
      supplies: [{source: pdu-a, outlet: 2}, {source: pdu-b, outlet: 2}]
      ports: [{network: ring0, address: 10.0.0.12}]
    - name: node3
      watchdog: /dev/watchdog
      controller: {address: 10.0.9.13}
      supplies: [{source: pdu-a, outlet: 3}, {source: pdu-b, outlet: 3}]
      ports: [{network: ring0, address: 10.0.0.13}]
    - name: remote1
      watchdog: /dev/watchdog
      supplies: [{source: pdu-a, outlet: 4}, {source: pdu-a, outlet: 5}]
    - name: remote2
      controller: {address: 10.0.9.15}
      supplies: [{source: pdu-a, outlet: 6}, {source: pdu-b}]

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13]}
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: fencing-password}
        pcmk_host_list: node1
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: fencing-password}
        pcmk_host_list: node3
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-remote2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.15
        lanplus: 1
        username: fencing
        password: {secret: fencing-password}
        pcmk_host_list: remote2
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-pdu-a
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 10.0.9.21
        community: {secret: pdu-community}
        pcmk_host_map: "node1:1;node2:2;node3:3;remote1:4,5;remote2:6"
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-a}
    - primitive: fence-pdu-b
      agent: stonith:fence_apc_snmp
      parameters: {ip: 10.0.9.22, community: {secret: pdu-community}, pcmk_host_map: node1:1;node2:2;node3:3}
      operations: [{name: monitor, interval: 60s}]
      wiring: {unit: pdu-b}
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "node1,node2,node3,remote1"}
      operations: [{name: monitor, interval: 60s}]
    - primitive: remote1
      agent: ocf:pacemaker:remote
      machine: remote1
      parameters: {server: 10.0.0.14}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 60s, timeout: 30s}
    - primitive: remote2
      agent: ocf:pacemaker:remote
      machine: remote2
      parameters: {server: 10.0.0.15}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: monitor, interval: 60s, timeout: 30s}
    - primitive: fence-node2
      agent: stonith:fence_ilo5
      parameters: {ip: 10.0.9.12, pcmk_host_list: node2}
      operations: [{name: monitor, interval: 60s}]
  fencingLevels:
    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-node1]}
    - {level: fl-node1-2, node: node1, index: 2, devices: [fence-pdu-a, fence-pdu-b]}
    - {level: fl-node1-3, node: node1, index: 3, devices: [watchdog]}
    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-node2]}
    - {level: fl-node2-2, node: node2, index: 2, devices: [fence-pdu-a, fence-pdu-b]}
    - {level: fl-node2-3, node: node2, index: 3, devices: [watchdog]}
    - {level: fl-remote2-1, node: remote2, index: 1, devices: [fence-remote2]}
    - {level: fl-remote1-1, node: remote1, index: 1, devices: [fence-pdu-a]}
    - {level: fl-remote1-2, node: remote1, index: 2, devices: [watchdog]}
    - {level: only-bmc, node: node3, index: 1, devices: [fence-node3]}
