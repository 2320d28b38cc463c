lesson: No recovery without fencing
minutes: 8
learn: What fencing is, and why Pacemaker recovers no resources without it.

scenarios:
  - scenario: node3 crashes
    steps: [[host:node3]]
    expect: {quorate: true, fenced: [node3], runs: {web: any}}

steps:
  - read: >
      A node that does not respond may be down. It may also be unreachable but still writing to your data. The other nodes cannot tell
      which. Before they start its resources, they fence the node: they force it off. They usually do this through its BMC (baseboard
      management controller), a small computer in the host with its own network port. A fence device tells the cluster how to reach the
      BMC. The node that it fences is its target. The shield on each node shows whether it has a fence device.
  - ask: web runs on node3, and node3 crashes. Where does web run afterwards?
    play: node3 crashes
    answer: runs web
    then: >
      web runs {answer}. The two healthy nodes have quorum, but no fence device targets {unfenceable}. Pacemaker waits until an
      administrator confirms that the node is off.
  - solve: >
      Make web recover automatically when node3 crashes. A click in the palette adds an object to the selection. The BMC of node3 has the
      address 10.0.9.13.

goals: {gone: [FEN-03]}
hints:
  - >
    Point at the shield on each node: it lists the node's fence devices. Which node has none? (A half-filled shield means that the design does
    not specify how the BMC is connected. Cluster > Cable… adds such cables; this lesson does not need them.)
  - Select node3 and insert a fence device. Set its target to node3 and its address to the BMC of node3, 10.0.9.13.
end: >
  Disabling fencing (stonith-enabled=false) also ends the wait, but two nodes can then write to the same disk. A cluster without working
  fencing is not ready for production. Large clusters give each node several fencing levels, which Pacemaker attempts in order: the BMC,
  then the PDU (the rack's switchable power strip), then the watchdog (a timer that resets the host when it loses contact with the
  cluster).
