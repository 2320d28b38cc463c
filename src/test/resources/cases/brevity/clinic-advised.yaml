quorate: 7
design:
  title: Clinic file server
  outside:
    - "Buy 1 qnetd host, 1 switch, 1 power feed, 2 power supplies, 2 network ports and 5 network cables."
    - Add the power feed feed-b.
    - "Add the switch sw2 in cellar, powered by feed-b."
    - "Add the host qnetd1 in cellar, powered by feed-b and mains, connected to sw and sw2."
    - Link sw2 to sw.
    - Connect a second power supply of anna and bert to feed-b.
    - Connect a second lan port of anna and bert to sw2.
    - "Bond the ports of anna and bert that are on the same network, one at a time. For the cluster nodes anna and bert, run pcs cluster stop NAME first, and pcs cluster start NAME --wait afterwards."
    - "On every cluster node, install corosync-qdevice."
    - "On qnetd1, install corosync-qnetd and pcs. Start pcsd, and open the TCP ports 2224 and 5403. Unless qnetd already runs there, run: pcs qdevice setup model net --enable --start"
    - "On qnetd1, set the password of hacluster. The script reads it from HACLUSTER_PASSWORD, or asks for it."
    - Install sbd on anna and bert.
    - "Run 'sbd query-watchdog' on anna and bert, and buy a watchdog only for a server that has none."
    - "Confirm or replace these values. Assumed qnetd host: qnetd1. Assumed address of qnetd1: 10.1.0.11. Assumed SBD timeouts: watchdog 35s, stonith-watchdog-timeout 70s and stonith-timeout 160s."
goals:
  - {survive: [host, network, power], within: 300}
topology:
  sites: [{name: cellar}]
  feeds: [{name: mains}, {name: feed-b, letter: B}]
  networks:
    - {name: lan, purpose: cluster, subnet: 10.1.0.0/24, bonded: true}
  switches:
    - {name: sw, place: cellar, networks: [lan], uplinks: [sw2], supplies: [{source: mains}]}
    - {name: sw2, place: cellar, networks: [lan], uplinks: [sw], supplies: [{source: feed-b}]}
  hosts:
    - {name: anna, place: cellar, watchdog: /dev/watchdog, supplies: [{source: mains}, {source: feed-b}], controller: {address: 10.1.0.101, sharedPort: 1}, ports: [{network: lan, through: sw, address: 10.1.0.1}, {network: lan, through: sw2}]}
    - {name: bert, place: cellar, watchdog: /dev/watchdog, supplies: [{source: mains}, {source: feed-b}], controller: {address: 10.1.0.102, sharedPort: 1}, ports: [{network: lan, through: sw, address: 10.1.0.2}, {network: lan, through: sw2}]}
    - name: qnetd1
      place: cellar
      supplies: [{source: mains}, {source: feed-b}]
      ports: [{network: lan, through: sw, address: 10.1.0.11}, {network: lan, through: sw2}]
cluster:
  name: clinic
  quorumDevices:
    - {name: qnetd1, place: qnetd1, net: {algorithm: ffsplit, host: qnetd1}, options: {votes: 1}}
  sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_TIMEOUT: 35}}
  nodes: [{node: anna}, {node: bert}]
  properties: {stonith-enabled: "true", stonith-watchdog-timeout: 70s, stonith-timeout: 160s}
  resources:
    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.1.0.50, cidr_netmask: 24}}
    - {primitive: smb, agent: "systemd:smbd"}
    - {group: files, members: [vip, smb]}
    - primitive: fence-anna
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.1.0.101
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: anna
    - primitive: fence-bert
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.1.0.102
        lanplus: 1
        username: fencing
        password: {secret: bmc-password}
        pcmk_host_list: bert
    - {primitive: watchdog, agent: stonith:fence_watchdog, parameters: {pcmk_host_list: "anna,bert"}}
  fencingLevels:
    - {level: fl-anna-1, node: anna, index: 1, devices: [fence-anna]}
    - {level: fl-anna-2, node: anna, index: 2, devices: [watchdog]}
    - {level: fl-bert-1, node: bert, index: 1, devices: [fence-bert]}
    - {level: fl-bert-2, node: bert, index: 2, devices: [watchdog]}
