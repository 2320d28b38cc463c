# Settings of all SAP workloads
blueprint: part

values:
  token: 5000
  fencing-priority: true
  sap-provider: {if: $(distribution) = rhel*, do: heartbeat, else: suse}

newCluster:
  cluster:
    operationDefaults: {timeout: 600, record-pending: "true"}
