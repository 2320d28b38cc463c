quorate: 4
topology:
  networks:
    - {name: lan, purpose: cluster, subnet: 10.0.0.0/24, bonded: true}
  hosts:
    - name: oven1..oven3
      hypervisor: KVM
      controller: {address: "10.0.9.{n}"}
      ports: [{network: lan, address: "10.0.0.{n}"}]
    - name: kiosk
      controller: {address: 10.0.9.21}
      ports: [{network: lan, address: 10.0.0.21}]
  virtualMachines:
    - {name: pantry}
cluster:
  name: bakery
  nodes:
    - {node: oven1..oven3}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - primitive: kiosk
      agent: ocf:pacemaker:remote
      machine: kiosk
      parameters: {server: 10.0.0.21, reconnect_interval: 300s}
    - primitive: vm-pantry
      agent: ocf:heartbeat:VirtualDomain
      machine: pantry
      parameters: {config: /etc/libvirt/qemu/pantry.xml}
      meta: {remote-node: pantry, remote-addr: 10.0.0.31}
    - {primitive: till, agent: "systemd:till"}
    - {primitive: recipes, agent: "systemd:recipes"}
  constraints:
    - {location: till-on-kiosk, resource: till, node: kiosk, score: 200}
    - {location: recipes-on-pantry, resource: recipes, node: pantry, score: INFINITY}
  fencing: {by: [controller], secret: bmc-password}
