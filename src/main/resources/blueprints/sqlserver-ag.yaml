blueprint: workload
title: SQL Server AG
summary: Availability group with three replicas
platforms: [bare-metal]
otherPlatforms: Its sources describe no cloud listener.
picture: {nodes: [[primary, address], [replica], [witness]], link: replication}
sources:
  - microsoft/mssql-server-ha, the ag agent (September 2023)
  - Microsoft, High availability and data protection for availability group configurations

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [sql1, sql2, sql3], least: 3, most: 3}
  - {name: group, label: Group name, section: Database, default: ag1}
  - {name: third, label: Third replica, section: Database, choices: {witness: Configuration only, synchronous: Synchronous}, default: witness}
  - {name: ip, label: Listener IP, section: Database, type: address, default: $(floating+107)}
  - {name: port, label: Port, section: Advanced, type: number, default: 1433}

values:
  cluster-name: sql
  addresses: [{name: listener, ip: $(ip), probe: 61002}]
  placed: [{name: ag-clone, nodes: $(nodes)}, {name: listener, nodes: $(nodes)}]

outside:
  - Install SQL Server and mssql-server-ha on each node, and enable hadr.hadrenabled with mssql-conf.
  - Create a database mirroring endpoint on port 5022 on each node, with a shared certificate.
  - Create $(group) with CLUSTER_TYPE = EXTERNAL, and synchronous commit on $(nodes.1) and $(nodes.2). Join $(nodes.2).
  - {if: $(third) = witness, do: Join $(nodes.3) as a configuration-only replica., else: Join $(nodes.3) with synchronous commit.}
  - On each node, create a login with VIEW SERVER STATE, and with ALTER, CONTROL and VIEW DEFINITION on $(group).
    Store it in /var/opt/mssql/secrets/passwd.
  - {task: "Add the databases and a listener for $(ip) to $(group), and register the listener's name in DNS.", when: after}

design:
  goals: [{survive: $(failure-kinds)}]
  cluster:
    properties: {start-failure-is-fatal: "true", cluster-recheck-interval: 2min}
    resources:
      - clone: ag-clone
        of: ag
        meta: {promotable: "true", promoted-max: 1, clone-max: 3, notify: "true"}
        replicas:
          - {node: $(nodes.1), primary: true, mode: synchronous}
          - {node: $(nodes.2), mode: synchronous}
          - {node: $(nodes.3), mode: $(third)}
      - primitive: ag
        agent: ocf:mssql:ag
        parameters: {ag_name: $(group), port: $(port)}
        meta: {failure-timeout: 60s}
        operations:
          - {name: start, timeout: 60s}
          - {name: stop, timeout: 10s}
          - {name: promote, timeout: 60s}
          - {name: demote, timeout: 10s}
          - {name: notify, timeout: 60s}
          - {name: monitor, interval: 11s, timeout: 60s, role: Promoted}
          - {name: monitor, interval: 12s, timeout: 60s, role: Unpromoted}
      - {group: listener, members: {for: part in $(address-parts), do: listener-$(part)}}
    constraints:
      - {colocation: listener-with-primary, resource: listener, with: ag-clone, withRole: Promoted, score: INFINITY}
      - {order: promote-then-listener, first: ag-clone, firstAction: promote, then: listener, thenAction: start}
  scenarios:
    - scenario: The primary fails
      description: If $(nodes.1) fails, it is fenced and a synchronous replica is promoted.
      steps: [[$(nodes.1)]]
      expect: {promoted: {ag: {if: $(third) = witness, do: $(nodes.2), else: any}}, runs: {listener: any}, fenced: [$(nodes.1)]}
    - scenario: The third replica is down when the primary fails
      description: One of three replicas is no majority, so it is not promoted.
      steps: [["standby:$(nodes.3)"], [$(nodes.1)]]
      expect: {quorate: true, promoted: {ag: none}, stopped: [listener]}
