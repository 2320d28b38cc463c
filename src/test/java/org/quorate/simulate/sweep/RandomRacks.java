package org.quorate.simulate.sweep;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.CibRule;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Network;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;

/// Creates cabled clusters with alike remote or guest nodes, of which one differs in one detail.
public final class RandomRacks {

    /// The numbers cross 10, so that the order of the design differs from the order of the names.
    private static final List<String> NODES = IntStream.range(6, 14).mapToObj(number -> "far" + number).toList();
    private static final int RACKS = 4;

    public enum Workload {
        CLONE, PAIRS, GUESTS, FLOATING
    }

    public enum Difference {
        NONE, ATTRIBUTE, POWER_CABLE, NETWORK_CABLE, BMC_CABLE, BAN, ORDER, COLOCATION, ANTI_COLOCATION, MONITOR, FENCE_DELAY, CAPACITY,
        UNMANAGED, NO_STICKINESS, NAME_RULE
    }

    private final Designs designs = Designs.cluster().hosts(3);
    private final Workload workload;
    private final Random random;

    private RandomRacks(Workload workload, long seed) {
        this.workload = workload;
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    public static Facts of(Workload workload, Difference difference, long seed) {
        RandomRacks racks = new RandomRacks(workload, seed);
        racks.addHardware();
        racks.addServices();
        racks.add(difference);
        return racks.designs.facts();
    }

    private void addHardware() {
        designs.feed("feed").network("lan", Network.Purpose.CLUSTER).network("mgmt", Network.Purpose.MANAGEMENT).link(0, "lan");
        for (int rack = 0; rack <= RACKS; rack++) {
            designs.rack("rack" + rack).pdu("pdu" + rack, "feed").switches("sw" + rack, "lan").switches("swm" + rack, "mgmt");
        }
        IntStream.rangeClosed(1, 3).forEach(number -> cable("host" + number, RACKS, number));
        boolean hasOneHolder = random.nextBoolean();
        for (String node : NODES) {
            if (workload == Workload.GUESTS) {
                designs.guest(carrier(node), node);
            } else {
                designs.remote(node);
                cable(node + "-host", NODES.indexOf(node) / 2, NODES.indexOf(node) + 4);
            }
            if (hasOneHolder) {
                designs.location(carrier(node), "node1", "10");
            }
        }
        designs.fenceEach().resourceDefault("resource-stickiness", "100").property("concurrent-fencing", "" + random.nextBoolean());
    }

    private void cable(String host, int rack, int number) {
        designs.place(host, "rack" + rack).supplies(host, "pdu" + rack).port(host, "lan", "sw" + rack)
                .controller(host, "10.8.0." + number, "mgmt", "swm" + rack);
    }

    private void addServices() {
        designs.resource("queue").confine("queue", "node1").confine("queue", "node2");
        if (workload == Workload.CLONE) {
            designs.resource("worker").clone("workers", "worker").meta("workers", "clone-max", random.nextBoolean() ? "11" : "6");
            return;
        }
        for (String node : workload == Workload.PAIRS ? NODES.subList(0, RACKS) : NODES) {
            designs.resource("db-" + node).resource("web-" + node).group(service(node), "db-" + node, "web-" + node);
            if (workload == Workload.FLOATING) {
                designs.location(service(node), node, "50");
            } else {
                designs.confine(service(node), node);
            }
            if (workload == Workload.PAIRS) {
                designs.confine(service(node), NODES.get(NODES.indexOf(node) + RACKS));
            }
        }
    }

    private void add(Difference difference) {
        int number = random.nextInt(NODES.size());
        String node = NODES.get(number);
        String host = workload == Workload.GUESTS ? "host2" : node + "-host";
        int otherRack = (number / 2 + 1) % RACKS;
        switch (difference) {
            case NONE -> {
            }
            case ATTRIBUTE -> {
                designs.with(
                        new RemoteNodeEntry(Designs.id("entry"), node, List.of(NvSet.of(Nv.of("disk", "slow"))), List.of(), Foreign.NONE,
                                Optional.empty()));
                ban(service(node), "disk", "eq", "slow");
            }
            case POWER_CABLE -> designs.supplies(host, "pdu" + otherRack);
            case NETWORK_CABLE -> designs.change(Host.class, host, each -> each.withPorts(List.of())).port(host, "lan", "sw" + otherRack);
            case BMC_CABLE ->
                    designs.controller(host, "10.8.0." + (workload == Workload.GUESTS ? 2 : number + 4), "lan", "sw" + number / 2);
            case BAN -> ban(service(node), "#uname", "eq", node);
            case ORDER -> designs.order(random.nextBoolean() ? service(node) : carrier(node), "queue");
            case COLOCATION -> designs.resource("extra").confine("extra", node).colocation("extra", service(node), "INFINITY");
            case ANTI_COLOCATION -> designs.resource("extra").confine("extra", node).colocation(service(node), "extra", "-INFINITY");
            case MONITOR -> designs.operation(carrier(node), "monitor", "300s");
            case FENCE_DELAY -> designs.param(workload == Workload.GUESTS ? "fence-node2" : "fence-" + node, "pcmk_delay_base", "15s");
            case CAPACITY -> limitCapacity(node);
            case UNMANAGED -> designs.meta(service(node), "is-managed", "false");
            case NO_STICKINESS -> designs.resourceDefault("resource-stickiness", "0").resource("extra");
            case NAME_RULE -> ban(service(node), "#uname", "gt", node);
        }
    }

    private void limitCapacity(String larger) {
        designs.property("placement-strategy", random.nextBoolean() ? "balanced" : "utilization");
        for (String node : NODES) {
            designs.entry(node, "cpu", node.equals(larger) ? "2" : "1");
            designs.demand(workload == Workload.CLONE ? "worker" : service(node).replace("app", "db"), "cpu", "1");
        }
    }

    private void ban(String resource, String attribute, String operation, String value) {
        Optional<String> none = Optional.empty();
        CibRule rule = new CibRule(none, none, Optional.of("-INFINITY"), none, none, none,
                List.of(new CibRule.NodeExpression(none, attribute, operation, Optional.of(value), none, none)));
        designs.with(new LocationConstraint(Designs.id("ban"), "ban", new LocationConstraint.Named(resource), none,
                new LocationConstraint.ByRules(List.of(rule)), none, Foreign.NONE));
    }

    /// Returns the connection or VM of a node.
    private String carrier(String node) {
        return workload == Workload.GUESTS ? "vm-" + node : node;
    }

    private String service(String node) {
        return switch (workload) {
            case CLONE -> "workers";
            case PAIRS -> "app-" + NODES.get(NODES.indexOf(node) % RACKS);
            case GUESTS, FLOATING -> "app-" + node;
        };
    }
}
