quorate: 5
design: {title: Render farm with remote workers}
goals:
  - {survive: [crash, host], within: 180}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.4.0.0/24}]
  hosts:
    - {name: boss, controller: {address: 10.4.9.1}, ports: [{network: lan, address: 10.4.0.1}]}
    - {name: work1..work2, ports: [{network: lan, address: "10.4.0.{n+10}"}]}
cluster:
  name: render
  nodes:
    - {node: boss}
    - {entry: work1..work2, utilization: {cpu: 8}}
  properties: {placement-strategy: balanced}
  resources:
    - {primitive: work1..work2, agent: "ocf:pacemaker:remote", machine: "work{n}", parameters: {server: "10.4.0.{n+10}"}}
    - {primitive: job1..job2, agent: "systemd:job{n}", utilization: {cpu: 6}}
    - {primitive: queue, agent: "systemd:queue", operations: [{name: monitor, interval: 600s}]}
  fencing: {by: [controller], secret: bmc}
