package org.quorate.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.fencing.ReconnectDefaults;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Info;
import org.quorate.model.Sbd;

/// Cluster nodes in racks of their own, remote nodes beside them, guest nodes with a service in each.
final class RemotesAndGuests implements Template {

    /// If a rack fails, a failing monitor of its fence devices can delay a guest node by a minute.
    private static final Optional<Integer> DOWNTIME = Optional.of(300);
    private static final Optional<Integer> BACKUP_DOWNTIME = Optional.of(180);
    /// The lesson edition keeps its fencing retries, and fences one node at a time.
    private static final Optional<Integer> LESSON_DOWNTIME = Optional.of(240);
    private static final String WATCHDOG_LIMIT = "Fencing level 3 of a remote node is safe only if the node is down or hangs. "
            + "The watchdog does not reset one that is only unreachable.";
    private static final List<String> AGENTS = List.of("ocf:heartbeat:apache", "ocf:heartbeat:apache", "ocf:heartbeat:pgsql", "ocf:heartbeat:postfix");
    private static final List<String> NAMES = List.of("web", "web", "db", "mail");

    @Override
    public String name() {
        return "three-node-remotes-guests";
    }

    @Override
    public String summary() {
        return "Three cluster nodes in three racks, two remote nodes, four guest nodes with a service in each";
    }

    @Override
    public List<Parameter> parameters() {
        return List.of(new Parameter("nodes", "cluster nodes (odd number)", 3, 3, 15), new Parameter("remotes", "remote nodes", 2, 0, 30),
                new Parameter("guests", "guest nodes, each with a service", 4, 1, 60));
    }

    @Override
    public Design build(Counts counts, Edition edition, DistributionDefaults defaults) {
        int nodes = counts.get("nodes");
        if (nodes % 2 == 0) {
            throw new IllegalArgumentException("nodes is %d; expected an odd number. This template has no quorum device to break a tie.".formatted(nodes));
        }
        Draft draft = new Draft(edition);
        boolean isCurrent = edition == Edition.CURRENT;
        Hall.Networks networks = isCurrent ? Hall.Networks.withService(draft) : Hall.Networks.in(draft);
        Hall hall = new Hall(draft, networks, "hall-1", "");
        List<String> racks = List.of("rack-a", "rack-b", "rack-c");
        for (int i = 0; i < racks.size(); i++) {
            hall.rack(racks.get(i), i + 1);
        }
        for (int i = 1; i <= nodes; i++) {
            hall.clusterNode("node" + i, racks.get((i - 1) % 3), i);
        }
        List<String> remotes = new ArrayList<>();
        for (int i = 1; i <= counts.get("remotes"); i++) {
            hall.remoteHost("remote" + i, racks.get((i - 1) % 3), i);
            remotes.add("remote" + i);
        }
        ElementId storage = hall.storage("san-1", 1, Hall.lun("lun-guests"));
        Guests guests = new Guests(draft, storage);
        for (int i = 1; i <= counts.get("guests"); i++) {
            guests.machine("guest" + i);
        }
        hall.fenceDevices();
        if (isCurrent) {
            draft.fenceWithoutRetries();
        }
        Sbd sbd = draft.watchdogs(hall.hosts(), 5);
        for (int i = 0; i < remotes.size(); i++) {
            guests.connection(remotes.get(i), networks.serviceAddress(61 + i), isCurrent ? ReconnectDefaults.interval(nodes) : "60s");
        }
        addServices(draft, networks, guests, counts.get("guests"), remotes);
        hall.levels();
        guests.keepOnClusterNodes();
        for (int i = 1; i <= counts.get("guests"); i++) {
            draft.confine(service(i), "guest" + i);
        }
        for (int i = 1; i <= remotes.size(); i++) {
            draft.confine("backup-" + i, "remote" + i);
        }
        scenarios(draft, remotes);
        if (isCurrent) {
            draft.fenceConcurrently();
            goals(draft, counts.get("guests"), remotes.size());
        }
        String notes = "Services run on guest nodes, and backups on remote nodes. The cluster nodes run the VMs of the guest nodes."
                + (isCurrent && !remotes.isEmpty() ? " " + WATCHDOG_LIMIT : "");
        return draft.design("three-node",
                new Info("Three nodes with remote and guest nodes", "", "1", notes, List.of(), Optional.empty(), Optional.empty()),
                Draft.intentions(nodes / 2, isCurrent ? Optional.empty() : LESSON_DOWNTIME, true, false), sbd, networks.rings());
    }

