quorate: 9

design:
  title: A bundle and a colocation of sets

topology:
  hosts:
    - {name: node1..node3, controller: {address: "192.0.2.{n+10}"}}

cluster:
  name: shop
  nodes:
    - {node: node1..node3, addresses: ["198.51.100.{n}", "203.0.113.{n}"]}
  resourceDefaults: {resource-stickiness: 100}
  resources:
    - bundle: web
      container: {engine: podman, options: {image: "registry.example.com/httpd:2.4", replicas: 3}}
      network: {options: {ip-range-start: 192.0.2.101, control-port: 3121}, ports: [{port: 80}]}
      of: httpd
    - {primitive: httpd, agent: ocf:heartbeat:apache}
    - {primitive: ip, agent: ocf:heartbeat:IPaddr2, parameters: {ip: 192.0.2.100}}
    - primitive: files
      agent: ocf:heartbeat:Filesystem
      parameters: {device: /dev/disk/by-label/files, directory: /srv/files, fstype: xfs}
    - {primitive: db, agent: ocf:heartbeat:pgsql}
    - {primitive: mail, agent: ocf:heartbeat:postfix}
  constraints:
    - colocationSet: together
      score: INFINITY
      sets:
        - {resources: [db, mail], options: {sequential: "false"}}
        - {resources: [files, ip]}
    - {order: files-before-db, first: files, then: db}
    - {order: files-before-mail, first: files, then: mail}
  fencing: {by: [controller], secret: bmc-password}
