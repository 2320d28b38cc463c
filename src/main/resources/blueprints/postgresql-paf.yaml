blueprint: workload
title: PostgreSQL
summary: Primary and standbys with a floating IP address
picture: {nodes: [[primary, address], [replica], [replica]], link: replication}
sources:
  - ClusterLabs/PAF, the pgsqlms agent, its manual and its three-node setup (June 2024)

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [pg1, pg2, pg3], least: 2, most: 16}
  - {name: version, label: Version, section: Database, type: number, default: 15, least: 10, most: 99}
  - {name: replication, label: Replication, section: Database, choices: {asynchronous: Asynchronous, synchronous: Synchronous},
     default: asynchronous}
  - {name: ip, label: Floating IP, section: Database, type: address, default: $(floating+100)}
  - {name: port, label: Port, section: Advanced, type: number, default: 5432}
  - name: bindir
    label: Programs
    section: Advanced
    type: path
    default:
      if: $(debian)
      do: /usr/lib/postgresql/$(version)/bin
      else: {if: $(distribution) = sles*, do: /usr/lib/postgresql$(version)/bin, else: /usr/pgsql-$(version)/bin}
  - {name: datadir, label: Data, section: Advanced, type: path,
     default: {if: $(debian), do: /var/lib/postgresql/$(version)/main, else: /var/lib/pgsql/$(version)/data}}
  - {name: pgdata, label: Configuration, section: Advanced, type: path,
     default: {if: $(debian), do: /etc/postgresql/$(version)/main, else: $(datadir)}}

values:
  cluster-name: postgres
  fencing-priority: true
  addresses: [{name: pg, ip: $(ip), probe: 61000}]
  placed: [{name: pgsqld-clone, nodes: $(nodes)}, {name: pg-address, nodes: $(nodes)}]

outside:
  - Install PostgreSQL $(version) on each node, and create the primary on $(nodes.1), with its data in $(datadir).
  - Set listen_addresses = '*', port = $(port) and hot_standby = on.
  - Create a replication user, and allow its connections from the nodes in pg_hba.conf.
  - Copy $(nodes.1) to each standby with pg_basebackup --write-recovery-conf. Start each standby once.
  - Stop PostgreSQL cleanly, $(nodes.1) first, and disable the start of this instance at boot.
  - On each node, also $(nodes.1), set host=$(ip), port=$(port) and the node's name as application_name in primary_conninfo.
  - In each node's pg_hba.conf, reject replication from the node itself and from $(ip).
  - {if: $(version) = 10|11,
     do: "Put primary_conninfo, recovery_target_timeline = 'latest' and standby_mode = on into $(pgdata)/recovery.conf.pcmk."}
  - {if: $(replication) = synchronous, do: List the nodes in synchronous_standby_names on each node.}

design:
  goals: [{survive: $(failure-kinds)}]
  cluster:
    resourceDefaults: {resource-stickiness: 10, migration-threshold: 5}
    resources:
      - clone: pgsqld-clone
        of: pgsqld
        meta: {promotable: "true", notify: "true", clone-max: $(nodes.count)}
        replicas: [{for: node in $(nodes), node: $(node), primary: {if: $(#node) = 1, do: true}, mode: $(replication)}]
      - primitive: pgsqld
        agent: ocf:heartbeat:pgsqlms
        parameters: {bindir: $(bindir), pgdata: $(pgdata), datadir: $(datadir), pghost: /var/run/postgresql, pgport: $(port)}
        meta: {if: $(pair), priority: 10}
        operations:
          - {name: start, timeout: 60s}
          - {name: stop, timeout: 60s}
          - {name: promote, timeout: 30s}
          - {name: demote, timeout: 120s}
          - {name: notify, timeout: 60s}
          - {name: monitor, interval: 15s, timeout: 10s, role: Promoted}
          - {name: monitor, interval: 16s, timeout: 10s, role: Unpromoted}
      - {group: pg-address, members: {for: part in $(address-parts), do: pg-$(part)}}
    constraints:
      - {colocation: pg-address-with-primary, resource: pg-address, with: pgsqld-clone, withRole: Promoted, score: INFINITY}
      - {order: promote-then-pg-address, first: pgsqld-clone, firstAction: promote, then: pg-address, thenAction: start,
         kind: Mandatory, symmetrical: "false"}
      - {order: demote-then-pg-address, first: pgsqld-clone, firstAction: demote, then: pg-address, thenAction: stop,
         kind: Mandatory, symmetrical: "false"}
  scenarios:
    - scenario: The primary fails
      description: If $(nodes.1) fails, it is fenced and a standby is promoted.
      steps: [[$(nodes.1)]]
      expect: {promoted: {pgsqld: any}, runs: {pg-address: any}, fenced: [$(nodes.1)]}
    - scenario: The primary's process crashes
      description: If PostgreSQL crashes on $(nodes.1), it is recovered there.
      steps: [["crash:pgsqld@$(nodes.1)"]]
      expect: {promoted: {pgsqld: $(nodes.1)}, nobodyFenced: true}
    - scenario: Every standby is down when the primary fails
      description: A standby that was stopped while its node stayed online is not promoted.
      steps: [[{for: node in $(nodes.rest), do: "standby:$(node)"}], [$(nodes.1)], ["unstandby:$(nodes.2)"]]
      expect: {promoted: {pgsqld: none}, stopped: [pg-address]}