    /// Databases have no time limit, because their own recovery time is unknown.
    private static void goals(Draft draft, int guests, int remotes) {
        List<String> databases = IntStream.rangeClosed(1, guests).mapToObj(RemotesAndGuests::service)
                .filter(name -> name.startsWith("db-")).toList();
        List<String> backups = IntStream.rangeClosed(1, remotes).mapToObj(i -> "backup-" + i).toList();
        draft.goal(Draft.WITHIN_SITE, DOWNTIME.map(usual -> usual + furtherFencingSeconds(remotes)));
        draft.goal(databases, Draft.WITHIN_SITE, Optional.empty());
        draft.goal(backups, List.of(FailureKind.CRASH, FailureKind.HOST, FailureKind.NETWORK), BACKUP_DOWNTIME);
        draft.acceptRisk(Optional.empty(), "san-1", "All VM disks are on one array. A mirror would need a second array.");
        for (int i = 1; i <= remotes; i++) {
            draft.acceptRisk(Optional.of("backup-" + i), "host:remote" + i,
                    "This backup runs only on remote%d. No other service depends on it.".formatted(i));
        }
    }

    /// The remote nodes of a lost rack are fenced one after another.
    private static int furtherFencingSeconds(int remotes) {
        int racks = 3;
        int fencedWithinUsualLimit = 5;
        int secondsEach = 12;
        return secondsEach * Math.max(0, Math.ceilDiv(remotes, racks) - fencedWithinUsualLimit);
    }

    private static void scenarios(Draft draft, List<String> remotes) {
        List<String> guest = List.of("vm-guest1", service(1));
        List<String> none = List.of();
        draft.scenario("A cluster node fails", "The node is fenced. Its guest nodes and their services restart on other nodes.", Draft.expect(true, guest, none, List.of("node1")),
                List.of(List.of("host:node1")));
        draft.scenario("A node fails and rejoins", "The node votes again and can run guest nodes. Stickiness keeps the moved resources on their new nodes.", Draft.expect(true, guest, none, none),
                List.of(List.of("host:node1"), List.of("return:host:node1")));
        draft.scenario("A node fails while another is in standby", "A node in standby keeps its vote, so the cluster keeps quorum. It cannot take over guest nodes.",
                Draft.expect(true, guest, none, List.of("node1")), List.of(List.of("standby:node2"), List.of("host:node1")));
        draft.scenario("A guest node's VM crashes", "No host is fenced. The cluster recovers a guest node by restarting its VM.", Draft.expect(true, guest, none, none),
                List.of(List.of("crash:vm-guest1")));
        draft.scenario("A power feed fails", "Every host keeps running on its second power feed, but has no power redundancy left.", Draft.expect(true, guest, none, none),
                List.of(List.of("feed-a")));
        draft.scenario("A cluster switch fails, then the other", "Corosync continues on the second link. When that link also fails, every node is isolated and loses quorum.",
                Draft.expect(false, none, guest, none), List.of(List.of("sw-1"), List.of("sw-2")));
        if (remotes.size() > 1) {
            draft.scenario("A rack loses its power", "The BMCs lose power with their hosts, so fencing falls back to the watchdog. The backup service in that rack has no other eligible node.",
                    Draft.expect(true, guest, List.of("backup-2"), List.of("node2", "remote2")), List.of(List.of("pdu-b1", "pdu-b2")));
            draft.scenario("A remote node fails", "A remote node has no vote, so quorum is unchanged. It must be fenced like a cluster node.",
                    Draft.expect(true, guest, List.of("backup-1"), List.of("remote1")), List.of(List.of("host:remote1")));
        }
    }

    private static void addServices(Draft draft, Hall.Networks networks, Guests guests, int count, List<String> remotes) {
        for (int i = 1; i <= count; i++) {
            guests.resource("guest" + i, networks.serviceAddress(100 + i));
        }
        for (int i = 1; i <= count; i++) {
            draft.service(service(i), AGENTS.get((i - 1) % AGENTS.size()), Map.of());
        }
        for (int i = 1; i <= remotes.size(); i++) {
            draft.service("backup-" + i, "systemd:backup", Map.of());
        }
    }

    private static String service(int guest) {
        return NAMES.get((guest - 1) % NAMES.size()) + "-" + guest;
    }
}
