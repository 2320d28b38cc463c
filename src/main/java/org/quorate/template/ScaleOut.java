package org.quorate.template;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Info;
import org.quorate.model.Sbd;
import org.quorate.model.Score;
import org.quorate.model.Site;

/// Many guest nodes on a full-size cluster: by default the deployment that Pacemaker's documentation names, 16 cluster
/// nodes, 64 guest nodes, 64 services.
final class ScaleOut implements Template {

    private static final Optional<Integer> DOWNTIME = Optional.of(300);

    @Override
    public String name() {
        return "scale-out-16-64-64";
    }

    @Override
    public String summary() {
        return "Sixteen cluster nodes in four racks, with 64 guest nodes that run 64 web servers and databases";
    }

    @Override
    public List<Parameter> parameters() {
        return List.of(new Parameter("nodes", "cluster nodes (even number)", 16, 4, 32), new Parameter("racks", "racks", 4, 2, 8),
                new Parameter("guests", "guest nodes, each with capacity for one service", 64, 2, 100));
    }

    @Override
    public Design build(Counts counts, Edition edition, DistributionDefaults defaults) {
        int nodes = counts.get("nodes");
        int racks = counts.get("racks");
        if (nodes % 2 != 0) {
            throw new IllegalArgumentException("nodes is %d; expected an even number. This template uses a quorum device to break a tie.".formatted(nodes));
        }
        Draft draft = new Draft(edition);
        boolean isCurrent = edition == Edition.CURRENT;
        Hall.Networks networks = isCurrent ? Hall.Networks.withStorage(draft) : Hall.Networks.in(draft);
        Hall hall = new Hall(draft, networks, "hall-1", "");
        for (int i = 0; i < racks; i++) {
            hall.rack(rack(i), i + 1);
        }
        for (int i = 0; i < nodes; i++) {
            hall.clusterNode("node%02d".formatted(i + 1), rack(i * racks / nodes), i + 1);
        }
        ElementId storage = hall.storage("san-1", 1, Hall.lun("lun-guests"));
        Guests guests = new Guests(draft, storage);
        int count = counts.get("guests");
        for (int i = 1; i <= count; i++) {
            guests.machine(guest(i));
        }
        ElementId office = draft.add(new Site(ElementId.of("office"), "office", Optional.empty()));
        draft.quorumDevice("qnetd-1", "10.0.5.5", office);
        hall.fenceDevices();
        Sbd sbd = draft.watchdogs(hall.hosts(), 35);
        draft.property("migration-limit", "2");
        addServices(draft, guests, count);
        hall.levels();
        addConstraints(draft, guests, count);
        if (isCurrent) {
            hall.link(office, 4);
            draft.fenceConcurrently();
            goals(draft, count);
        }
        if (defaults.distribution().isPresent()) {
            draft.property("cluster-ipc-limit", Integer.toString(ipcLimit(nodes, racks, count)));
        }
        scenarios(draft, nodes, racks, count, isCurrent);
        return draft.design("scale-out", new Info("16 cluster nodes, 64 guest nodes, 64 services", "", "1", """
                The deployment size that Pacemaker's documentation describes as tested. Web servers run on any free guest node. \
                Each database runs on the guest node that has its data.""", List.of(), Optional.empty(), Optional.empty()),
                Draft.intentions(nodes / racks, isCurrent ? Optional.empty() : DOWNTIME, true, false), sbd, networks.rings());
    }

    /// Databases have no time limit, because their own recovery time is unknown.
    private static void goals(Draft draft, int guests) {
        List<FailureKind> kinds = List.of(FailureKind.HOST, FailureKind.RACK);
        draft.goal(kinds, DOWNTIME);
        draft.goal(IntStream.rangeClosed(guests / 2 + 1, guests).mapToObj(i -> service(i, guests)).toList(), kinds, Optional.empty());
    }

    private static void scenarios(Draft draft, int nodes, int racks, int guests, boolean isConcurrent) {
        List<String> running = List.of("vm-" + guest(1), service(guests, guests));
        List<String> none = List.of();
        List<String> first = IntStream.range(0, nodes).filter(i -> i * racks / nodes == 0).mapToObj(i -> "node%02d".formatted(i + 1)).toList();
        draft.scenario("A host fails", "The host's guest nodes and their services restart on other hosts.", Draft.expect(true, running, none, List.of("node01")), List.of(List.of("host:node01")));
        draft.scenario("A rack loses its power", "Hosts, BMCs and PDUs lose power together. Only watchdog fencing still works, "
                + (isConcurrent ? "for all nodes at once." : "one node at a time."),
                Draft.expect(true, running, none, first), List.of(List.of("pdu-a1", "pdu-a2")));
        draft.scenario("A power feed fails", "Every host keeps running on its second power feed, but has no power redundancy left.", Draft.expect(true, running, none, none),
                List.of(List.of("feed-a")));
        draft.scenario("A host fails while another is in standby", "Guest nodes move off the standby host before maintenance. The guest nodes of the failed host must fit in the remaining capacity.",
                Draft.expect(true, running, none, List.of("node02")), List.of(List.of("standby:node01"), List.of("host:node02")));
        draft.scenario("A guest node's VM crashes", "No host is fenced. The cluster recovers a guest node by restarting its VM.", Draft.expect(true, running, none, none),
                List.of(List.of("crash:vm-" + guest(1))));
        draft.scenario("The shared storage fails", "Every VM has its disk on the shared storage. This single failure stops all services.", Draft.expect(true, none, running, none),
                List.of(List.of("san-1")));
        draft.scenario("A BMC fails, then its host", "Only the fence device's monitor detects the BMC failure, and no service moves. When the host fails, fencing level 2 powers it off through the PDUs.",
                Draft.expect(true, running, none, List.of("node01")), List.of(List.of("host:node01/bmc"), List.of("host:node01")));
        draft.scenario("A cluster switch fails, then the other", "Corosync continues on the second link. When that link also fails, every node is isolated and loses quorum.",
                Draft.expect(false, none, running, none), List.of(List.of("sw-1"), List.of("sw-2")));
    }

    private static String rack(int index) {
        return "rack-" + (char) ('a' + index);
    }

    private static String guest(int number) {
        return "guest%02d".formatted(number);
    }

    /// the first half of the guests has web servers, the second databases
    private static void addServices(Draft draft, Guests guests, int count) {
        for (int i = 1; i <= count; i++) {
            guests.resource(guest(i), "10.0.0." + (100 + i));
        }
        for (int i = 1; i <= count; i++) {
            draft.service(service(i, count), i <= count / 2 ? "ocf:heartbeat:apache" : "ocf:heartbeat:pgsql", Map.of());
        }
    }

    /// Allows one message for each probe. Guest nodes probe services; cluster nodes probe VMs, connections and fence devices.
    private static int ipcLimit(int nodes, int racks, int guests) {
        int fenceDevices = nodes + 2 * racks + 1;
        int probes = guests * guests + nodes * (2 * guests + fenceDevices);
        return Math.ceilDiv(probes, 1000) * 1000;
    }

    private static String service(int number, int count) {
        return (number <= count / 2 ? "web%02d" : "db%02d").formatted(number);
    }

    private static void addConstraints(Draft draft, Guests guests, int count) {
        guests.keepOnClusterNodes();
        draft.byKind("webs-in-guests", "^web", "eq", "container", Score.INFINITY, "exclusive");
        for (int i = count / 2 + 1; i <= count; i++) {
            draft.confine(service(i, count), guest(i));
        }
    }
}
