quorate: 3
agents:
  ocf:shop:vip: owns address {address} unless nic=lo.*
  ocf:shop:ledger: is server; uses path {data=/srv/ledger}; sets ledger-ready 1; grace {lease=10} * 2
  ocf:shop:db: like pgsqlms
  ocf:shop:cache: score promoted 100; score replica 50; score stale -1; replication mode synchronous; records primary cache-role main
  fence_shop: cuts power chassis; targets machines; package shop-fencing
