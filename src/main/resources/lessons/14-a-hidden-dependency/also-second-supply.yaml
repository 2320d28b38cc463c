quorate: 1

design:
  title: "Three nodes, two storage paths"
  pacemaker: "2.1"

topology:
  sites:
    - {name: hall}
  feeds:
    - {name: feed-a, site: hall, letter: A}
    - {name: feed-b, site: hall, letter: B}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: san1, purpose: storage, subnet: 10.0.4.0/24}
    - {name: san2, purpose: storage, subnet: 10.0.5.0/24}
  switches:
    - {name: sw-san1, place: hall, networks: [san1], supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-san2, place: hall, networks: [san2], supplies: [{source: feed-a}]}
  storage:
    - name: array
      place: hall
      protocol: iSCSI
      luns: [{name: lun-shop, device: /dev/mapper/shop}]
      supplies: [{source: feed-a}, {source: feed-b}]
      ports: [{network: san1, through: sw-san1}, {network: san2, through: sw-san2}]
  hosts:
    - name: node1
      place: hall
      controller: {address: 10.0.9.11}
      supplies: [{source: feed-a}, {source: feed-b}]
      ports:
        - {network: ring0, address: 10.0.0.11}
        - {network: ring1, address: 10.0.1.11}
        - {network: san1, through: sw-san1}
        - {network: san2, through: sw-san2}
    - name: node2
      place: hall
      controller: {address: 10.0.9.12}
      supplies: [{source: feed-a}, {source: feed-b}]
      ports:
        - {network: ring0, address: 10.0.0.12}
        - {network: ring1, address: 10.0.1.12}
        - {network: san1, through: sw-san1}
        - {network: san2, through: sw-san2}
    - name: node3
      place: hall
      controller: {address: 10.0.9.13}
      supplies: [{source: feed-a}, {source: feed-b}]
      ports:
        - {network: ring0, address: 10.0.0.13}
        - {network: ring1, address: 10.0.1.13}
        - {network: san1, through: sw-san1}
        - {network: san2, through: sw-san2}

cluster:
  name: shop
  corosync:
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
  nodes:
    - {node: node1, nodeId: 1, machine: node1, addresses: [10.0.0.11, 10.0.1.11]}
    - {node: node2, nodeId: 2, machine: node2, addresses: [10.0.0.12, 10.0.1.12]}
    - {node: node3, nodeId: 3, machine: node3, addresses: [10.0.0.13, 10.0.1.13]}
  properties: {stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 1000}
  resources:
    - primitive: fence-node1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        pcmk_host_list: node1
        username: fencing
        password: {secret: bmc-password}
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        pcmk_host_list: node2
        username: fencing
        password: {secret: bmc-password}
      operations: [{name: monitor, interval: 60s}]
    - primitive: fence-node3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        pcmk_host_list: node3
        username: fencing
        password: {secret: bmc-password}
      operations: [{name: monitor, interval: 60s}]
    - primitive: data
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/mapper/shop, directory: /srv/shop, fstype: xfs}
      operations:
        - {name: monitor, interval: 20s, timeout: 40s, attributes: {OCF_CHECK_LEVEL: 20}}
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
    - primitive: web
      agent: ocf:heartbeat:apache
      operations: [{name: monitor, interval: 30s, timeout: 30s}, {name: start, timeout: 40s}, {name: stop, timeout: 60s}]
    - {group: shop, members: [data, web]}
