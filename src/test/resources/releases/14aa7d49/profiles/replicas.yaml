quorate: 4
agents:
  ocf:shop:ledger: is server needs-promotion elects-replica; replication restart-needs current
  ocf:shop:cache: replication restart-needs all
  ocf:shop:queue: replication restart-needs all-after-crash
  ocf:shop:address: is on-link strict-interface; uses interface {nic}
