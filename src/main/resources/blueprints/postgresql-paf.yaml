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
  - Install PAF, and set up $(replication) streaming replication from $(nodes.1).
  - In primary_conninfo, set host to $(ip) and application_name to the node's name.
  - In pg_hba.conf, reject replication of a node from itself.
  - Stop PostgreSQL cleanly, and disable its systemd unit.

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
