quorate: 1

design: {title: Web shop, pacemaker: "2.1"}

topology:
  hosts:
    - name: shop1
    - name: shop2
    - name: shop3
    - name: shop4
    - name: remote1
  virtualMachines:
    - {name: vm-web}
    - {name: db}

cluster:
  name: shop
  corosync:
    transport: knet
    links: [{number: 0}, {number: 1}]
    quorum: {auto_tie_breaker: 1}
    totem: {crypto_cipher: aes256, crypto_hash: sha256, token: 5000}
  nodes:
    - {node: shop1, nodeId: 1, machine: shop1, addresses: [192.0.2.11, 198.51.100.11]}
    - {node: shop2, nodeId: 2, machine: shop2, addresses: [192.0.2.12, 198.51.100.12]}
    - {node: shop3, nodeId: 3, machine: shop3, addresses: [192.0.2.13, 198.51.100.13]}
    - {node: shop4, nodeId: 4, machine: shop4, addresses: [192.0.2.14, 198.51.100.14]}
  properties: {cluster-name: shop, stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: fence-shop1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 203.0.113.11
        lanplus: 1
        password_script: /etc/pacemaker/bmc-password
        pcmk_host_list: shop1
        username: fencing
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-shop2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 203.0.113.12
        lanplus: 1
        password_script: /etc/pacemaker/bmc-password
        pcmk_host_list: shop2
        username: fencing
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-shop3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 203.0.113.13
        lanplus: 1
        password_script: /etc/pacemaker/bmc-password
        pcmk_host_list: shop3
        username: fencing
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-pdu
      agent: stonith:fence_apc_snmp
      parameters:
        ip: 203.0.113.50
        password_script: /etc/pacemaker/pdu-password
        pcmk_host_map: shop1:1;shop2:2;remote1:7
        snmp_sec_level: authNoPriv
        snmp_version: 3
        username: fencing
      operations: [{name: monitor, interval: 60s}]
    - primitive: remote1
      agent: ocf:pacemaker:remote
      machine: remote1
      parameters: {reconnect_interval: 60s, server: 192.0.2.31}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: vm-web
      agent: ocf:heartbeat:VirtualDomain
      machine: vm-web
      parameters: {config: /etc/libvirt/qemu/web.xml, hypervisor: qemu:///system, migration_transport: ssh}
      meta: {allow-migrate: "true", remote-addr: 192.0.2.41, remote-node: web}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: vm-db
      agent: ocf:heartbeat:VirtualDomain
      machine: db
      parameters: {config: /etc/libvirt/qemu/db.xml, hypervisor: qemu:///system, migration_transport: ssh}
      meta: {allow-migrate: "true", remote-addr: 192.0.2.42, remote-node: db}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: apache
      agent: ocf:heartbeat:apache
      parameters: {configfile: /etc/apache2/apache2.conf}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: postgres
      agent: ocf:heartbeat:pgsql
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
  constraints:
    - location: vms-on-cluster-nodes
      pattern: ^(vm-web|vm-db)$
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - {location: apache-on-web, resource: apache, node: web, score: INFINITY, discovery: exclusive}
    - {location: postgres-on-db, resource: postgres, node: db, score: INFINITY, discovery: exclusive}
  fencingLevels:
    - {level: fl-shop1-1, node: shop1, index: 1, devices: [fence-shop1]}
    - {level: fl-shop1-2, node: shop1, index: 2, devices: [fence-pdu]}
    - {level: fl-shop2-1, node: shop2, index: 1, devices: [fence-shop2]}
    - {level: fl-shop2-2, node: shop2, index: 2, devices: [fence-pdu]}
