# The resources of SAP HANA. The including workload defines `replicas` and `hana-nodes`.
blueprint: part
includes: [sap]
sources:
  - SUSE/SAPHanaSR, the angi agents, their manual pages and tests (June 2026)
  - MicrosoftDocs/azure-docs, high availability for SAP HANA on SLES (November 2025)

parameters:
  - {name: sid, label: SID, section: Database, shape: AXX, default: HN1}
  - {name: instance, label: Instance number, section: Database, shape: "99", default: "03"}
  - {name: ip, label: Floating IP, section: Database, type: address, default: $(floating+103)}
  - {name: register, label: Former primary, section: Advanced, choices: {"false": Register manually, "true": Register automatically},
     default: "false"}

values:
  cluster-name: hana-$(sid.lower)
  # The tasks before the installation
  site-tasks: []
  addresses: [{name: hana, ip: $(ip), probe: 625$(instance)}]
  placed:
    - {name: topology-clone, nodes: $(hana-nodes)}
    - {name: hana-clone, nodes: $(hana-nodes)}
    - {name: hana-address, nodes: $(hana-nodes)}

outside:
  - {do: $(site-tasks)}
  - Install HANA $(sid) with instance number $(instance), and the SAP host agent, on both sites.
  - On $(nodes.1), back up the system database and each tenant, and enable system replication (hdbnsutil -sr_enable).
  - Stop the secondary, copy SSFS_$(sid).DAT and SSFS_$(sid).KEY to it, and register it in mode sync or syncmem (hdbnsutil -sr_register).
  - With HANA stopped, add the agents' HA/DR hooks to global.ini on both sites, and their sudo rules for $(sid.lower)adm on each HANA node.
  - Start both sites, and wait until replication is active. Disable the start of HANA at boot (Autostart in its profile).
  - {task: Check with SAPHanaSR-showAttr that the secondary has the state SOK. Otherwise no takeover happens., when: after}

design:
  goals: [{survive: $(failure-kinds)}]
  cluster:
    resources:
      - {clone: topology-clone, of: topology, meta: {clone-max: $(hana-nodes.count), clone-node-max: 1, interleave: "true"}}
      - primitive: topology
        agent: ocf:$(sap-provider):SAPHanaTopology
        parameters: {SID: $(sid), InstanceNumber: $(instance)}
        operations:
          - {name: start, timeout: 600}
          - {name: stop, timeout: 300}
          - {name: monitor, interval: 50, timeout: 600}
      - clone: hana-clone
        of: hana
        meta: {promotable: "true", notify: "true", clone-max: $(hana-nodes.count), clone-node-max: 1, interleave: "true"}
        replicas: $(replicas)
      - primitive: hana
        agent: ocf:$(sap-provider):SAPHanaController
        parameters:
          SID: $(sid)
          InstanceNumber: $(instance)
          PREFER_SITE_TAKEOVER: "true"
          DUPLICATE_PRIMARY_TIMEOUT: 7200
          AUTOMATED_REGISTER: $(register)
        meta: {if: $(pair), priority: 100}
        operations:
          - {name: start, timeout: 3600}
          - {name: stop, timeout: 3600}
          - {name: promote, timeout: {if: $(platform) = azure, do: 3600, else: 900}}
          - {name: demote, timeout: 320}
          - {name: monitor, interval: 60, timeout: 700, role: Promoted}
          - {name: monitor, interval: 61, timeout: 700, role: Unpromoted}
      - {group: hana-address, members: {for: part in $(address-parts), do: hana-$(part)}}
    constraints:
      - colocation: hana-address-with-primary
        resource: hana-address
        with: hana-clone
        withRole: Promoted
        score: {if: $(address-parts.count) = 1, do: 2000, else: 4000}
      - {order: topology-then-hana, first: topology-clone, then: hana-clone, kind: Optional}
