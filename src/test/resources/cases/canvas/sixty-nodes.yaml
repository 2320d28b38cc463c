quorate: 2
design: {pacemaker: 2.1.8}
intentions: {survive: 1, failOver: 300}
topology:
  sites: [{name: hall}]
  feeds: [{name: feed-a}, {name: feed-b}]
  networks:
    - {name: ring0, purpose: cluster, subnet: 10.0.0.0/16}
    - {name: mgmt, purpose: management, subnet: 10.9.0.0/16}
  racks:
    - {name: rack1, site: hall}
    - {name: rack2, site: hall}
    - {name: rack3, site: hall}
    - {name: rack4, site: hall}
    - {name: rack5, site: hall}
  switches:
    - {name: sw1, place: rack1, networks: [ring0]}
    - {name: swm1, place: rack1, networks: [mgmt]}
    - {name: sw2, place: rack2, networks: [ring0]}
    - {name: swm2, place: rack2, networks: [mgmt]}
    - {name: sw3, place: rack3, networks: [ring0]}
    - {name: swm3, place: rack3, networks: [mgmt]}
    - {name: sw4, place: rack4, networks: [ring0]}
    - {name: swm4, place: rack4, networks: [mgmt]}
    - {name: sw5, place: rack5, networks: [ring0]}
    - {name: swm5, place: rack5, networks: [mgmt]}
  pdus:
    - {name: pdu-a1, rack: rack1, feed: feed-a, address: 10.9.1.201}
    - {name: pdu-b1, rack: rack1, feed: feed-b, address: 10.9.1.202}
    - {name: pdu-a2, rack: rack2, feed: feed-a, address: 10.9.2.201}
    - {name: pdu-b2, rack: rack2, feed: feed-b, address: 10.9.2.202}
    - {name: pdu-a3, rack: rack3, feed: feed-a, address: 10.9.3.201}
    - {name: pdu-b3, rack: rack3, feed: feed-b, address: 10.9.3.202}
    - {name: pdu-a4, rack: rack4, feed: feed-a, address: 10.9.4.201}
    - {name: pdu-b4, rack: rack4, feed: feed-b, address: 10.9.4.202}
    - {name: pdu-a5, rack: rack5, feed: feed-a, address: 10.9.5.201}
    - {name: pdu-b5, rack: rack5, feed: feed-b, address: 10.9.5.202}
  hosts:
    - name: head1
      place: rack1
      controller: {address: 10.9.1.21, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 21}, {source: pdu-b1, outlet: 21}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.21}]
    - name: head2
      place: rack2
      controller: {address: 10.9.2.21, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 21}, {source: pdu-b2, outlet: 21}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.21}]
    - name: head3
      place: rack3
      controller: {address: 10.9.3.21, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 21}, {source: pdu-b3, outlet: 21}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.21}]
    - name: head4
      place: rack4
      controller: {address: 10.9.4.21, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 21}, {source: pdu-b4, outlet: 21}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.21}]
    - name: head5
      place: rack5
      controller: {address: 10.9.5.21, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 21}, {source: pdu-b5, outlet: 21}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.21}]
    - name: r1n1
      place: rack1
      controller: {address: 10.9.1.1, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 1}, {source: pdu-b1, outlet: 1}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.1}]
    - name: r1n2
      place: rack1
      controller: {address: 10.9.1.2, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 2}, {source: pdu-b1, outlet: 2}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.2}]
    - name: r1n3
      place: rack1
      controller: {address: 10.9.1.3, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 3}, {source: pdu-b1, outlet: 3}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.3}]
    - name: r1n4
      place: rack1
      controller: {address: 10.9.1.4, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 4}, {source: pdu-b1, outlet: 4}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.4}]
    - name: r1n5
      place: rack1
      controller: {address: 10.9.1.5, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 5}, {source: pdu-b1, outlet: 5}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.5}]
    - name: r1n6
      place: rack1
      controller: {address: 10.9.1.6, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 6}, {source: pdu-b1, outlet: 6}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.6}]
    - name: r1n7
      place: rack1
      controller: {address: 10.9.1.7, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 7}, {source: pdu-b1, outlet: 7}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.7}]
    - name: r1n8
      place: rack1
      controller: {address: 10.9.1.8, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 8}, {source: pdu-b1, outlet: 8}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.8}]
    - name: r1n9
      place: rack1
      controller: {address: 10.9.1.9, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 9}, {source: pdu-b1, outlet: 9}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.9}]
    - name: r1n10
      place: rack1
      controller: {address: 10.9.1.10, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 10}, {source: pdu-b1, outlet: 10}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.10}]
    - name: r1n11
      place: rack1
      controller: {address: 10.9.1.11, port: {network: mgmt, through: swm1}}
      supplies: [{source: pdu-a1, outlet: 11}, {source: pdu-b1, outlet: 11}]
      ports: [{network: ring0, through: sw1, address: 10.0.1.11}]
    - name: r2n1
      place: rack2
      controller: {address: 10.9.2.1, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 1}, {source: pdu-b2, outlet: 1}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.1}]
    - name: r2n2
      place: rack2
      controller: {address: 10.9.2.2, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 2}, {source: pdu-b2, outlet: 2}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.2}]
    - name: r2n3
      place: rack2
      controller: {address: 10.9.2.3, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 3}, {source: pdu-b2, outlet: 3}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.3}]
    - name: r2n4
      place: rack2
      controller: {address: 10.9.2.4, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 4}, {source: pdu-b2, outlet: 4}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.4}]
    - name: r2n5
      place: rack2
      controller: {address: 10.9.2.5, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 5}, {source: pdu-b2, outlet: 5}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.5}]
    - name: r2n6
      place: rack2
      controller: {address: 10.9.2.6, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 6}, {source: pdu-b2, outlet: 6}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.6}]
    - name: r2n7
      place: rack2
      controller: {address: 10.9.2.7, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 7}, {source: pdu-b2, outlet: 7}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.7}]
    - name: r2n8
      place: rack2
      controller: {address: 10.9.2.8, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 8}, {source: pdu-b2, outlet: 8}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.8}]
    - name: r2n9
      place: rack2
      controller: {address: 10.9.2.9, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 9}, {source: pdu-b2, outlet: 9}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.9}]
    - name: r2n10
      place: rack2
      controller: {address: 10.9.2.10, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 10}, {source: pdu-b2, outlet: 10}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.10}]
    - name: r2n11
      place: rack2
      controller: {address: 10.9.2.11, port: {network: mgmt, through: swm2}}
      supplies: [{source: pdu-a2, outlet: 11}, {source: pdu-b2, outlet: 11}]
      ports: [{network: ring0, through: sw2, address: 10.0.2.11}]
    - name: r3n1
      place: rack3
      controller: {address: 10.9.3.1, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 1}, {source: pdu-b3, outlet: 1}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.1}]
    - name: r3n2
      place: rack3
      controller: {address: 10.9.3.2, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 2}, {source: pdu-b3, outlet: 2}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.2}]
    - name: r3n3
      place: rack3
      controller: {address: 10.9.3.3, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 3}, {source: pdu-b3, outlet: 3}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.3}]
    - name: r3n4
      place: rack3
      controller: {address: 10.9.3.4, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 4}, {source: pdu-b3, outlet: 4}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.4}]
    - name: r3n5
      place: rack3
      controller: {address: 10.9.3.5, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 5}, {source: pdu-b3, outlet: 5}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.5}]
    - name: r3n6
      place: rack3
      controller: {address: 10.9.3.6, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 6}, {source: pdu-b3, outlet: 6}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.6}]
    - name: r3n7
      place: rack3
      controller: {address: 10.9.3.7, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 7}, {source: pdu-b3, outlet: 7}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.7}]
    - name: r3n8
      place: rack3
      controller: {address: 10.9.3.8, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 8}, {source: pdu-b3, outlet: 8}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.8}]
    - name: r3n9
      place: rack3
      controller: {address: 10.9.3.9, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 9}, {source: pdu-b3, outlet: 9}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.9}]
    - name: r3n10
      place: rack3
      controller: {address: 10.9.3.10, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 10}, {source: pdu-b3, outlet: 10}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.10}]
    - name: r3n11
      place: rack3
      controller: {address: 10.9.3.11, port: {network: mgmt, through: swm3}}
      supplies: [{source: pdu-a3, outlet: 11}, {source: pdu-b3, outlet: 11}]
      ports: [{network: ring0, through: sw3, address: 10.0.3.11}]
    - name: r4n1
      place: rack4
      controller: {address: 10.9.4.1, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 1}, {source: pdu-b4, outlet: 1}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.1}]
    - name: r4n2
      place: rack4
      controller: {address: 10.9.4.2, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 2}, {source: pdu-b4, outlet: 2}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.2}]
    - name: r4n3
      place: rack4
      controller: {address: 10.9.4.3, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 3}, {source: pdu-b4, outlet: 3}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.3}]
    - name: r4n4
      place: rack4
      controller: {address: 10.9.4.4, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 4}, {source: pdu-b4, outlet: 4}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.4}]
    - name: r4n5
      place: rack4
      controller: {address: 10.9.4.5, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 5}, {source: pdu-b4, outlet: 5}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.5}]
    - name: r4n6
      place: rack4
      controller: {address: 10.9.4.6, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 6}, {source: pdu-b4, outlet: 6}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.6}]
    - name: r4n7
      place: rack4
      controller: {address: 10.9.4.7, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 7}, {source: pdu-b4, outlet: 7}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.7}]
    - name: r4n8
      place: rack4
      controller: {address: 10.9.4.8, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 8}, {source: pdu-b4, outlet: 8}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.8}]
    - name: r4n9
      place: rack4
      controller: {address: 10.9.4.9, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 9}, {source: pdu-b4, outlet: 9}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.9}]
    - name: r4n10
      place: rack4
      controller: {address: 10.9.4.10, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 10}, {source: pdu-b4, outlet: 10}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.10}]
    - name: r4n11
      place: rack4
      controller: {address: 10.9.4.11, port: {network: mgmt, through: swm4}}
      supplies: [{source: pdu-a4, outlet: 11}, {source: pdu-b4, outlet: 11}]
      ports: [{network: ring0, through: sw4, address: 10.0.4.11}]
    - name: r5n1
      place: rack5
      controller: {address: 10.9.5.1, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 1}, {source: pdu-b5, outlet: 1}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.1}]
    - name: r5n2
      place: rack5
      controller: {address: 10.9.5.2, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 2}, {source: pdu-b5, outlet: 2}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.2}]
    - name: r5n3
      place: rack5
      controller: {address: 10.9.5.3, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 3}, {source: pdu-b5, outlet: 3}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.3}]
    - name: r5n4
      place: rack5
      controller: {address: 10.9.5.4, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 4}, {source: pdu-b5, outlet: 4}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.4}]
    - name: r5n5
      place: rack5
      controller: {address: 10.9.5.5, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 5}, {source: pdu-b5, outlet: 5}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.5}]
    - name: r5n6
      place: rack5
      controller: {address: 10.9.5.6, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 6}, {source: pdu-b5, outlet: 6}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.6}]
    - name: r5n7
      place: rack5
      controller: {address: 10.9.5.7, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 7}, {source: pdu-b5, outlet: 7}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.7}]
    - name: r5n8
      place: rack5
      controller: {address: 10.9.5.8, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 8}, {source: pdu-b5, outlet: 8}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.8}]
    - name: r5n9
      place: rack5
      controller: {address: 10.9.5.9, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 9}, {source: pdu-b5, outlet: 9}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.9}]
    - name: r5n10
      place: rack5
      controller: {address: 10.9.5.10, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 10}, {source: pdu-b5, outlet: 10}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.10}]
    - name: r5n11
      place: rack5
      controller: {address: 10.9.5.11, port: {network: mgmt, through: swm5}}
      supplies: [{source: pdu-a5, outlet: 11}, {source: pdu-b5, outlet: 11}]
      ports: [{network: ring0, through: sw5, address: 10.0.5.11}]
