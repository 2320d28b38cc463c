quorate: 5

design:
  title: Web shop
  revision: 1
  pacemaker: 2.1.10
  pcs: "0.11"
  notes: "Source: Our operations manual"
  outside:
    - "Create the user fencing on each BMC, as an administrator."
    - Enable IPMI over LAN on each BMC.
    - Run initdb for PostgreSQL 15; the distribution has 15.
    - Back up /var/lib/pgsql and /etc/httpd/conf.
    - Install the SAP agents of the provider heartbeat.

intentions:
  survive: 1
goals:
  - {services: [shop], survive: [host, return, cold-start], loseData: false}
  - {services: [shop], survive: [crash]}

topology:
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
  hosts:
    - name: node1
      controller: {address: 10.0.9.11, port: {network: management}}
      ports: [{network: ring0, address: 10.0.0.11}, {network: ring1, address: 10.0.1.11}]
    - name: node2
      controller: {address: 10.0.9.12, port: {network: management}}
      ports: [{network: ring0, address: 10.0.0.12}, {network: ring1, address: 10.0.1.12}]
    - name: node3
      controller: {address: 10.0.9.13, port: {network: management}}
      ports: [{network: ring0, address: 10.0.0.13}, {network: ring1, address: 10.0.1.13}]

cluster:
  name: cluster
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11], platform: RHEL 9.7}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12], platform: RHEL 9.7}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13], platform: RHEL 9.7}
  properties: {stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 1}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node1
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node2
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - primitive: fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node3
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - primitive: shop-ip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.80, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
    - primitive: shop-db
      agent: ocf:heartbeat:pgsql
      parameters: {pgctl: /usr/pgsql-15/bin/pg_ctl, pgdata: /var/lib/pgsql/15/data}
      operations:
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 120s}
        - {name: monitor, interval: 30s, timeout: 30s}
    - primitive: shop-web
      agent: systemd:httpd
      operations:
        - {name: start, timeout: 100s}
        - {name: stop, timeout: 100s}
        - {name: monitor, interval: 60s, timeout: 100s}
      times: {grace: 15}
    - {group: shop, members: [shop-db, shop-ip, shop-web]}
scenarios:
  - {scenario: Power returns, steps: [[cold-start], [cold-start-without:node2]]}
