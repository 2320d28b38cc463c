quorate: 4
goals:
  - {services: [cad], survive: [rack]}

topology:
  racks:
    - {name: rack-1}
    - {name: rack-2}
    - {name: rack-3}
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.61.0.0/24}
    - {name: ring1, purpose: cluster, subnet: 10.62.0.0/24}
    - {name: management, purpose: management, subnet: 10.63.0.0/24}
  switches:
    - {name: sw-1, place: rack-1, networks: [ring0]}
    - {name: sw-2, networks: [ring1]}
    - {name: sw-m1, networks: [management]}
    - {name: sw-1-2, place: rack-2, networks: [ring0]}
  storage:
    - {name: san-1, protocol: iSCSI}
  hosts:
    - name: kvm-n
      place: rack-1
      watchdog: /dev/watchdog
      controller: {port: {network: management, through: sw-m1}}
      ports:
        - {network: ring0, through: sw-1, address: 10.61.0.11}
        - {network: ring1, through: sw-2, address: 10.62.0.11}
        - {network: ring0, through: sw-1-2}
    - name: kvm-s
      place: rack-2
      watchdog: /dev/watchdog
      controller: {port: {network: management, through: sw-m1}}
      ports:
        - {network: ring0, through: sw-1, address: 10.61.0.12}
        - {network: ring1, through: sw-2, address: 10.62.0.12}
        - {network: ring0, through: sw-1-2}
    - name: kvm-w
      place: rack-3
      watchdog: /dev/watchdog
      controller: {port: {network: management, through: sw-m1}}
      ports:
        - {network: ring0, through: sw-1, address: 10.61.0.13}
        - {network: ring1, through: sw-2, address: 10.62.0.13}
        - {network: ring0, through: sw-1-2}
  virtualMachines:
    - {name: vm-cad, storage: [san-1]}
    - {name: vm-radio}
    - {name: g-maps, id: guest1}