cluster:
  name: compute
  nodes: [{node: head1..head5}]
  resourceDefaults: {resource-stickiness: 100}
  fencing: {by: [controller, pdus]}
  constraints:
    - {location: workers-remote, resource: workers, discovery: never, rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: remote}]}]}
    - {location: queue-local, resource: queue, discovery: never, rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]}
  resources:
    - {primitive: queue, agent: "systemd:queue"}
    - {primitive: worker, agent: "systemd:worker"}
    - {clone: workers, of: worker}
    - {primitive: r1n1, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.1}}
    - {primitive: r1n2, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.2}}
    - {primitive: r1n3, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.3}}
    - {primitive: r1n4, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.4}}
    - {primitive: r1n5, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.5}}
    - {primitive: r1n6, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.6}}
    - {primitive: r1n7, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.7}}
    - {primitive: r1n8, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.8}}
    - {primitive: r1n9, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.9}}
    - {primitive: r1n10, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.10}}
    - {primitive: r1n11, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.1.11}}
    - {primitive: r2n1, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.1}}
    - {primitive: r2n2, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.2}}
    - {primitive: r2n3, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.3}}
    - {primitive: r2n4, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.4}}
    - {primitive: r2n5, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.5}}
    - {primitive: r2n6, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.6}}
    - {primitive: r2n7, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.7}}
    - {primitive: r2n8, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.8}}
    - {primitive: r2n9, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.9}}
    - {primitive: r2n10, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.10}}
    - {primitive: r2n11, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.2.11}}
    - {primitive: r3n1, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.1}}
    - {primitive: r3n2, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.2}}
    - {primitive: r3n3, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.3}}
    - {primitive: r3n4, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.4}}
    - {primitive: r3n5, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.5}}
    - {primitive: r3n6, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.6}}
    - {primitive: r3n7, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.7}}
    - {primitive: r3n8, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.8}}
    - {primitive: r3n9, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.9}}
    - {primitive: r3n10, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.10}}
    - {primitive: r3n11, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.3.11}}
    - {primitive: r4n1, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.1}}
    - {primitive: r4n2, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.2}}
    - {primitive: r4n3, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.3}}
    - {primitive: r4n4, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.4}}
    - {primitive: r4n5, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.5}}
    - {primitive: r4n6, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.6}}
    - {primitive: r4n7, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.7}}
    - {primitive: r4n8, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.8}}
    - {primitive: r4n9, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.9}}
    - {primitive: r4n10, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.10}}
    - {primitive: r4n11, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.4.11}}
    - {primitive: r5n1, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.1}}
    - {primitive: r5n2, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.2}}
    - {primitive: r5n3, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.3}}
    - {primitive: r5n4, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.4}}
    - {primitive: r5n5, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.5}}
    - {primitive: r5n6, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.6}}
    - {primitive: r5n7, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.7}}
    - {primitive: r5n8, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.8}}
    - {primitive: r5n9, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.9}}
    - {primitive: r5n10, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.10}}
    - {primitive: r5n11, agent: "ocf:pacemaker:remote", parameters: {server: 10.0.5.11}}
