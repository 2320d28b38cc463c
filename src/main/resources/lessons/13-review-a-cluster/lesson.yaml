lesson: Ten mistakes
minutes: 20
learn: How to review a cluster that another administrator built.

scenarios:
  - scenario: shop4 crashes
    steps: [[host:shop4]]
    expect: {quorate: true, fenced: [shop4], runs: {apache: web, postgres: db}}
  - scenario: The cluster splits in half
    steps: [["split:shop1+shop2/shop3+shop4"]]
    expect: {quorate: true, runs: {apache: web, postgres: db}}

steps:
  - read: >
      This web shop has four cluster nodes, one remote node and two guest nodes. Pacemaker's own checks accept its configuration without a
      warning, but it contains ten mistakes. Some of them have no effect until a component fails.
  - read: >
      Ask the same questions in every review. Network: Does each node have its own addresses? Is the consensus timeout unset, so that
      Corosync calculates it from the token timeout? Quorum: Which partition keeps quorum if the cluster splits in half? Does a partition
      without quorum stop its resources? The option no-quorum-policy controls this.
  - read: >
      Fencing: Does each fence device target a node that exists? Does each PDU outlet belong to only one node? Fencing levels set the
      order in which Pacemaker attempts a node's devices: do all those devices exist? Remote and guest nodes: Does each have a unique name
      and address? Is each service for a guest node placed on that node? A colocation constraint, which keeps two resources on one node,
      must not link the service to the VM resource.
  - ask: shop4 crashes. The target of the fence device fence-shop4 is "shop04". Which node cannot be fenced?
    play: shop4 crashes
    answer: unfenceable
    then: "{answer}. Pacemaker selects a fence device by its target, not by its name. That is the first mistake."
  - solve: >
      Find and fix the ten mistakes. Keep all nodes in their roles. The services must survive a crash of shop4, and a split in half. The
      Outline panel lists every object. When nothing is selected, the inspector shows the cluster options.

goals:
  gone: [QUO-19, QUO-22, NET-04, NET-08, FEN-09, FEN-11, FEN-21, REM-01, REM-06, REM-19]
  have: {cluster node: 4, remote node: 1, guest node: [web, db], service: [apache, postgres]}
lock: [apache-on-web, postgres-on-db]
hide: [problems]
hints:
  - Two mistakes are in the network, two in quorum, three in fencing, and three in the remote and guest nodes.
  - Compare the names and addresses of similar objects. Several values that must be unique are used twice.
  - >
    Network and quorum: The second address of shop4 must end in 14. With nothing selected, clear consensus, remove no-quorum-policy and
    enable auto_tie_breaker, which lets one half of an even split keep quorum.
  - >
    Fencing: Change the target of fence-shop4 from shop04 to shop4. In fence-pdu, map shop2 to outlet 2. In fencing level fl-shop2-2, use
    fence-pdu.
  - >
    Guest nodes: Rename the resource db to vm-db, and change its remote-addr to end in 42. Delete the constraint apache-with-vm, which
    would start apache on the host of the VM instead of inside the VM.
end: >
  In a review, check whether each part of the configuration will work during a failure. Most of these mistakes are a single wrong word,
  and have no visible effect while the cluster is healthy. Review a cluster before its first failure, and again after each change.
