lesson: The service that waits for ever
minutes: 8
learn: What fencing is, and why nothing is recovered without it.

scenarios:
  - scenario: node3 crashes
    steps: [[host:node3]]
    expect: {quorate: true, fenced: [node3], runs: {web: any}}

steps:
  - read: >
      A node that is silent may be dead. It may also be cut off, alive, and still writing to your data. The others cannot tell. So they
      make sure before they start its services: they fence it. Mostly that means switching it off through its management controller, a
      small computer in the host with a network port of its own (BMC in the picture). A fence device tells the cluster how to reach it.
  - ask: web runs on node3, and node3 crashes. Where does web run afterwards?
    play: node3 crashes
    answer: runs web
    then: >
      It runs {answer}. There is quorum, there are two healthy nodes, and still they wait: no fence device covers {unfenceable}. They
      wait until a person confirms that it is off.
  - solve: >
      When node3 crashes, web has to come back by itself, with nobody there to confirm anything. Make it so. The menu Insert adds to what
      is selected. node3's controller has the address 10.0.9.13.

goals: {gone: [FEN-03]}
hints:
  - Click each node, and a line leads to its fence device. Which node has none? (The question mark at a node says that this design leaves out how its controller is wired.)
  - Select node3 and insert a fence device. Its target is node3, and its address is that of node3's management controller, 10.0.9.13.
end: >
  Switching fencing off (stonith-enabled=false) also ends the waiting, until the day when two nodes write to the same disk. A cluster
  without working fencing is not ready for use. Large clusters give each node several ways, called levels, which are tried in order: its
  controller, then the rack's switchable power strip (PDU), then its watchdog. That is a timer in the host, which resets it when it has lost the cluster.
