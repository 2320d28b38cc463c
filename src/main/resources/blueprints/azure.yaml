blueprint: platform
title: Azure
summary: Virtual machines in availability zones, behind a load balancer
cloud: azure
includes: [cloud]
sources:
  - Azure/sap-automation-qa, expected cluster values (February 2026)
  - ClusterLabs/resource-agents, azure-events-az (August 2026)
  - MicrosoftDocs/azure-docs, high availability for SAP HANA on SLES, and its load balancer (November 2025)

parameters:
  - {name: zones, label: Zones, section: Cluster, type: names, default: $(sites), most: 3, onlyNew: true}
  - {name: subscription, label: Subscription ID, section: Fencing, type: name, default: 00000000-0000-0000-0000-000000000000,
     example: true, onlyNew: true}
  - {name: resource-group, label: Resource group, section: Fencing, default: rg-$(name), onlyNew: true}
  - {name: vm-names, label: VM names, section: Advanced, type: names, default: $(machines), per: machines, onlyNew: true}

values:
  zone-names: [{for: zone in $(zones), do: zone$(zone)}]
  node-attributes: {"#health-azure": 0}
  address-parts: [ip, probe]

outside:
  - Create an internal standard load balancer, with the nodes in its backend pool.
  - for: address in $(addresses)
    do: Add the frontend $(address.ip) and a rule with HA ports, Floating IP, an idle timeout of 30 minutes and a TCP health probe on port
      $(address.probe).
  - Set net.ipv4.tcp_timestamps=0 on each node. Otherwise the health probes fail.
  - Give the nodes outbound access to Azure's API, for example with a NAT gateway. Fencing needs it behind an internal load balancer.
  - {unless: $(adding), do: Allow the nodes' managed identities to power all cluster VMs off and on.}

newCluster:
  cluster:
    corosync:
      totem: {token: 30000, consensus: {if: $(pair), do: 36000}}
    properties: {stonith-timeout: 900, node-health-strategy: custom}
    resources:
      - primitive: fence-azure
        agent: stonith:fence_azure_arm
        parameters:
          msi: "true"
          subscriptionId: $(subscription)
          resourceGroup: $(resource-group)
          pcmk_host_map: {for: vm in $(machines), do: "$(vm):$(vm-names.$(#vm))", join: ;}
          power_timeout: 240
          pcmk_reboot_timeout: 900
          pcmk_monitor_timeout: 120
          pcmk_monitor_retries: 4
          pcmk_action_limit: 3
          pcmk_delay_max: {if: $(pair), do: 15}
        operations: [{name: monitor, interval: 3600, timeout: 120}]
      - {clone: health-azure-events-clone, of: health-azure-events, meta: {allow-unhealthy-nodes: "true"}}
      - primitive: health-azure-events
        agent: ocf:heartbeat:azure-events-az
        meta: {failure-timeout: 120s}
        operations:
          - {name: start, timeout: 10s, start-delay: 60s}
          - {name: monitor, interval: 10s, timeout: 240s}
    constraints:
      - location: leave-before-maintenance
        pattern: "!health-.*"
        rules: [{scoreAttribute: "#health-azure", expressions: [{attribute: "#uname", operation: defined}]}]

design:
  cluster:
    resources:
      - for: address in $(addresses)
        do:
          - {primitive: $(address)-ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: $(address.ip)}}
          - primitive: $(address)-probe
            agent: ocf:heartbeat:azure-lb
            parameters: {port: $(address.probe)}
            meta: {resource-stickiness: 0}