cluster:
  name: dispatch
  validateWith: pacemaker-3.9
  cibAttributes: {crm_feature_set: 3.16.1, epoch: 40, num_updates: 0, admin_epoch: 0}
  corosync:
    transport: knet
    links: [{number: 0, network: ring0}, {number: 1, network: ring1}]
    totem: {crypto_cipher: aes256, crypto_hash: sha256}
    logging: {to_syslog: "yes"}
    layout: |
      totem {
        version: 2
        cluster_name: {}
        transport: {}
        crypto_cipher: {}
        crypto_hash: {}
      }
      nodelist {
        node { node.kvm-n
          ring0_addr: {}
          ring1_addr: {}
          name: {}
          nodeid: {}
        }
        node { node.kvm-s
          ring0_addr: {}
          ring1_addr: {}
          name: {}
          nodeid: {}
        }
        node { node.kvm-w
          ring0_addr: {}
          ring1_addr: {}
          name: {}
          nodeid: {}
        }
      }
      quorum {
        provider: {}
      }
      logging {
        to_syslog: {}
      }
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_TIMEOUT: 5}}
  nodes:
    - {node: kvm-n, nodeId: 1, machine: kvm-n, addresses: [10.61.0.11, 10.62.0.11]}
    - {node: kvm-s, nodeId: 2, machine: kvm-s, addresses: [10.61.0.12, 10.62.0.12]}
    - {node: kvm-w, nodeId: 3, machine: kvm-w, addresses: [10.61.0.13, 10.62.0.13]}
  properties:
    - values:
        - {name: cluster-name, value: dispatch, id: o1}
        - {name: stonith-enabled, value: "true", id: o2}
        - {name: dc-version, value: 2.1.5-a3f44794f94, id: o3}
        - {name: cluster-infrastructure, value: corosync, id: o4}
        - {name: stonith-watchdog-timeout, value: 10s}
  resourceDefaults:
    - id: d-meta_attributes
      values: [{name: resource-stickiness, value: 100, id: d-resource__stickiness}]
  resources:
    - primitive: ipmi-kvm-n
      agent: stonith:fence_ipmilan
      parameters:
        - values:
            - {name: ip, value: 10.63.0.11, id: ipmi-kvm-n-ip}
            - {name: username, value: fence, id: ipmi-kvm-n-username}
            - {name: password_script, value: /etc/pacemaker/ipmi.sh, id: ipmi-kvm-n-password_script}
            - {name: lanplus, value: 1, id: ipmi-kvm-n-lanplus}
            - {name: pcmk_host_list, value: kvm-n, id: ipmi-kvm-n-pcmk_host_list}
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: ipmi-kvm-n-mon}]
    - primitive: ipmi-kvm-s
      agent: stonith:fence_ipmilan
      parameters:
        - values:
            - {name: ip, value: 10.63.0.12, id: ipmi-kvm-s-ip}
            - {name: username, value: fence, id: ipmi-kvm-s-username}
            - {name: password_script, value: /etc/pacemaker/ipmi.sh, id: ipmi-kvm-s-password_script}
            - {name: lanplus, value: 1, id: ipmi-kvm-s-lanplus}
            - {name: pcmk_host_list, value: kvm-s, id: ipmi-kvm-s-pcmk_host_list}
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: ipmi-kvm-s-mon}]
    - primitive: ipmi-kvm-w
      agent: stonith:fence_ipmilan
      parameters:
        - values:
            - {name: ip, value: 10.63.0.13, id: ipmi-kvm-w-ip}
            - {name: username, value: fence, id: ipmi-kvm-w-username}
            - {name: password_script, value: /etc/pacemaker/ipmi.sh, id: ipmi-kvm-w-password_script}
            - {name: lanplus, value: 1, id: ipmi-kvm-w-lanplus}
            - {name: pcmk_host_list, value: kvm-w, id: ipmi-kvm-w-pcmk_host_list}
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: ipmi-kvm-w-mon}]
    - primitive: vm-cad
      agent: ocf:heartbeat:VirtualDomain
      machine: vm-cad
      parameters:
        - values:
            - {name: config, value: /etc/pacemaker/vm/cad.xml, id: vm-cad-config}
            - {name: hypervisor, value: qemu:///system, id: vm-cad-hypervisor}
      meta:
        - values:
            - {name: remote-node, value: g-cad, id: vm-cad-remote__node}
            - {name: remote-addr, value: 10.61.0.21, id: vm-cad-remote__addr}
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: vm-cad-mon}]
    - primitive: vm-radio
      agent: ocf:heartbeat:VirtualDomain
      machine: vm-radio
      parameters:
        - values:
            - {name: config, value: /etc/pacemaker/vm/radio.xml, id: vm-radio-config}
            - {name: hypervisor, value: qemu:///system, id: vm-radio-hypervisor}
      meta:
        - values:
            - {name: remote-node, value: g-radio, id: vm-radio-remote__node}
            - {name: remote-addr, value: 10.61.0.22, id: vm-radio-remote__addr}
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: vm-radio-mon}]
    - {group: cad, members: [cad-ip, cad-app]}
    - primitive: cad-ip
      agent: ocf:heartbeat:IPaddr2
      parameters:
        - values:
            - {name: ip, value: 10.61.0.50, id: cad-ip-ip}
            - {name: cidr_netmask, value: 24, id: cad-ip-cidr_netmask}
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: cad-ip-mon}]
    - primitive: cad-app
      agent: systemd:cadd
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: cad-app-mon}]
    - primitive: radio
      agent: systemd:radiogw
      operations: [{name: monitor, interval: 30s, timeout: 60s, id: radio-mon}]
    - primitive: watchdog
      agent: stonith:fence_watchdog
      parameters: {pcmk_host_list: "kvm-n,kvm-s,kvm-w"}
      operations: [{name: monitor, interval: 60s}]
    - primitive: vm-g-maps
      id: resource.vm-guest1
      agent: ocf:heartbeat:VirtualDomain
      machine: guest1
      parameters: {config: /etc/libvirt/qemu/g-maps.xml, hypervisor: qemu:///system}
      meta: {remote-node: g-maps, remote-addr: 10.61.0.23}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
  constraints:
    - {location: l-kvm-n, resource: ipmi-kvm-n, node: kvm-n, score: -INFINITY}
    - {location: l-kvm-s, resource: ipmi-kvm-s, node: kvm-s, score: -INFINITY}
    - {location: l-kvm-w, resource: ipmi-kvm-w, node: kvm-w, score: -INFINITY}
    - {location: l-cad, resource: cad, node: g-cad, score: INFINITY}
    - {location: l-radio, resource: radio, node: g-radio, score: INFINITY}
    - location: location-vm-g-maps
      id: constraint.location-vm-guest1
      resource: vm-g-maps
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: location-vm-g-maps-kvm-w-100
      id: constraint.location-vm-guest1-kvm-w-100
      resource: vm-g-maps
      node: kvm-w
      score: 100
  fencingLevels:
    - {level: fl-kvm-n-1, node: kvm-n, index: 1, devices: [ipmi-kvm-n]}
    - {level: fl-kvm-n-2, node: kvm-n, index: 2, devices: [watchdog]}
    - {level: fl-kvm-s-1, node: kvm-s, index: 1, devices: [ipmi-kvm-s]}
    - {level: fl-kvm-s-2, node: kvm-s, index: 2, devices: [watchdog]}
    - {level: fl-kvm-w-1, node: kvm-w, index: 1, devices: [ipmi-kvm-w]}
    - {level: fl-kvm-w-2, node: kvm-w, index: 2, devices: [watchdog]}

diagram:
  rack-1: {at: [0, 0]}
  rack-2: {at: [606, 0], size: [568, 237]}
  rack-3: {at: [346, 288]}
  san-1: {at: [0, 333]}
