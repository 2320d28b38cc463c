quorate: 6
goals:
  - {survive: [host], within: 300}
topology:
  hosts: [{name: n1..n2, controller: {address: "198.51.100.{n}"}}]
  storage:
    - {name: disk1, place: n1, luns: [{name: docs, device: /dev/sdb1, size: 500}, {name: vgmail}]}
cluster:
  name: demo
  corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}
  resourceDefaults: {resource-stickiness: 100}
  nodes:
    - {node: n1..n2, addresses: ["192.0.2.{n}"]}
  resources:
    - {primitive: docs-fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/sdb1, directory: /srv/docs, fstype: xfs}}
    - {primitive: vg, agent: "ocf:heartbeat:LVM-activate", parameters: {vgname: vgmail, vg_access_mode: system_id}}
    - {primitive: spool, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/vgmail/spool, directory: /var/mail, fstype: xfs}}
    - {group: files, members: [docs-fs, vg, spool]}
  fencing: {by: [controller], secret: bmc}
