# Five nodes with last_man_standing. Fencing first waits for a crash dump, and then uses the BMC.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  hosts:
    - {name: n1..n5, controller: {address: "10.1.9.{n}"}, ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  corosync: {quorum: {last_man_standing: 1, wait_for_all: 1}}
  nodes: [{node: n1..n5}]
  resources:
    - {primitive: kdump, agent: "stonith:fence_kdump", parameters: {pcmk_host_list: "n1,n2,n3,n4,n5", pcmk_reboot_action: "off"}}
    - primitive: bmc1..bmc5
      agent: stonith:fence_redfish
      parameters: {ip: "10.1.9.{n}", username: fencing, password: {secret: bmc}, pcmk_host_list: "n{n}"}
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
  fencingLevels:
    - {level: dump1..dump5, node: "n{n}", index: 1, devices: [kdump]}
    - {level: power1..power5, node: "n{n}", index: 2, devices: ["bmc{n}"]}
