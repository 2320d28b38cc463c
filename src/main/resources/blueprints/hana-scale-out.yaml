blueprint: workload
title: SAP HANA scale-out
summary: Two sites of several nodes, and a majority maker
includes: [hana]
picture: {nodes: [[primary, service], [replica, replica], []], link: replication}
sources:
  - SUSE/suse-best-practices, HANA scale-out, performance-optimized (August 2026)
  - SUSE/SAPHanaSR, the requirements in SAPHanaSR-ScaleOut(7)

parameters:
  # The first node of each site is its master name server.
  - {name: nodes, label: Primary site, section: Cluster, type: nodes, default: [east1, east2], least: 2, most: 15}
  - {name: secondary, label: Secondary site, section: Cluster, type: nodes, default: [west1, west2], least: 2, most: 15, per: nodes}
  - {name: maker, label: Majority maker, section: Cluster, type: nodes, default: maker, most: 1}

values:
  members:
    - {for: node in $(nodes), name: $(node), site: 1}
    - {for: node in $(secondary), name: $(node), site: 2}
    - {name: $(maker.1), site: 3}
  hana-nodes: [{do: $(nodes)}, {do: $(secondary)}]
  site-tasks:
    - Locate $(maker) outside both sites, and give each site its own /hana/shared.
    - Allow HANA's internal traffic between the nodes of each site.
  replicas:
    - {for: node in $(nodes), node: $(node), primary: {if: $(#node) = 1, do: true}, mode: synchronous, site: SITE1}
    - {for: node in $(secondary), node: $(node), mode: synchronous, site: SITE2}

outside:
  - Make $(nodes.1) and $(secondary.1) the only master name server candidates of their sites.

design:
  cluster:
    properties: {no-quorum-policy: freeze, concurrent-fencing: "true"}
    resourceDefaults: {resource-stickiness: 1000, migration-threshold: 50, failure-timeout: 86400}
    constraints:
      - for: resource in $(placed)
        unless: $(confine)
        do: {location: $(resource)-avoids-$(maker), resource: $(resource.name), node: $(maker.1), score: -INFINITY, discovery: never}
  scenarios:
    - scenario: A worker of the primary site fails
      description: If $(nodes.2) fails, its whole site stops and $(secondary.1) is promoted.
      steps: [[$(nodes.2)]]
      expect: {promoted: {hana: $(secondary.1)}, runs: {hana-address: $(secondary.1)}, fenced: [$(nodes.2)]}
    - scenario: All nodes of the primary site fail
      description: If all primary nodes fail, $(maker) keeps quorum for the takeover.
      steps: [$(nodes)]
      expect: {quorate: true, promoted: {hana: $(secondary.1)}, fenced: $(nodes)}
    - scenario: Each site loses a node
      description: If neither site is complete, no node is promoted.
      steps: [[$(secondary.2)], [$(nodes.1)]]
      expect: {quorate: true, promoted: {hana: none}}
