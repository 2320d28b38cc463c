pcs cluster setup shop kvm1 kvm2
pcs stonith create f1 fence_ipmilan ip=192.0.2.1 username=u password=x pcmk_host_list=kvm1
pcs stonith create f2 fence_ipmilan ip=192.0.2.2 username=u password=x pcmk_host_list=kvm2
pcs resource create vm ocf:heartbeat:VirtualDomain config=/srv/guest1.xml meta remote-node=guest1
pcs resource create app ocf:heartbeat:Dummy
pcs constraint location app rule score=-INFINITY '#uname' ne guest1
pcs constraint location vm prefers kvm1=10
