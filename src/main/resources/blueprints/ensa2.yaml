blueprint: workload
title: SAP ASCS/ERS
summary: Central services and enqueue replication
includes: [sap]
picture: {nodes: [[service, address], [service, address]], link: apart}
sources:
  - SUSE/suse-best-practices, ENSA2 with simple mount (August 2026)
  - MicrosoftDocs/azure-docs, SAP NetWeaver on SLES with simple mount
  - sap-linuxlab/community.sap_install, the tasks for ASCS and ERS

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [sap1, sap2], least: 2, most: 32}
  - {name: sid, label: SID, section: SAP system, shape: AXX, default: EN2}
  - {name: ascs-ip, label: ASCS address, section: SAP system, type: address, default: $(floating+104)}
  - {name: ers-ip, label: ERS address, section: SAP system, type: address, default: $(floating+105)}
  - {name: ascs-instance, label: ASCS instance, section: Advanced, shape: "99", default: "00"}
  - {name: ers-instance, label: ERS instance, section: Advanced, shape: "99", default: "10"}
  - {name: ascs-host, label: ASCS host name, section: Advanced, type: name, default: sap$(sid.lower)as}
  - {name: ers-host, label: ERS host name, section: Advanced, type: name, default: sap$(sid.lower)er}

values:
  cluster-name: sap-$(sid.lower)
  addresses:
    - {name: ascs, ip: $(ascs-ip), probe: 620$(ascs-instance), instance: $(sid)_ASCS$(ascs-instance)_$(ascs-host)}
    - {name: ers, ip: $(ers-ip), probe: 621$(ers-instance), instance: $(sid)_ERS$(ers-instance)_$(ers-host)}
  placed: [{name: ascs, nodes: $(nodes)}, {name: ers, nodes: $(nodes)}]
  aws-fencing: {timeout: 300, power: 240, delay: 30, retries: 2}

outside:
  - Mount /sapmnt/$(sid) and /usr/sap/$(sid) from NFS on all nodes at boot.
  - Make $(ascs-host) and $(ers-host) resolve to their floating IP addresses.
  - Create the SAP users and groups with the same IDs on all nodes.
  - task: Install ASCS as $(ascs-host) and ERS as $(ers-host), each on the node that has its floating IP address.
    blocks: [ascs-startsrv, ers-startsrv]
  - {task: "Register both instances on each node, so that /usr/sap/sapservices lists them.", when: between}
  - {task: "In both profiles, change Restart_Program to Start_Program for the enqueue process, and remove Autostart.", when: between}
  - {task: "Install SAP's cluster connector and add $(sid.lower)adm to the group haclient, on each node.", when: between}
  - {task: Set service/halib and service/halib_cluster_connector in both profiles., when: between}
  - {task: "Stop both instances and their sapstartsrv. If they have systemd units, disable these on each node.", when: between}
  - {task: Enable the systemd units sapping and sappong on all nodes., when: between}
  - {task: Check the cluster connector with sapcontrol -nr $(ascs-instance) -function HACheckConfig., when: after}

newCluster:
  scenarios:
    - scenario: The ASCS node fails and returns
      if: $(pair)
      description: When $(nodes.1) returns, ASCS stays and ERS moves away.
      steps: [[$(nodes.1)], ["return:$(nodes.1)"]]
      expect: {runs: {ascs: $(nodes.2), ers: $(nodes.1)}}

design:
  goals: [{survive: $(failure-kinds)}]
  cluster:
    resourceDefaults: {resource-stickiness: 1, migration-threshold: 3, failure-timeout: 86400}
    resources:
      - for: service in $(addresses)
        do:
          - group: $(service.name)
            members: [{for: part in $(address-parts), do: $(service)-$(part)}, $(service)-startsrv, $(service)-instance]
            meta: {if: $(service) = ascs, resource-stickiness: 3000}
          - primitive: $(service)-startsrv
            agent: ocf:$(sap-provider):SAPStartSrv
            parameters: {InstanceName: $(service.instance)}
            # This agent must have no monitor.
            operations: [{name: start, timeout: 60}, {name: stop, timeout: 60}]
          - primitive: $(service)-instance
            agent: ocf:heartbeat:SAPInstance
            parameters:
              InstanceName: $(service.instance)
              START_PROFILE: /sapmnt/$(sid)/profile/$(service.instance)
              AUTOMATIC_RECOVER: "false"
              MINIMAL_PROBE: "true"
              IS_ERS: {if: $(service) = ers, do: "true"}
            meta: {if: $(service) = ascs, resource-stickiness: 5000, priority: 100}
            operations:
              - {name: start, timeout: 600}
              - {name: stop, timeout: 600}
              - {name: monitor, interval: $(20+#service), timeout: 60, on-fail: restart}
    constraints:
      - {colocation: ers-away-from-ascs, resource: ers, with: ascs, score: -5000}
      - {order: ascs-then-stop-ers, first: ascs-instance, firstAction: start, then: ers-instance, thenAction: stop, kind: Optional,
         symmetrical: "false"}
  scenarios:
    - scenario: A node fails
      description: If $(nodes.1) fails, it is fenced, and both instances run elsewhere.
      steps: [[$(nodes.1)]]
      expect: {runs: {ascs: any, ers: any}, fenced: [$(nodes.1)]}
