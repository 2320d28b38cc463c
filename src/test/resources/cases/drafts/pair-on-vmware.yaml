quorate: 6
goals:
  - {survive: [host], within: 300}
topology:
  hosts: [{name: esx1..esx2, hypervisor: VMware}]
  storage: [{name: datastore, protocol: FC}]
  virtualMachines:
    - {name: n1..n2, host: "esx{n}", storage: [datastore]}
cluster:
  name: demo
  corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  resourceDefaults: {resource-stickiness: 100}
  nodes:
    - {node: n1..n2, machine: "n{n}", platform: RHEL 9.4, addresses: ["192.0.2.{n}"]}
  resources:
    - {primitive: vsphere, agent: "stonith:fence_vmware_rest", parameters: {ip: 198.51.100.90, ssl: 1, username: fence, password: {secret: vc}, pcmk_host_map: "n1:n1;n2:n2", pcmk_delay_base: "n1:10s"}}
    - {primitive: web, agent: "systemd:nginx"}
