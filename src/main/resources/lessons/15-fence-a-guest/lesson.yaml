lesson: How a guest node is fenced
minutes: 9
learn: How the cluster fences a guest node without a fence device, and what happens if its VM cannot be stopped.

scenarios:
  - scenario: The guest crashes
    steps: [["crash:vm-shop"]]
    expect: {runs: {web: shop}, nobodyFenced: true}
  - scenario: The host fails
    steps: [[host:node1]]
    expect: {fenced: [node1], runs: {web: shop}}
  - scenario: The VM cannot be stopped
    steps: [["crash:vm-shop", "stop-fails:vm-shop"]]
    expect: {fenced: [node1], runs: {web: shop}}

steps:
  - read: >
      shop is a guest node: a virtual machine (VM) in which the cluster runs resources, here the web server web. The resource vm-shop
      starts and stops that VM on its host, node1. A guest node that no longer answers may still write data. The cluster must therefore
      fence it, which means to make sure that it is off. A fence device powers off a host, but none targets shop. The
      cluster stops vm-shop instead.
  - ask: shop crashes. Put the events in order. The DC is the cluster node that plans each recovery.
    play: The guest crashes
    answer: order
    then: >
      The stop of vm-shop is the fencing of shop. Only after that stop does the cluster start the VM and web again. node1 keeps running,
      and no fence device is used.
  - ask: Now the host node1 fails, with shop on it. Which nodes does a fence device power off?
    play: The host fails
    answer: fenced
    then: >
      Only {answer}. A failed host cannot stop vm-shop, but no VM runs on a host that is powered off. So shop is fenced together with its
      host, and then starts on {runs vm-shop}.
  - read: >
      A stop can fail too, for example if the VM waits for a disk that does not answer. The option on-fail of an operation says what the
      cluster does if that operation fails. For a stop, the default is fence: the cluster fences the node on which the stop has failed.
      In this design, the stop of vm-shop has on-fail=block: the cluster leaves the resource as it is, and waits for an administrator.
  - ask: shop crashes, and the stop of vm-shop fails. Which nodes does a fence device power off?
    play: The VM cannot be stopped
    answer: fenced
    then: >
      The answer is {answer}. The VM is not stopped and its host is not fenced, so the cluster cannot fence shop. It must assume that
      web may still write data. web stays down until an administrator cleans up the failure.
  - solve: >
      Make the cluster fence node1 and recover web if vm-shop cannot be stopped. web must also recover if node1 fails. If shop only
      crashes, node1 must keep running.

goals: {have: {guest node: [shop]}}
lock: [web, web-in-shop]
hints:
  - Read the finding about vm-shop in the Findings panel.
  - Remove on-fail=block from the stop operation of vm-shop. The fix of that finding does this for you.
end: >
  The cluster fences a guest node by stopping its VM. If the host is lost or the stop fails, it fences the host instead, which also
  stops everything else on that host. So every host of a guest node needs a fence device, and the stop of a VM needs enough time.
