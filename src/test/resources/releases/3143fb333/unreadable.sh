pcs resource create web ocf:heartbeat:apache
pcs no-such-command
