# Three nodes with diskless SBD.
quorate: 7
goals: [{services: [data], survive: [crash, host], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  storage:
    - name: san
      luns:
        - {name: data, device: /dev/mapper/data}
  hosts:
    - {name: n1..n3, watchdog: /dev/watchdog, ports: [{network: lan, address: "10.1.0.{n}"}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes: [{node: n1..n3}]
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
