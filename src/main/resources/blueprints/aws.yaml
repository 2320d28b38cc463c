blueprint: platform
title: AWS
summary: EC2 instances in availability zones, with overlay IP addresses
cloud: aws
includes: [cloud]
sources:
  - sap-linuxlab/community.sap_install, values for AWS (March 2026)
  - ClusterLabs, the API calls of aws-vpc-move-ip and fence_aws

parameters:
  - {name: region, label: Region, section: Cluster, type: name, default: eu-central-1, onlyNew: true}
  - {name: zones, label: Zones, section: Cluster, type: names, default: {for: site in $(sites), do: $(letters.$(site))}, most: 3,
     onlyNew: true}
  - {name: route-table, label: Route table, section: Cluster, default: rtb-00000000000000000, example: true}
  - {name: instances, label: Instance IDs, section: Fencing, type: names, default: {for: vm in $(machines), do: i-0000000$(#vm)},
     per: machines, example: true, onlyNew: true}
  - {name: interface, label: Interface, section: Advanced, type: name, default: eth0}
  # In AWS, each zone has its own subnet, so this one is the range of the whole VPC.
  - {name: subnet, label: VPC range, section: Advanced, type: subnet, default: 10.0.0.0/16, onlyNew: true}
  - {name: node-addresses, label: Node addresses, section: Advanced, type: names,
     default: {for: node in $(members), do: $(subnet+zone-offsets.$(node.site)+10+#node)}, per: members, onlyNew: true}

values:
  zone-names: [{for: zone in $(zones), do: $(region)$(zone)}]
  offsets: [0, 256, 512]
  zone-offsets: [{for: zone in $(zones), do: $(offsets.$(#zone))}]
  floating: 192.168.0.0/24
  priority-delay: $(aws-fencing.delay+aws-fencing.delay)s
  aws-fencing: {timeout: 600, power: 600, delay: 45, retries: 4}

outside:
  - {for: address in $(addresses), do: "Add a route for $(address.ip)/32 to the route table. The address must be outside the VPC's range."}
  - Disable the source/destination check of the instances.
  - Allow the instances' IAM role to describe, stop and start them, to describe route tables and to replace routes.
  - In the security groups, allow traffic between the nodes, from the clients, and to the EC2 API.
  # The agent's parameter auth_type=role needs resource-agents 4.14. The profile works with each release.
  - On each node, create root's AWS CLI profile default, with the region and without keys (aws configure).
  - unless: $(distribution) = sles*|debian*|ubuntu*
    do: On RHEL, disable nm-cloud-setup.service and nm-cloud-setup.timer. They remove floating IP addresses.

newCluster:
  cluster:
    corosync:
      totem: {token: 30000, consensus: {if: $(pair), do: 36000}}
    properties: {stonith-timeout: $(aws-fencing.timeout)}
    resources:
      - primitive: fence-aws
        agent: stonith:fence_aws
        parameters:
          region: $(region)
          pcmk_host_map: {for: vm in $(machines), do: "$(vm):$(instances.$(#vm))", join: ;}
          power_timeout: $(aws-fencing.power)
          pcmk_reboot_timeout: $(aws-fencing.timeout)
          pcmk_reboot_retries: $(aws-fencing.retries)
          pcmk_delay_max: {if: $(pair), do: $(aws-fencing.delay)}
          pcmk_action_limit: {unless: $(pair), do: -1}
        operations: [{name: start, timeout: 600s}, {name: monitor, interval: 300s, timeout: 60s}]

design:
  cluster:
    resources:
      - for: address in $(addresses)
        primitive: $(address)-ip
        agent: ocf:heartbeat:aws-vpc-move-ip
        parameters: {ip: $(address.ip), routing_table: $(route-table), interface: $(interface)}
