quorate: 2
design: {title: Two cluster nodes and a quorum device behind firewalls, pacemaker: "2.1.5", pcs: "0.11"}
topology:
  networks: [{name: ring0, purpose: cluster, subnet: 192.0.2.0/24}]
  hosts:
    - name: node1..node3
      ports: [{network: ring0, address: "192.0.2.{n+10}"}]
cluster:
  name: bed
  nodes: [{node: node1..node2}]
  quorumDevices: [{name: qnetd, place: node3, options: {votes: 1}, net: {algorithm: ffsplit, host: 192.0.2.13}}]
