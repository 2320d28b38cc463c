quorate: 2

design: {title: A guest node under libvirt, pacemaker: "2.1.5", pcs: "0.11"}

topology:
  networks: [{name: ring0, purpose: cluster, subnet: 198.51.100.0/24}]
  hosts:
    - name: pine1..pine2
      controller: {address: "203.0.113.{n+20}"}
      ports: [{network: ring0, address: "198.51.100.{n+20}"}]

cluster:
  name: libvirt
  corosync:
    totem: {token: 10000}
  nodes: [{node: pine1..pine2}]
  properties: {stonith-timeout: 120s}
  resourceDefaults: {resource-stickiness: 1000}
  resources:
    - primitive: fence-pine1
      agent: stonith:fence_ipmilan
      parameters: {ip: 203.0.113.21, lanplus: 1, username: fencing, password: {secret: bmc-password}, pcmk_host_list: pine1,
        pcmk_delay_base: 30s}
    - primitive: fence-pine2
      agent: stonith:fence_ipmilan
      parameters: {ip: 203.0.113.22, lanplus: 1, username: fencing, password: {secret: bmc-password}, pcmk_host_list: pine2}
    - primitive: vm1
      agent: ocf:heartbeat:VirtualDomain
      parameters: {config: /etc/pacemaker/fir1.xml, hypervisor: "qemu:///system"}
      meta: {remote-node: fir1, remote-addr: 198.51.100.31, remote-connect-timeout: 300s}
      operations: [{name: monitor, interval: 10s, timeout: 60s}, {name: start, timeout: 360s}, {name: stop, timeout: 300s}]
    - primitive: application
      agent: ocf:heartbeat:Dummy
      parameters: {state: /run/application.state}
      operations: [{name: monitor, interval: 30s, timeout: 100s}, {name: start, timeout: 100s}, {name: stop, timeout: 100s}]
  constraints:
    - {location: vm1-on-pine2, resource: vm1, node: pine2, score: 100}
    - {location: application-not-on-pine1, resource: application, node: pine1, score: -INFINITY}
    - {location: application-not-on-pine2, resource: application, node: pine2, score: -INFINITY}

settings:
  waivers:
    - {rule: NET-05, reason: The test bed has one network.}
