blueprint: workload
title: Web shop
summary: Web servers behind a floating IP address.
sources: [Our operations manual]
platforms: [bare-metal, azure]
otherPlatforms: The shop has no contract with other clouds.
parameters:
  - {name: ip, label: Floating IP, type: address, default: $(floating+80), example: true}
  - {name: sites, label: Sites, section: Shop, type: names, default: "Books,Music", least: 1, most: 4}
  - {name: server, label: Server, type: text, default: nginx, choices: {nginx: nginx, httpd: Apache}}
  - {name: stickiness, label: Stickiness, type: number, optional: true}
values:
  addresses: [{name: shop, ip: $(ip), probe: 61080}]
  placed: [{name: shop, nodes: $(nodes)}]
outside: [Create a DNS record for $(ip).]
design:
  cluster:
    resources:
      - primitive: shop-web
        agent: systemd:$(server)
        description: {for: site in $(sites), do: $(site), join: ","}
        meta: {resource-stickiness: $(stickiness), priority: {if: $(server) = nginx, do: $(sites.count), else: 0}}
      - {for: site in $(sites), primitive: shop-$(site.lower), agent: "systemd:site@$(#site)"}
      - {group: shop, members: [{for: part in $(address-parts), do: shop-$(part)}, shop-web]}
  scenarios:
    - {scenario: A node fails, steps: [[$(nodes.1)]], expect: {runs: {shop: any}}}
newCluster:
  cluster:
    resourceDefaults: {migration-threshold: 3}
