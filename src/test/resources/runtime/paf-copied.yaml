quorate: 1

topology:
  hosts:
    - name: pg1
    - name: pg2
    - name: pg3

cluster:
  validateWith: pacemaker-3.9
  cibAttributes:
    crm_feature_set: 3.16.1
    epoch: 5
    num_updates: 46
    admin_epoch: 0
    have-quorum: 1
    dc-uuid: 1
  nodes:
    - {node: pg1, nodeId: 1, machine: pg1, attributes: {master-pgsqld: 1001}}
    - {node: pg2, nodeId: 2, machine: pg2, attributes: {master-pgsqld: 1000}}
    - {node: pg3, nodeId: 3, machine: pg3, attributes: {master-pgsqld: 990}}
  properties: {stonith-enabled: "true"}
  resourceDefaults: {resource-stickiness: 10, migration-threshold: 5}
  resources:
    - primitive: fence-pg1
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.11
        lanplus: 1
        username: fencing
        password: {secret: fence-pg1-password}
        pcmk_host_list: pg1
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - primitive: fence-pg2
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.12
        lanplus: 1
        username: fencing
        password: {secret: fence-pg2-password}
        pcmk_host_list: pg2
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - primitive: fence-pg3
      agent: stonith:fence_ipmilan
      parameters:
        ip: 10.0.9.13
        lanplus: 1
        username: fencing
        password: {secret: fence-pg3-password}
        pcmk_host_list: pg3
      operations: [{name: monitor, interval: 60s, timeout: 60s}]
    - {clone: pgsqld-clone, of: pgsqld, meta: {promotable: "true", notify: "true", clone-max: 3}}
    - primitive: pgsqld
      agent: ocf:heartbeat:pgsqlms
      parameters:
        bindir: /usr/pgsql-15/bin
        pgdata: /var/lib/pgsql/15/data
        datadir: /var/lib/pgsql/15/data
        pghost: /var/run/postgresql
        pgport: 5432
      operations:
        - {name: start, timeout: 60s}
        - {name: stop, timeout: 60s}
        - {name: promote, timeout: 30s}
        - {name: demote, timeout: 120s}
        - {name: notify, timeout: 60s}
        - {name: monitor, interval: 15s, timeout: 10s, role: Promoted}
        - {name: monitor, interval: 16s, timeout: 10s, role: Unpromoted}
    - {group: pg-address, members: [pg-ip]}
    - primitive: pg-ip
      agent: ocf:heartbeat:IPaddr2
      parameters: {ip: 10.0.0.100, cidr_netmask: 24}
      operations:
        - {name: start, timeout: 20s}
        - {name: stop, timeout: 20s}
        - {name: monitor, interval: 10s, timeout: 20s}
  constraints:
    - colocation: pg-address-with-primary
      resource: pg-address
      with: pgsqld-clone
      withRole: Promoted
      score: INFINITY
    - order: promote-then-pg-address
      first: pgsqld-clone
      firstAction: promote
      then: pg-address
      thenAction: start
      kind: Mandatory
      symmetrical: "false"
    - order: demote-then-pg-address
      first: pgsqld-clone
      firstAction: demote
      then: pg-address
      thenAction: stop
      kind: Mandatory
      symmetrical: "false"
