# A remote node with a BMC on a switch of its own, and the watchdog as a fallback.
quorate: 3
design: {pacemaker: 2.1.8}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24}]
  switches:
    - {name: sw-core, networks: [lan]}
    - {name: sw-remote, networks: [lan]}
    - {name: sw-bmc, networks: [lan]}
  storage:
    - {name: san-a, luns: [{name: a, device: /dev/a}]}
    - {name: san-b, luns: [{name: b, device: /dev/b}]}
    - {name: san-c, luns: [{name: c, device: /dev/c}]}
  hosts:
    - defaults: {watchdog: /dev/watchdog}
    - {name: n1..n3, ports: [{network: lan, through: sw-core, address: "10.0.0.{n}"}]}
    - name: r1
      controller: {address: 10.0.0.121, port: {network: lan, through: sw-bmc}}
      ports: [{network: lan, through: sw-remote, address: 10.0.0.21}]
cluster:
  name: demo
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  nodes: [{node: n1..n3}]
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - {primitive: bmc, agent: 'stonith:fence_ipmilan', parameters: {ip: 10.0.0.121, pcmk_host_list: r1}}
    - {primitive: r1, agent: 'ocf:pacemaker:remote', parameters: {server: 10.0.0.21}}
    - {primitive: app, agent: 'systemd:app'}
  constraints:
    - {location: app-on-r1, resource: app, node: r1, score: 100}
