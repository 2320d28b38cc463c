quorate: 3

design:
  outside:
    - Create the availability group.

intentions:
  guestMemory: 4096
  guestCpus: 2
  headroomNodes: 2
  headroomRacks: 1

topology:
  sites:
    - {name: zone1}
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
  virtualMachines:
    - {name: guest1, cores: 2, memory: 8192, disks: [/srv/images/guest1.qcow2]}
    - {name: witness, zone: zone1}

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}]
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13]}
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
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: fencing-password}
        pcmk_host_list: node2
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
    - primitive: vm-guest1
      agent: ocf:heartbeat:VirtualDomain
      machine: guest1
      parameters: {config: /etc/libvirt/qemu/guest1.xml}
      meta: {remote-node: guest1, remote-addr: 10.0.0.101}
      operations:
        - {name: start, timeout: 90s}
        - {name: stop, timeout: 90s}
        - {name: monitor, interval: 10s, timeout: 30s}
    - primitive: ag
      agent: ocf:mssql:ag
      parameters: {ag_name: ag1}
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 10s}
        - {name: promote, timeout: 60s}
        - {name: demote, timeout: 10s}
        - {name: notify, timeout: 60s}
        - {name: monitor, interval: 11s, timeout: 60s, role: Promoted}
        - {name: monitor, interval: 12s, timeout: 60s, role: Unpromoted}
      times: {start: 20, stop: 5, promote: 10}
    - clone: ag-clone
      of: ag
      meta: {promotable: "true", clone-max: 3, notify: "true"}
      replicas:
        - {node: node1, primary: true, mode: synchronous}
        - {node: node2, mode: synchronous}
        - {node: node3, mode: witness}
    - primitive: hana
      agent: ocf:suse:SAPHanaController
      parameters: {SID: HA1, InstanceNumber: "00"}
      operations:
        - {name: start, timeout: 3600s}
        - {name: stop, timeout: 600s}
        - {name: promote, timeout: 900s}
        - {name: demote, timeout: 320s}
        - {name: monitor, interval: 121s, timeout: 700s, role: Unpromoted}
        - {name: monitor, interval: 119s, timeout: 700s, role: Promoted}
    - clone: hana-clone
      of: hana
      meta: {promotable: "true", clone-max: 2}
      replicas: [{node: node1, primary: true, site: east}, {node: node2, mode: asynchronous, site: west}]
  constraints:
    - {location: ag-avoids-guest1, resource: ag-clone, node: guest1, score: -INFINITY}
scenarios:
  - {scenario: failover, steps: [[node1]], expect: {promoted: {ag: node2}}}
  - {scenario: cut, steps: [[cut:ag@node2], [uncut:ag@node2]], expect: {promoted: {ag: any}}}
