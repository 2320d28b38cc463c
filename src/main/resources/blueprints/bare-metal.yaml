blueprint: platform
title: Bare metal
summary: Hosts with redundant cluster links, fenced through their BMCs
  - ClusterLabs/fence-agents, the defaults of fence_ipmilan

parameters:
  - {name: fencing, label: Method, section: Fencing, choices: {ipmi: IPMI, redfish: Redfish}, default: ipmi, onlyNew: true}
  - {name: bmc-subnet, label: BMC subnet, section: Fencing, type: subnet, default: 10.0.9.0/24, onlyNew: true}
  - {name: bmc-user, label: BMC user, section: Fencing, default: fencing, onlyNew: true}
  - {name: second-subnet, label: Link 1 subnet, section: Advanced, type: subnet, default: 10.0.1.0/24, onlyNew: true}

outside:
  - unless: $(adding)
    do:
      - Create the user $(bmc-user) on each BMC, as an administrator.
      - if: $(fencing) = ipmi
        do: Enable IPMI over LAN on each BMC.
        else: Give each BMC a certificate for its address, and make the cluster nodes trust it.
      - {unless: $(second-subnet), do: Bond each host's ports in $(subnet) across two switches.}

newCluster:
  topology:
    networks:
      - {name: ring0, purpose: cluster, subnet: $(subnet), bonded: {unless: $(second-subnet), do: true}}
      - {if: $(second-subnet), name: ring1, purpose: cluster, subnet: $(second-subnet)}
      - {name: management, purpose: management, subnet: $(bmc-subnet)}
    hosts:
      - for: host in $(machines)
        name: $(host.name)
        controller: {address: $(bmc-subnet+10+#host), port: {network: management}}
        ports:
          - {network: ring0, address: $(subnet+10+#host)}
          - {if: $(second-subnet), network: ring1, address: $(second-subnet+10+#host)}
  cluster:
    corosync:
      links: [{number: 0, network: ring0}, {if: $(second-subnet), number: 1, network: ring1}]
      totem: {token: $(token)}
    nodes: [{for: node in $(members), node: $(node.name), nodeId: $(#node)}]
    resources:
      - for: host in $(machines)
        primitive: fence-$(host)
        agent: {if: $(fencing) = ipmi, do: "stonith:fence_ipmilan", else: "stonith:fence_redfish"}
        parameters:
          ip: $(bmc-subnet+10+#host)
          lanplus: {if: $(fencing) = ipmi, do: 1}
          username: $(bmc-user)
          password: {secret: bmc-password}
          pcmk_host_list: $(host.name)
          pcmk_delay_base: {if: $(pair), do: {if: $(#host) = 1, do: 10s}}
        operations: [{name: monitor, interval: 60s, timeout: 60s}]

design:
  cluster:
    resources:
      - for: address in $(addresses)
        primitive: $(address)-ip
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: $(address.ip), cidr_netmask: $(subnet.prefix)}
