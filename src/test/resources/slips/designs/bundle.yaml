# A container that mounts a shared volume.
quorate: 7
goals: [{services: [box], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  hosts:
    - {name: n1..n3, controller: {address: "10.1.9.{n}"}, ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  nodes: [{node: n1..n3}]
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
    - bundle: box
      container: {engine: podman, options: {image: "registry.example.com/box:1", replicas: 1}}
      network: {options: {control-port: 3122}}
      of: data
  fencing: {by: [controller]}
