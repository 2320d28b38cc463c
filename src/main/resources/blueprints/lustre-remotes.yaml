blueprint: workload
title: Lustre/ZFS pairs
summary: Storage servers as remote nodes, in failover pairs
platforms: [bare-metal]
otherPlatforms: Each pair of servers must be cabled to the same disks.
picture: {nodes: [[], [], []], remotes: [[files], [files], [files], [files]], link: storage}
sources:
  - LLNL/lustre-tools-llnl, ldev2pcs (April 2025)
  - lustre/lustre-release, the Lustre agent
  - ClusterLabs/resource-agents, the ZFS agent

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [mgmt1, mgmt2, mgmt3], least: 2, most: 32}
  - {name: mds, label: Metadata pair, section: Servers, type: remotes, default: [mds1, mds2], least: 2, most: 2}
  - {name: oss, label: Storage pairs, section: Servers, type: remotes, default: [oss1, oss2, oss3, oss4, oss5, oss6], least: 2, most: 256,
     pairs: true}
  - {name: directory, label: Mount folder, section: Servers, type: path, default: /mnt/lustre}

values:
  cluster-name: lustre
  default-distribution: rhel-9
  remotes: [{do: $(mds)}, {do: $(oss)}]
  targets:
    - {name: mgs, home: $(mds.1), partner: $(mds.2)}
    - {name: mdt0, home: $(mds.2), partner: $(mds.1)}
    - for: servers in $(oss.pairs)
      do:
        - {name: ost$(#servers+#servers+-2), home: $(servers.1), partner: $(servers.2)}
        - {name: ost$(#servers+#servers+-1), home: $(servers.2), partner: $(servers.1)}

outside:
  - Install ZFS and the Lustre server on each server, and configure LNet. With TCP, allow its port 988.
  - unless: $(distribution) = sles*|debian*|ubuntu*
    do: On RHEL, install the ZFS agent from ClusterLabs/resource-agents on all nodes. The distribution omits it.
  - Attach each pair's disks to both of its servers, and give each server its own host ID (zgenhostid).
  - Create one ZFS pool per target (mgs, mdt0, ost0 and so on), with multihost=on, and cachefile=none to prevent an import at boot.
  - Format each target as the dataset NAME/NAME, with both servers of its pair as service nodes and both metadata servers as MGS nodes.
  - Create $(directory)/NAME on both servers of each target. Mount the targets once, mgs first; then unmount them and export the pools.

newCluster:
  cluster:
    properties: {symmetric-cluster: "false", concurrent-fencing: "true", batch-limit: 100, cluster-recheck-interval: 60s}
    constraints:
      - for: server in $(remotes)
        location: connect-$(server)
        resource: $(server)
        rules: [{score: 0, expressions: [{attribute: "#kind", operation: eq, value: cluster}]}]
      - location: fence-devices-on-cluster-nodes
        pattern: ^fence-
        rules: [{score: 0, expressions: [{attribute: "#kind", operation: eq, value: cluster}]}]

design:
  goals: [{survive: $(failure-kinds)}]
  topology:
    storage:
      - {name: disks-$(mds.1), luns: [{name: mgs}, {name: mdt0}]}
      - for: servers in $(oss.pairs)
        name: disks-$(servers.1)
        luns: [{name: ost$(#servers+#servers+-2)}, {name: ost$(#servers+#servers+-1)}]
  cluster:
    resources:
      - for: target in $(targets)
        do:
          - {group: $(target.name), members: [$(target)-pool, $(target)-mount], meta: {resource-stickiness: 0}}
          - primitive: $(target)-pool
            agent: ocf:heartbeat:ZFS
            parameters: {pool: $(target.name)}
            meta: {migration-threshold: 1}
            operations:
              - {name: start, timeout: 805s}
              - {name: stop, timeout: 60s}
              - {name: monitor, interval: 5s, timeout: 30s}
          - primitive: $(target)-mount
            agent: ocf:lustre:Lustre
            parameters: {target: $(target)/$(target), mountpoint: $(directory)/$(target)}
    constraints:
      - for: target in $(targets)
        do:
          - {location: $(target)-home, resource: $(target.name), node: $(target.home), score: 20, discovery: exclusive}
          - {location: $(target)-partner, resource: $(target.name), node: $(target.partner), score: 10, discovery: exclusive}
      - {for: target in $(targets.rest), order: mgs-then-$(target), first: mgs-mount, then: $(target)-mount, kind: Optional}
  scenarios:
    - scenario: A storage server fails
      description: If $(oss.1) fails, it is fenced and $(oss.2) mounts its target.
      steps: [[$(oss.1)]]
      expect: {runs: {ost0: $(oss.2)}, fenced: [$(oss.1)]}
    - scenario: A cluster node fails
      description: If $(nodes.1) fails, its connections move and the targets stay.
      steps: [[$(nodes.1)]]
      expect: {runs: {mgs: $(mds.1), mdt0: $(mds.2), ost0: $(oss.1), ost1: $(oss.2)}, fenced: [$(nodes.1)]}
