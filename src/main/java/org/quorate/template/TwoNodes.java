package org.quorate.template;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.ElementId;
import org.quorate.model.Info;
import org.quorate.model.Ordered;
import org.quorate.model.Sbd;
import org.quorate.model.Site;

/// Two cluster nodes in two racks, and a quorum device elsewhere that decides who goes on.
final class TwoNodes implements Template {

    @Override
    public String name() {
        return "two-node-qdevice";
    }

    @Override
    public String summary() {
        return "Two cluster nodes, a quorum device at another site, and a database with a floating IP address and file system";
    }

    @Override
    public List<Parameter> parameters() {
        return List.of(new Parameter("services", "groups of file system, IP address and database", 1, 1, 20));
    }

    @Override
    public Design build(Counts counts, Edition edition, DistributionDefaults defaults) {
        Draft draft = new Draft(edition);
        boolean isCurrent = edition == Edition.CURRENT;
        Hall.Networks networks = isCurrent ? Hall.Networks.withService(draft) : Hall.Networks.in(draft);
        Hall hall = new Hall(draft, networks, "hall-1", "");
        hall.rack("rack-a", 1);
        hall.rack("rack-b", 2);
        hall.clusterNode("node1", "rack-a", 1);
        hall.clusterNode("node2", "rack-b", 2);
        hall.storage("san-1", 1, Hall.lun("lun-data"));
        ElementId office = draft.add(new Site(ElementId.of("office"), "office", Optional.empty()));
        if (isCurrent) {
            hall.link(office, 4);
            // The watchdog timeout must exceed sync_timeout. With half the defaults, watchdog fencing fits the failover time.
            draft.quorumDevice("qnetd-1", "10.0.5.5", office, Ordered.of("sync_timeout", "15000", "timeout", "5000", "votes", "1"));
            draft.goal(Draft.WITHIN_SITE, Optional.empty());
            draft.acceptRisk(Optional.empty(), "san-1", "The data is on one array. A mirror would need a second array.");
        } else {
            draft.quorumDevice("qnetd-1", "10.0.5.5", office);
        }
        hall.fenceDevices();
        if (isCurrent) {
            draft.fenceWithoutRetries();
        }
        Sbd sbd = draft.watchdogs(hall.hosts(), isCurrent ? 20 : 35);
        for (int i = 1; i <= counts.get("services"); i++) {
            draft.service("fs-db" + i, "ocf:heartbeat:Filesystem", Ordered.of("device", "/dev/disk/by-id/lun-data-part" + i,
                    "directory", "/srv/db" + i, "fstype", "xfs"));
            draft.service("ip-db" + i, "ocf:heartbeat:IPaddr2", Ordered.of("ip", networks.serviceAddress(100 + i), "cidr_netmask", "24"));
            draft.service("db" + i, "ocf:heartbeat:pgsql", Ordered.of("pgdata", "/srv/db" + i + "/data", "pgport", Integer.toString(5431 + i)));
            draft.group("shop" + i, "fs-db" + i, "ip-db" + i, "db" + i);
        }
        if (defaults.distribution().isPresent()) {
            databaseTasks(draft, defaults);
        }
        hall.levels();
        scenarios(draft);
        return draft.design("two-node", new Info("Two nodes and a quorum device", "", "1",
                "The cluster survives the failure of either node or of the link between them. The quorum device decides which node keeps quorum.",
                List.of(), Optional.empty(), Optional.empty()),
                Draft.intentions(1, Optional.of(isCurrent ? 180 : 120), false, false), sbd, networks.rings());
    }

    private static void databaseTasks(Draft draft, DistributionDefaults defaults) {
        draft.task("Give the user and the group postgres the same IDs on both nodes.");
        draft.task("On node1, create XFS on each partition /dev/disk/by-id/lun-data-partN, where N is the number of the database. "
                + "Mount it at /srv/dbN, and give that folder the owner postgres.");
        draft.task("As postgres, run %s /srv/dbN/data. In that folder, set listen_addresses in postgresql.conf, "
                .formatted(defaults.value("initdb")) + "and allow the clients in pg_hba.conf. Unmount /srv/dbN.");
    }

    private static void scenarios(Draft draft) {
        List<String> shop = List.of("fs-db1", "ip-db1", "db1");
        List<String> none = List.of();
        draft.scenario("A node fails", "The remaining node and the quorum device have two of three votes. The failed node is fenced before the database starts on the other node.",
                Draft.expect(true, shop, none, List.of("node2")), List.of(List.of("host:node2")));
        draft.scenario("Both links between the nodes are cut", "Each node assumes that the other has failed. The quorum device votes for the node with the lower node ID, which fences the other node.",
                Draft.expect(true, shop, none, List.of("node2")), List.of(List.of("split:node1/node2")));
        draft.scenario("A rack loses its power", "The BMC also loses power. Fencing levels 1 and 2 fail, so the cluster waits for the watchdog timeout.",
                Draft.expect(true, shop, none, List.of("node2")), List.of(List.of("pdu-b1", "pdu-b2")));
        draft.scenario("The quorum device fails, then a node", "Without the quorum device, two of three votes remain, and both are required. The next failure stops all services.",
                Draft.expect(false, none, shop, none), List.of(List.of("qnetd-1"), List.of("host:node2")));
        draft.scenario("A node is shut down for maintenance, then the other fails", "After a planned shutdown, the cluster has no redundancy, although nothing has failed yet.",
                Draft.expect(false, none, shop, none), List.of(List.of("shutdown:node2"), List.of("host:node1")));
        draft.scenario("A node fails and rejoins", "The node rejoins the cluster as soon as it has started. Resources that moved do not move back.",
                Draft.expect(true, shop, none, none), List.of(List.of("host:node2"), List.of("return:host:node2")));
        draft.scenario("A BMC fails, then its host", "Only the fence device's monitor detects the BMC failure, and no service moves. When the host fails, fencing level 2 powers it off through the PDUs.",
                Draft.expect(true, shop, none, List.of("node2")), List.of(List.of("host:node2/bmc"), List.of("host:node2")));
        draft.scenario("A cluster switch fails, then the other", "Corosync continues on the second link. When that link also fails, neither node can reach the other node or the quorum device.",
                Draft.expect(false, none, shop, none), List.of(List.of("sw-1"), List.of("sw-2")));
    }
}
