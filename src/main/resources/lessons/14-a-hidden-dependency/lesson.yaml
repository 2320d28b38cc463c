lesson: Find a hidden dependency
minutes: 8
learn: Why two paths are redundant only if they share no component.

scenarios:
  - scenario: The first storage switch fails
    steps: [[sw-san1]]
    expect: {runs: {shop: any}}
  - scenario: The second storage switch fails
    steps: [[sw-san2]]
    expect: {runs: {shop: any}}
  - scenario: Feed A fails
    steps: [[feed-a]]
    expect: {runs: {shop: any}}
  - scenario: Feed B fails
    steps: [[feed-b]]
    expect: {runs: {shop: any}}

steps:
  - read: >
      A dependency is anything that a service needs in order to run. The service shop consists of the web server web and the file system
      data, which is stored on a disk array. Each host has two paths to the array, through two storage switches. The hosts and the array
      are connected to both power feeds.
  - ask: The storage switch sw-san1 fails. Where does web run?
    play: The first storage switch fails
    answer: runs web
    then: "web continues on {answer}, because the host uses its other path to the array."
  - ask: Now feed A fails instead. Where does web run?
    play: Feed A fails
    answer: runs web
    then: >
      web runs {answer}, although all hosts and the array still have power. The service has a hidden dependency: it needs the storage
      switches, which appear nowhere in the cluster configuration.
  - solve: Make shop survive the loss of either feed, or of either storage switch.

goals: {changes: 2}
lock: [array, data, shop, node1, node2, node3]
hide: [problems]
hints:
  - >
    Follow both paths from a host to the array. Each small square is a port, and its cable joins the line of a switch at a dot. Every
    device on a path needs power too.
  - Both storage switches are connected to feed A. Connect the power supply of sw-san2 to feed B.
end: >
  Two paths are redundant only if they share no switch, power source or room. Pacemaker cannot detect such a dependency before it fails.
  To find the hidden dependencies of your own design, open the Goals view. It shows which service survives which kind of failure.
