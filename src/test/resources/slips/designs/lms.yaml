# Three nodes with diskless SBD, and a quorum device with the algorithm lms.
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
    - {name: third, ports: [{network: lan, address: 10.1.0.50}]}
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  quorumDevices: [{name: qdevice, place: third, net: {host: 10.1.0.50, algorithm: lms}}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 35}}
  nodes: [{node: n1..n3}]
  properties: {stonith-watchdog-timeout: 70s, stonith-timeout: 120s}
  resources:
    - {primitive: data, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
