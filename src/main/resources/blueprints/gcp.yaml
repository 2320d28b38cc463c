blueprint: platform
title: Google Cloud
summary: Compute Engine instances in zones, behind an internal load balancer
cloud: google_cloud
includes: [cloud]
sources:
  - sap-linuxlab/community.sap_install, values for Google Cloud (March 2026); gcp-ilb replaces its haproxy
  - Google Cloud, the configuration guide for SAP HANA clusters on RHEL; ClusterLabs/fence-agents, fence_gce

parameters:
  - {name: region, label: Region, section: Cluster, type: name, default: europe-west3, onlyNew: true}
  - {name: zones, label: Zones, section: Cluster, type: names, default: {for: site in $(sites), do: $(letters.$(site))}, onlyNew: true}
  - {name: project, label: Project ID, section: Fencing, default: my-project, example: true, onlyNew: true}
  - {name: vm-names, label: VM names, section: Advanced, type: names, default: $(machines), per: machines, onlyNew: true}
  - {name: interface, label: Interface, section: Advanced, type: name, default: eth0}

values:
  zone-names: [{for: zone in $(zones), do: $(region)-$(zone)}]
  address-parts: [ip, probe]
  priority-delay: 60s

outside:
  - Put the nodes into one unmanaged instance group per zone.
  - for: address in $(addresses)
    do: Reserve $(address.ip), and create an internal passthrough load balancer for all its ports, with these groups and a TCP health check
      on port $(address.probe).
  - In the VPC firewall, allow traffic between the nodes, from the clients, and from the health checks (35.191.0.0/16, 130.211.0.0/22).
  - In /etc/default/instance_configs.cfg, set target_instance_ips and ip_forwarding to false, and restart the guest agent.
    Otherwise each node routes the floating IP addresses to itself.
  - unless: $(adding)
    do:
      - Give the nodes access to the Compute Engine API. Allow their service account to list, get, reset, stop and start the cluster VMs,
        and to read zone operations.
      - task: Delay Corosync at boot with ExecStartPre=/bin/sleep 60 in a systemd drop-in. Otherwise a fenced node can return too early.
        when: after

newCluster:
  cluster:
    corosync:
      totem: {token: 20000}
    properties: {stonith-timeout: 300}
    resources:
      - for: vm in $(machines)
        primitive: fence-$(vm)
        agent: stonith:fence_gce
        parameters:
          pcmk_host_map: $(vm):$(vm-names.$(#vm))
          zone: $(zone-names.$(vm.site))
          project: $(project)
          pcmk_reboot_timeout: 300
          pcmk_monitor_retries: 4
          pcmk_delay_max: {if: $(pair), do: 30}
        operations: [{name: start, timeout: 60s}, {name: monitor, interval: 300s, timeout: 120s}]

design:
  cluster:
    resources:
      - for: address in $(addresses)
        do:
          - {primitive: $(address)-ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: $(address.ip), cidr_netmask: 32, nic: $(interface)}}
          - {primitive: $(address)-probe, agent: "ocf:heartbeat:gcp-ilb", parameters: {port: $(address.probe)}}
