lesson: Ten mistakes
minutes: 20
learn: How to review a cluster that somebody else has built.

scenarios:
  - scenario: shop4 crashes
    steps: [[host:shop4]]
    expect: {quorate: true, fenced: [shop4], runs: {apache: web, postgres: db}}
  - scenario: The cluster is cut in half
    steps: [["split:shop1+shop2/shop3+shop4"]]
    expect: {quorate: true, runs: {apache: web, postgres: db}}

steps:
  - read: >
      This is a web shop on four cluster nodes, with one remote node and two guest nodes. It looks finished, and Pacemaker's own checks accept its
      configuration without a word. Even so, ten things are wrong with it. Some of them show only on the day when something fails.
  - read: >
      A reviewer asks the same of every cluster. Network: has each node addresses of its own, and is the time to agree (consensus) left to
      Corosync, which derives it from the token timeout? Quorum: who goes on when the cluster is cut in half, and do the others stop (no-quorum-policy)?
  - read: >
      Fencing: does each device name a node that exists, and switch an outlet that is only that node's? Where a node has several devices,
      its fencing levels say in which order they are tried: do those devices exist? Remote and guest nodes: has each a name and an address
      that nothing else has? Is a service for a guest node tied to that node, and not to the resource of its virtual machine?
  - ask: shop4 crashes. The device fence-shop4 has "shop04" as its target. Which node cannot be fenced?
    play: shop4 crashes
    answer: unfenceable
    then: "{answer}. Pacemaker goes by the target, not by the name of the device. That is the first mistake."
  - solve: >
      Find the ten mistakes and mend them. All nodes and services stay in use. The panel Outline lists everything, and with nothing
      selected the inspector shows the options of the cluster.

goals:
  gone: [QUO-19, QUO-22, NET-04, NET-08, FEN-09, FEN-11, FEN-21, REM-01, REM-06, REM-19]
  have: {cluster node: 4, remote node: 1, guest node: [web, db], service: [apache, postgres]}
lock: [apache-on-web, postgres-on-db]
hide: [problems]
hints:
  - Two mistakes are in the network, two in quorum, three in fencing, and three at the remote and guest nodes.
  - Compare each name and each address with its neighbours. Two things that ought to differ are the same, more than once.
  - >
    Network and quorum: the second address of shop4 has to end in 14. With nothing selected, empty consensus, remove no-quorum-policy, and
    switch on auto_tie_breaker, which lets one half of an even split go on.
  - >
    Fencing: fence-shop4 is for shop4, not shop04. At fence-pdu, shop2 has outlet 2. The level fl-shop2-2 uses fence-pdu.
  - >
    Guest nodes: rename the resource db to vm-db, and let its remote-addr end in 42. Delete the constraint apache-with-vm, which would
    start apache beside its virtual machine, not in it.
end: >
  A review asks of each thing what happens on the day when it is needed. Most of these mistakes are slips of one word, which nobody notices
  in a cluster that is well. So look before that day, and after each change.
