# yaml-language-server: $schema=../src/main/resources/schema/quorate-design-9.schema.json

quorate: 9

design:
  title: Three roles of a VM
  pacemaker: 2.1.5
  pcs: "0.11"
  notes: "The VM node3 is a cluster node, mail is a managed VM, and shop is a guest node. remote1 is a remote node."

goals:
  - {survive: [crash, host], within: 180}

topology:
  sites:
    - {name: hall}
  feeds:
    - {name: feed-a, letter: A}
    - {name: feed-b, letter: B}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}
    - {name: management, purpose: management, subnet: 10.0.9.0/24}
  switches:
    - defaults: {place: hall, supplies: [{source: feed-a}, {source: feed-b}]}
    - {name: sw-1, networks: [ring0]}
    - {name: sw-2, networks: [ring1]}
    - {name: sw-m, networks: [management]}
  storage:
    - name: array
      place: hall
      protocol: iSCSI
      supplies: [{source: feed-a}, {source: feed-b}]
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.241}
        - {network: ring1, through: sw-2, address: 10.0.1.241}
  hosts:
    - defaults: {place: hall, cores: 16, memory: 65536, supplies: [{source: feed-a}, {source: feed-b}]}
    - name: node1..node2
      hypervisor: KVM
      controller: {address: "10.0.9.{n+10}", port: {network: management, through: sw-m}}
      ports:
        - {network: ring0, through: sw-1, address: "10.0.0.{n+10}"}
        - {network: ring1, through: sw-2, address: "10.0.1.{n+10}"}
    - name: kvm1 # outside the cluster, so that the vote of node3 fails alone
      hypervisor: KVM
      controller: {address: 10.0.9.20, port: {network: management, through: sw-m}}
      ports:
        - {network: ring0, through: sw-1, address: 10.0.0.20}
        - {network: ring1, through: sw-2, address: 10.0.1.20}
    - name: remote1
      controller: {address: 10.0.9.21, port: {network: management, through: sw-m}}
      ports: [{network: ring0, through: sw-1, address: 10.0.0.21}]
  virtualMachines:
    - defaults: {cores: 2, memory: 4096}
    - name: node3
      host: kvm1
      ports: [{network: ring0, address: 10.0.0.13}, {network: ring1, address: 10.0.1.13}]
    - {name: mail, storage: [array]}
    - {name: shop, storage: [array]}

cluster:
  name: roles
  nodes:
    - {node: node1..node2, platform: Debian 12}
    # Role 1, cluster node: the VM runs Corosync and votes. The cluster does not start or stop it.
    - {node: node3, machine: node3, addresses: [10.0.0.13, 10.0.1.13], platform: Debian 12}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    # Role 2, managed VM: the cluster starts and moves the VM, and knows nothing about its contents.
    - primitive: vm-mail
      agent: ocf:heartbeat:VirtualDomain
      machine: mail
      parameters: {config: /etc/libvirt/qemu/mail.xml, migration_transport: ssh}
      meta: {allow-migrate: "true"}
    # Role 3, guest node: with remote-node, the cluster also runs services inside the VM. The VM has no vote.
    - primitive: vm-shop
      agent: ocf:heartbeat:VirtualDomain
      machine: shop
      parameters: {config: /etc/libvirt/qemu/shop.xml, migration_transport: ssh}
      meta: {remote-node: shop, remote-addr: 10.0.0.101, allow-migrate: "true"}
    # A remote node is a host without a vote. Unlike a guest node, it needs a fence device.
    - primitive: remote1
      agent: ocf:pacemaker:remote
      parameters: {server: 10.0.0.21, reconnect_interval: 300s}
    - primitive: web
      agent: systemd:nginx
    - primitive: backup
      agent: systemd:bacula-sd
    - primitive: fence-node3
      agent: stonith:fence_virsh
      parameters:
        ip: 10.0.0.20
        username: fencing
        identity_file: /etc/pacemaker/fence.key
        pcmk_host_map: node3:node3
        pcmk_reboot_retries: 1
    # If kvm1 is down, only its BMC can confirm that node3 is off.
    - primitive: fence-kvm1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.20
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: node3
  constraints:
    - location: vms-on-hypervisors
      pattern: ^vm-
      rules:
        - score: -INFINITY
          expressions:
            - {attribute: "#uname", operation: ne, value: node1}
            - {attribute: "#uname", operation: ne, value: node2}
      discovery: never
    - {location: web-on-shop, resource: web, node: shop, score: INFINITY, discovery: exclusive}
    - {location: backup-on-remote1, resource: backup, node: remote1, score: 100, discovery: exclusive}
    - {location: backup-on-node3, resource: backup, node: node3, score: 50, discovery: exclusive}
  fencingLevels:
    - {level: fl-node3-1, node: node3, index: 1, devices: [fence-node3]}
    - {level: fl-node3-2, node: node3, index: 2, devices: [fence-kvm1]}
  fencing: {by: [controller], secret: bmc-password}

diagram:
  array: {at: [440, 420]}
  kvm1: {at: [440, 140]}
  node1: {at: [20, 140]}
  node2: {at: [20, 300]}
  remote1: {at: [440, 300]}
