quorate: 7
severities: {NET-07: off}
agents:
  ocf:shop:ledger: is server keeps-data; connects clients 5000/tcp
rules:
  - rule: SHOP-1
    severity: error
    says: Every virtual machine can move live.
    for: resources
    where: {agent: ocf:heartbeat:VirtualDomain}
    require: {meta.allow-migrate: true}
