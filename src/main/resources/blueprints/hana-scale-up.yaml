blueprint: workload
title: SAP HANA scale-up
summary: Two nodes with system replication
includes: [hana]
picture: {nodes: [[primary, address], [replica]], link: replication}

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [hana1, hana2], least: 2, most: 2}

values:
  hana-nodes: $(nodes)
  replicas: [{node: $(nodes.1), primary: true, mode: synchronous}, {node: $(nodes.2), mode: synchronous}]

newCluster:
  scenarios:
    - scenario: The cluster links fail
      description: If the links fail, the primary fences the secondary.
      steps: [["split:$(nodes.1)/$(nodes.2)"]]
      expect: {promoted: {hana: $(nodes.1)}, fenced: [$(nodes.2)]}

design:
  cluster:
    resourceDefaults: {resource-stickiness: 1000, migration-threshold: 5000}
  scenarios:
    - scenario: The primary fails
      description: If $(nodes.1) fails, it is fenced and $(nodes.2) is promoted.
      steps: [[$(nodes.1)]]
      expect: {promoted: {hana: $(nodes.2)}, runs: {hana-address: $(nodes.2)}, fenced: [$(nodes.1)]}
    - scenario: The secondary is down when the primary fails
      description: A secondary that missed commits is not promoted.
      steps: [["standby:$(nodes.2)"], [$(nodes.1)], ["unstandby:$(nodes.2)"]]
      expect: {promoted: {hana: none}}
