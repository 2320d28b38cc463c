quorate: 7
design: {title: Hospital laboratory}
goals:
  - {survive: [crash, host, rack]}
topology:
  sites: [{name: kelder}, {name: zolder, id: site1}]
  siteLinks:
    - {name: kelder-zolder, from: kelder, to: site1}
  racks:
    - {name: kast1, site: kelder}
    - {name: kast2, site: kelder}
    - {name: kast3, site: site1}
  networks:
    - {name: hart, purpose: cluster, subnet: 10.40.0.0/24, bonded: true}
    - {name: beheer, purpose: management, subnet: 10.40.9.0/24}
  feeds:
    - {name: net-a, site: kelder, letter: A}
    - {name: net-b, site: kelder, letter: B}
    - {name: feed-a-zolder, site: site1, letter: A}
    - {name: feed-b-zolder, site: site1, letter: B}
  pdus:
    - {name: strip1a, rack: kast1, feed: net-a, address: 10.40.9.210, port: {network: beheer, through: oob}, outlets: 16}
    - {name: strip1b, rack: kast1, feed: net-b, address: 10.40.9.211, port: {network: beheer, through: oob}, outlets: 16}
    - {name: strip2a, rack: kast2, feed: net-a, address: 10.40.9.220, port: {network: beheer, through: oob}, outlets: 16}
    - {name: strip2b, rack: kast2, feed: net-b, address: 10.40.9.221, port: {network: beheer, through: oob}, outlets: 16}
    - {name: strip3a, rack: kast3, feed: feed-a-zolder, address: 10.40.9.230, port: {network: beheer, through: oob-zolder}, outlets: 16}
    - {name: strip3b, rack: kast3, feed: feed-b-zolder, address: 10.40.9.231, port: {network: beheer, through: oob-zolder}, outlets: 16}
  switches:
    - {name: spine1, place: kast1, networks: [hart], uplinks: [spine2], supplies: [{source: strip1a, outlet: 8}, {source: strip1b, outlet: 8}]}
    - {name: spine2, place: kast2, networks: [hart], uplinks: [spine1], supplies: [{source: strip2a, outlet: 8}, {source: strip2b, outlet: 8}]}
    - {name: oob, place: kelder, networks: [beheer], supplies: [{source: net-a}, {source: net-b}]}
    - name: oob-zolder
      place: site1
      networks: [beheer]
      supplies: [{source: feed-a-zolder}, {source: feed-b-zolder}]
    - name: spine3
      place: kast3
      networks: [hart]
      uplinks: [spine4]
      supplies: [{source: strip3a}, {source: strip3b}]
    - name: spine4
      place: kast3
      networks: [hart]
      uplinks: [spine3]
      supplies: [{source: strip3a}, {source: strip3b}]
  hosts:
    - name: ibis
      place: kast1
      cores: 32
      memory: 131072
      hypervisor: KVM
      controller: {address: 10.40.9.11, port: {network: beheer, through: oob}}
      supplies: [{source: strip1a, outlet: 1}, {source: strip1b, outlet: 1}]
      ports:
        - {network: hart, through: spine1, address: 10.40.0.11}
        - {network: hart, through: spine2}
        - {network: beheer, through: oob, address: 10.40.9.111}
    - name: heron
      place: kast2
      cores: 32
      memory: 131072
      hypervisor: KVM
      controller: {address: 10.40.9.12, port: {network: beheer, through: oob}}
      supplies: [{source: strip2a, outlet: 1}, {source: strip2b, outlet: 1}]
      ports:
        - {network: hart, through: spine1, address: 10.40.0.12}
        - {network: hart, through: spine2}
        - {network: beheer, through: oob, address: 10.40.9.112}
    - name: egret
      place: kast3
      cores: 32
      memory: 131072
      hypervisor: KVM
      controller: {address: 10.40.9.13, port: {network: beheer, through: oob-zolder}}
      supplies: [{source: strip3a, outlet: 1}, {source: strip3b, outlet: 1}]
      ports:
        - {network: hart, through: spine3, address: 10.40.0.13}
        - {network: hart, through: spine4}
        - {network: beheer, through: oob-zolder, address: 10.40.9.113}
    - name: pipit
      place: kast3
      cores: 8
      memory: 16384
      controller: {address: 10.40.9.23, port: {network: beheer, through: oob-zolder}}
      supplies: [{source: strip3a, outlet: 2}, {source: strip3b, outlet: 2}]
      ports:
        - {network: hart, through: spine3, address: 10.40.0.23}
        - {network: hart, through: spine4}
        - {network: beheer, through: oob-zolder, address: 10.40.9.123}
  virtualMachines:
    - name: wren
      cores: 8
      memory: 16384
      ports: [{network: hart, address: 10.40.0.21}, {network: hart}, {network: beheer, address: 10.40.9.121}]
    - name: finch
      cores: 8
      memory: 16384
      ports: [{network: hart, address: 10.40.0.22}, {network: hart}, {network: beheer, address: 10.40.9.122}]
cluster:
  name: labo
  nodes: [{node: ibis}, {node: heron}, {node: egret}]
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - {primitive: pipit, agent: "ocf:pacemaker:remote", parameters: {server: 10.40.0.23, reconnect_interval: 300s}}
    - {primitive: hl7feed, agent: "systemd:hl7feed"}
    - {primitive: labelprint, agent: "systemd:labelprint"}
    - {primitive: analyser, agent: "systemd:analyser"}
    - primitive: vm-wren
      agent: ocf:heartbeat:VirtualDomain
      machine: wren
      parameters: {config: /etc/libvirt/qemu/wren.xml, hypervisor: qemu:///system}
      meta: {remote-node: wren, remote-addr: 10.40.0.21}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
    - primitive: vm-finch
      agent: ocf:heartbeat:VirtualDomain
      machine: finch
      parameters: {config: /etc/libvirt/qemu/finch.xml, hypervisor: qemu:///system}
      meta: {remote-node: finch, remote-addr: 10.40.0.22}
      operations:
        - {name: monitor, interval: 30s, timeout: 30s}
        - {name: start, timeout: 120s}
        - {name: stop, timeout: 300s}
  constraints:
    - {location: hl7feed-on-wren, resource: hl7feed, node: wren, score: 100}
    - {location: labelprint-on-finch, resource: labelprint, node: finch, score: 100}
    - {location: analyser-on-pipit, resource: analyser, node: pipit, score: 100}
    - {location: hl7feed-remotes-only, resource: hl7feed, rules: [{score: -INFINITY, join: and, expressions: [{attribute: "#kind", operation: ne, value: remote}, {attribute: "#uname", operation: ne, value: wren}, {attribute: "#uname", operation: ne, value: finch}]}]}
    - location: location-vm-wren
      resource: vm-wren
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - location: location-vm-finch
      resource: vm-finch
      rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      discovery: never
    - {location: location-hl7feed-wren-100, resource: hl7feed, node: wren, score: 100}
  fencing: {by: [controller, pdus], secret: bmc-pw}
