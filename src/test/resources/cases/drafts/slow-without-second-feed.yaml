# Each room has one feed. Without power, a BMC cannot fence, and the cluster waits for the watchdog.
quorate: 7
goals: [{survive: [host, power], within: 60}]
topology:
  sites: [{name: room1..room3}]
  feeds: [{name: mains1..mains3, site: "room{n}"}]
  hosts:
    - name: n1..n3
      place: "room{n}"
      watchdog: /dev/watchdog
      controller: {address: "10.1.9.{n}"}
      supplies: [{source: "mains{n}"}]
cluster:
  name: slow
  nodes: [{node: n1..n3, addresses: ["10.1.0.{n}"]}]
  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 45}}
  properties: {stonith-watchdog-timeout: 90, stonith-timeout: 120}
  resourceDefaults: {resource-stickiness: 100}
  resources: [{primitive: web, agent: "systemd:nginx"}]
  fencing: {by: [controller, watchdog]}
