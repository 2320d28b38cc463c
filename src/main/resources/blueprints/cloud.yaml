# Virtual machines in zones. The including platform defines `zones` and `zone-names`.
blueprint: part

parameters:
  - {name: node-addresses, label: Node addresses, section: Advanced, type: names,
     default: {for: node in $(members), do: $(subnet+10+#node)}, per: members, onlyNew: true}

values:
  letters: [a, b, c]
  node-attributes: ""
  # With fewer zones than sites, or four nodes in three zones, one zone has too many votes.
  failure-kinds:
    - crash
    - host
    - {unless: $(adding), do: {if: $(zones.count) = $(sites.count), do: {unless: $(members.count) = 4, do: site}}}

outside:
  - unless: $(distribution) = rhel*|debian*|ubuntu*
    do: On SLES, set CLOUD_NETCONFIG_MANAGE=no for the network interface. Otherwise cloud-netconfig removes floating IP addresses.

newCluster:
  topology:
    sites: [{for: zone in $(zone-names), name: $(zone)}]
    virtualMachines: [{for: vm in $(machines), name: $(vm.name), zone: $(zone-names.$(vm.site))}]
  cluster:
    corosync:
      links: [{number: 0}]
    nodes:
      - for: node in $(members)
        node: $(node.name)
        nodeId: $(#node)
        machine: $(node.name)
        addresses: [$(node-addresses.$(#node))]
        attributes: $(node-attributes)
    properties: {concurrent-fencing: "true"}
