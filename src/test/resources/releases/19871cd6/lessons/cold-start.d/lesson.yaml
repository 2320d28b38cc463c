lesson: A cold start without one node
minutes: 5
learn: Why wait_for_all keeps services stopped after a power cut.

scenarios:
  - scenario: oak stays down
    steps: [["cold-start-without:oak"]]
    expect: {runs: {shop: any}}

steps:
  - read: With wait_for_all, a cluster has no quorum until all its nodes have started.
  - ask: Everything loses power, and oak does not start again. Where does web run afterwards?
    play: oak stays down
    answer: runs web
    then: It runs {answer}.
  - solve: Let the shop start without oak.

hints:
  - Look at the quorum options.
end: Two of three votes are enough for quorum.
