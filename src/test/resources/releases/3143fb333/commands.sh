pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.9
pcs resource create web ocf:heartbeat:apache
pcs constraint order vip then web
