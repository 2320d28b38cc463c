# The cluster runs the VM behind its own fence device. The VM also serves two volumes.
quorate: 4
design: {pacemaker: 2.1.8}
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24}]
  hosts: [{name: n1}, {name: n2}, {name: n3}]
  storage:
    - {name: target, place: server, luns: [{name: sbd, device: /dev/disk/by-id/sbd}, {name: data, device: /dev/mapper/data}]}
  virtualMachines:
    - {name: server, ports: [{network: lan, address: 10.0.0.50}]}
cluster:
  name: demo
  nodes: [{node: n1}, {node: n2}, {node: n3}]
  resources:
    - {primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', machine: server, parameters: {config: /etc/libvirt/qemu/server.xml}}
    - {primitive: data, agent: 'ocf:heartbeat:Filesystem', parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
    - primitive: fence
      agent: stonith:fence_cisco_ucs
      parameters: {ip: 10.0.0.50, username: fencing, password: {secret: ucs}, pcmk_host_list: n1 n2 n3}
  constraints:
    - {location: home, resource: vm, node: n1, score: 50}
