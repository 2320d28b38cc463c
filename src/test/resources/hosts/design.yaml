quorate: 2
topology:
  networks: [{name: ring0, purpose: cluster, subnet: 192.0.2.0/24}]
  hosts:
    - defaults: {watchdog: /dev/watchdog}
    - {name: node1..node3, ports: [{network: ring0, address: "192.0.2.{n+10}"}]}
    - {name: remote1, ports: [{network: ring0, address: 192.0.2.21}]}
cluster:
  name: shop
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 30}}
  nodes: [{node: node1..node3}]
  properties: {stonith-watchdog-timeout: 60s}
  resources:
    - primitive: pdu
      agent: stonith:fence_recorder
      parameters: {action: reboot, delay: 15, logfile: /var/log/pdu, password: {secret: pdu}, pcmk_host_map: "node2:7"}
    - {primitive: remote1, agent: "ocf:pacemaker:remote", parameters: {server: 192.0.2.21}}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.80}}
    - {primitive: shop, agent: "systemd:shop"}
