quorate: 4
agents:
  ocf:shop:ledger: is server needs-promotion locks-primary; rejoins Remove the lock file.; waits 2000; unique journal; called ledger, accounts
  ocf:shop:cache: is server per-node; sets cache-ready 1; grace $1 if lease=(\d+)s; connects clients 6379/tcp <node>
  fence_shop: cuts power chassis
