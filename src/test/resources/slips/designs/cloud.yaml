# Three VMs in three zones, which the API of the cloud fences.
quorate: 7
goals: [{services: [web], survive: [crash, host, site], within: 600}]
topology:
  networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
  sites: [{name: zone1..zone3}]
  virtualMachines: [{name: n1..n3, zone: "zone{n}", ports: [{network: lan, address: "10.1.0.{n}"}]}]
cluster:
  name: tiny
  resourceDefaults: {resource-stickiness: 100}
  corosync: {totem: {token: 30000}}
  nodes: [{node: n1..n3, addresses: ["10.1.0.{n}"]}]
  resources:
    - primitive: azure
      agent: stonith:fence_azure_arm
      parameters: {msi: "true", resourceGroup: tiny, subscriptionId: tiny, pcmk_host_map: "n1:n1;n2:n2;n3:n3", pcmk_reboot_timeout: 900}
      operations: [{name: monitor, interval: 3600s, timeout: 120s}]
    - {primitive: web, agent: "systemd:nginx"}
