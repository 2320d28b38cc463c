blueprint: workload
title: KVM guests on GFS2
summary: Virtual machines as guest nodes, with live migration
platforms: [bare-metal]
otherPlatforms: It needs physical hypervisors with a shared disk.
picture: {nodes: [[guest, guest], [guest, guest], [guest, guest]], link: storage}
sources:
  - Clusters from Scratch, the chapter on GFS2 (Pacemaker 3.0.2)
  - SUSE/doc-sleha, the chapters on GFS2, virtualization and Pacemaker Remote (August 2026)
  - SUSE/doc-sleha, the chapter on cluster LVM (August 2026); ClusterLabs/resource-agents, lvmlockd and LVM-activate

parameters:
  - {name: nodes, label: Nodes, section: Cluster, type: nodes, default: [kvm1, kvm2, kvm3], least: 2, most: 16}
  - {name: guests, label: Guest nodes, section: Guests, type: guests, default: [guest1, guest2], most: 100}
  - {name: directory, label: Mount point, section: Guests, type: path, default: /srv/vm}
  - {name: volume-group, label: Volume group, section: Guests, type: name, default: shared}
  - {name: volume, label: Logical volume, section: Advanced, type: name, default: vm}
  # DLM works on one bonded link in each distribution; see NET-23.
  - {name: second-subnet, label: Link 1 subnet, section: Advanced, type: subnet, optional: true, onlyNew: true}
  - {name: guest-addresses, label: Guest addresses, section: Advanced, type: names,
     default: {for: guest in $(guests), do: $(subnet+150+#guest)}, per: guests}

values:
  cluster-name: virt
  several-links: With several Corosync links, set protocol=sctp in /etc/dlm/dlm.conf, and load the kernel module sctp.
  clones: [locking, storage]
  placed: [{for: group in $(clones), name: $(group)-clone, nodes: $(nodes)}, {for: guest in $(guests), name: vm-$(guest), nodes: $(nodes)}]

outside:
  - Attach the shared disk to each host, and set use_lvmlockd = 1 in lvm.conf.
  - Create a network bridge for the guests, with the same name on each host.
  - Allow root to use SSH between the hosts without a password or host key prompt, for live migration.
  - {if: $(adding), do: $(several-links), else: {if: $(second-subnet), do: $(several-links)}}
  - task: On one host, run vgcreate --shared $(volume-group) DISK, and lvcreate --activate sy --name $(volume) --size SIZE $(volume-group).
    blocks: [storage-clone]
  - task: On that host, run mkfs.gfs2 -p lock_dlm -j $(nodes.count) -t $(name):$(volume) /dev/$(volume-group)/$(volume).
    when: between
  - task: On the other hosts, run lvmdevices --adddev DISK if LVM uses a devices file, and then vgchange --lockstart $(volume-group).
    when: between
  - task: Install each guest with its address from the design, its disk in $(directory)/NAME.qcow2, and cache=none for live migration.
    blocks: [{for: guest in $(guests), do: vm-$(guest)}]
  - {task: "Shut down each guest, save its definition as $(directory)/NAME.xml (virsh dumpxml), and disable its autostart.", when: between}

newCluster:
  intentions: {liveMigration: true}
  topology:
    storage: [{name: san, luns: [{name: $(volume-group)}]}]
  cluster:
    properties: {migration-limit: 2}

design:
  goals: [{survive: $(failure-kinds)}]
  topology:
    virtualMachines:
      - {for: guest in $(guests), name: $(guest), storage: {unless: $(adding), do: [san]}, disks: [$(directory)/$(guest).qcow2]}
  cluster:
    properties: {no-quorum-policy: freeze}
    resourceDefaults: {resource-stickiness: 100}
    resources:
      - {for: group in $(clones), clone: $(group)-clone, of: $(group), meta: {interleave: "true", clone-max: $(nodes.count)}}
      - {group: locking, members: [dlm, lvmlockd]}
      - {group: storage, members: [shared-volume, shared-fs]}
      - primitive: dlm
        agent: ocf:pacemaker:controld
        operations:
          - {name: start, timeout: 90s}
          - {name: stop, timeout: 100s}
          - {name: monitor, interval: 30s, timeout: 30s, on-fail: fence}
      - primitive: lvmlockd
        agent: ocf:heartbeat:lvmlockd
        operations:
          - {name: start, timeout: 90s}
          - {name: stop, timeout: 90s}
          - {name: monitor, interval: 30s, timeout: 90s, on-fail: fence}
      - primitive: shared-volume
        agent: ocf:heartbeat:LVM-activate
        parameters: {vgname: $(volume-group), lvname: $(volume), vg_access_mode: lvmlockd, activation_mode: shared}
      - primitive: shared-fs
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/$(volume-group)/$(volume), directory: $(directory), fstype: gfs2, options: noatime}
        operations:
          - {name: start, timeout: 60s}
          - {name: stop, timeout: 60s}
          - {name: monitor, interval: 20s, timeout: 40s, on-fail: fence}
      - for: guest in $(guests)
        primitive: vm-$(guest)
        agent: ocf:heartbeat:VirtualDomain
        parameters: {config: $(directory)/$(guest).xml, hypervisor: "qemu:///system", migration_transport: ssh}
        meta: {allow-migrate: "true", remote-node: $(guest), remote-addr: $(guest-addresses.$(#guest))}
        operations:
          - {name: start, timeout: 90s}
          - {name: stop, timeout: 90s}
          - {name: migrate_to, timeout: 120s}
          - {name: migrate_from, timeout: 60s}
          - {name: monitor, interval: 10s, timeout: 30s}
    constraints:
      - {colocation: storage-with-locking, resource: storage-clone, with: locking-clone, score: INFINITY}
      - {order: locking-then-storage, first: locking-clone, then: storage-clone}
      - for: group in $(clones)
        unless: $(confine)
        location: $(group)-on-hosts
        resource: $(group)-clone
        discovery: never
        rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
      - for: guest in $(guests)
        do:
          - {colocation: vm-$(guest)-with-storage, resource: vm-$(guest), with: storage-clone, score: INFINITY}
          - {order: storage-then-$(guest), first: storage-clone, then: vm-$(guest)}
  scenarios:
    - scenario: A host fails
      description: If $(nodes.1) fails, it is fenced and its guests restart elsewhere.
      steps: [[$(nodes.1)]]
      expect: {runs: {vm-$(guests.1): any, vm-$(guests.2): any}, fenced: [$(nodes.1)]}
    - scenario: A host is put into standby
      description: For maintenance, guests leave $(nodes.1) without fencing.
      steps: [["standby:$(nodes.1)"]]
      expect: {runs: {vm-$(guests.1): any, vm-$(guests.2): any}, nobodyFenced: true}
