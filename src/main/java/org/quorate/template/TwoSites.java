package org.quorate.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Foreign;
import org.quorate.model.Info;
import org.quorate.model.Ordered;
import org.quorate.model.Sbd;
import org.quorate.model.Site;

/// A cluster stretched over two near sites, with the quorum device at a third.
final class TwoSites implements Template {

    private static final Optional<Integer> DOWNTIME = Optional.of(240);
    private static final Optional<Integer> LESSON_DOWNTIME = Optional.of(180);

    @Override
    public String name() {
        return "stretched-two-site";
    }

    @Override
    public String summary() {
        return "Two cluster nodes at each of two sites, mirrored storage, and a quorum device at a third site";
    }

    @Override
    public List<Parameter> parameters() {
        return List.of(new Parameter("nodes", "cluster nodes at each site", 2, 1, 8), new Parameter("services", "web services, each with a floating IP address", 2, 1, 20));
    }

    @Override
    public Design build(Counts counts, Edition edition, DistributionDefaults defaults) {
        Draft draft = new Draft(edition);
        boolean isCurrent = edition == Edition.CURRENT;
        Hall.Networks networks = isCurrent ? Hall.Networks.withService(draft) : Hall.Networks.in(draft);
        Hall north = new Hall(draft, networks, "north", "-n");
        Hall south = new Hall(draft, networks, "south", "-s");
        Site third = new Site(ElementId.of("east"), "east", Optional.empty());
        draft.add(third);
        north.link(south.site(), 0.8);
        north.link(third.id(), 4);
        south.link(third.id(), 4);
        List<Hall> halls = List.of(north, south);
        int number = 0;
        for (int hall = 0; hall < halls.size(); hall++) {
            for (int i = 0; i < counts.get("nodes"); i++) {
                String rack = "rack-" + (hall == 0 ? "n" : "s") + (i % 2 + 1);
                if (i < 2) {
                    halls.get(hall).rack(rack, hall * 2 + i + 1);
                }
                number++;
                halls.get(hall).clusterNode("node" + number, rack, number);
            }
        }
        if (isCurrent) {
            north.storage("san-n", 1, Hall.lun("lun-web").withMirrors(List.of(ElementId.of("san-s"))).withWitness(Optional.of(third.id())));
            south.storage("san-s", 2);
            draft.fenceConcurrently();
            draft.goal(FailureKind.SINGLE, DOWNTIME);
        }
        return finished(draft, networks, halls, third.id(), counts, isCurrent, defaults);
    }

    /// @param each cluster nodes at each site
    private static void scenarios(Draft draft, int each) {
        List<String> north = IntStream.rangeClosed(1, each).mapToObj(i -> "node" + i).toList();
        List<String> south = IntStream.rangeClosed(each + 1, 2 * each).mapToObj(i -> "node" + i).toList();
        List<String> web = List.of("ip-web1", "web1");
        List<String> none = List.of();
        draft.scenario("A site fails", "The other site keeps quorum with the quorum device's vote. Only watchdog fencing works for the unreachable nodes.",
                Draft.expect(true, web, none, north), List.of(List.of("north")));
        draft.scenario("The link between the sites fails", "Both sites are up. The quorum device votes for the partition with the lowest node ID. The other partition loses quorum, and its watchdogs reset its nodes.",
                Draft.expect(true, web, none, south), List.of(List.of("north-south")));
        draft.scenario("The third site fails, then another site", "Without the quorum device, half of the nodes do not have enough votes for quorum.", Draft.expect(false, none, web, none),
                List.of(List.of("east"), List.of("north")));
        draft.scenario("The third site and another site fail together", "The order of the failures does not matter here. The quorum device assigns its vote again after each membership change.", Draft.expect(false, none, web, none),
                List.of(List.of("east", "north")));
        draft.scenario("A node is shut down for maintenance, then the other site fails", "With one node shut down, the surviving site is one vote short of quorum.",
                Draft.expect(false, none, web, none), List.of(List.of("shutdown:" + south.getFirst()), List.of("north")));
        draft.scenario("The third site fails, then the link between the sites", "Both sites are up, but neither has more than half of the votes. All services stop.",
                Draft.expect(false, none, web, none), List.of(List.of("east"), List.of("north-south")));
        draft.scenario("A node fails and rejoins", "The cluster has one vote less until the node rejoins. The other nodes and the quorum device keep quorum.", Draft.expect(true, web, none, none),
                List.of(List.of("host:" + south.getFirst()), List.of("return:host:" + south.getFirst())));
    }

    private static Design finished(Draft draft, Hall.Networks networks, List<Hall> halls, ElementId third, Counts counts, boolean isCurrent,
            DistributionDefaults defaults) {
        draft.quorumDevice("qnetd-1", "10.0.5.5", third);
        halls.forEach(Hall::fenceDevices);
        List<String> hosts = new ArrayList<>();
        halls.forEach(hall -> hosts.addAll(hall.hosts()));
        Sbd sbd = draft.watchdogs(hosts, 35);
        for (int i = 1; i <= counts.get("services"); i++) {
            List<String> members = new ArrayList<>(List.of("ip-web" + i, "web" + i));
            if (isCurrent) {
                draft.service("fs-web" + i, "ocf:heartbeat:Filesystem",
                        Ordered.of("device", "/dev/disk/by-id/lun-web-part" + i, "directory", "/srv/web" + i, "fstype", "xfs"));
                members.addFirst("fs-web" + i);
            }
            draft.service("ip-web" + i, "ocf:heartbeat:IPaddr2", Ordered.of("ip", networks.serviceAddress(100 + i), "cidr_netmask", "24"));
            String configuration = defaults.value("apache-configuration") + "/web" + i + ".conf";
            draft.service("web" + i, "ocf:heartbeat:apache", Ordered.of("configfile", configuration));
            draft.group("site" + i, members.toArray(String[]::new));
        }
        if (defaults.distribution().isPresent()) {
            draft.task("Create XFS on each partition /dev/disk/by-id/lun-web-partN, where N is the number of the web service.");
            draft.task("On each node, install Apache, and create %s/webN.conf for each web service, with its own address and PidFile."
                    .formatted(defaults.value("apache-configuration")));
        }
        draft.service("ping", "ocf:pacemaker:ping", Ordered.of("host_list", networks.serviceAddress(1), "dampen", "5s"));
        draft.add(new Clone(Draft.id(Clone.class, "ping-clone"), "ping-clone", Optional.empty(), "ping", List.of(),
                Draft.set(Ordered.of("interleave", "true")), false, List.of(), Foreign.NONE));
        halls.forEach(Hall::levels);
        if (isCurrent) {
            IntStream.rangeClosed(1, counts.get("services")).forEach(i -> draft.preferConnectedNodes("site" + i));
        }
        scenarios(draft, counts.get("nodes"));
        return draft.design("stretched", new Info("A cluster across two sites", "", "1",
                "The cluster survives the failure of either site. The quorum device at the third site gives its vote to the surviving site.",
                List.of(), Optional.empty(), Optional.empty()),
                Draft.intentions(1, isCurrent ? Optional.empty() : LESSON_DOWNTIME, false, true), sbd, networks.rings());
    }
}
