blueprint: workload
title: Web shop
sources: [Our operations manual]
parameters:
  - {name: ip, label: Floating IP, type: address, default: $(floating+80)}
values:
  default-distribution: rhel-9
  addresses: [{name: shop, ip: $(ip)}]
outside:
  - Run $(initdb) for PostgreSQL $(postgresql-version); the distribution has $(shipped-postgresql).
  - Back up $(postgresql-home) and $(apache-configuration).
  - {if: $(postgresql-configuration), do: Back up $(postgresql-configuration).}
  - Install the SAP agents of the provider $(sap-provider).
design:
  goals:
    - {services: [shop], survive: [host, return, cold-start], loseData: false}
    - {services: [shop], survive: [crash], loseData: true}
  cluster:
    resources:
      - primitive: shop-db
        agent: ocf:heartbeat:pgsql
        parameters: {pgctl: $(postgresql-programs)/pg_ctl, pgdata: $(postgresql-data)}
      - {primitive: shop-web, agent: "systemd:$(apache-unit)", times: {grace: 15}}
      - {group: shop, members: [shop-db, {for: part in $(address-parts), do: shop-$(part)}, shop-web]}
  scenarios:
    - {scenario: Power returns, steps: [[cold-start], ["cold-start-without:$(nodes.2)"]]}
