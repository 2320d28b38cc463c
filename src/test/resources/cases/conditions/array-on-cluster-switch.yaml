# The only cable of the array ends at leaf1, and no volume says whether the mount is on that array.
quorate: 6
goals: [{survive: [network]}]
topology:
  networks:
    - {name: hb0, purpose: cluster, subnet: 10.1.0.0/24}
    - {name: hb1, purpose: cluster, subnet: 10.1.1.0/24}
  switches: [{name: leaf1, networks: [hb0]}, {name: leaf2, networks: [hb1]}]
  storage:
    - name: filer
      protocol: iSCSI
      ports: [{network: hb0, through: leaf1, address: 10.1.0.50}]
  hosts:
    - name: elm1..elm3
      watchdog: /dev/watchdog
      ports: [{network: hb0, through: leaf1, address: "10.1.0.{n}"}, {network: hb1, through: leaf2, address: "10.1.1.{n}"}]
cluster:
  name: erp
  nodes: [{node: elm1..elm3}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
  properties: {stonith-watchdog-timeout: 10s}
  resources:
    - {primitive: docs, agent: ocf:heartbeat:Filesystem, parameters: {device: /dev/mapper/vol, directory: /srv/docs, fstype: xfs}}
