package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.quorate.Designs;
import org.quorate.model.Network;
import org.quorate.model.Topology;

/// Creates cabled clusters whose remote nodes and services differ in size. Capacity is ample in some and scarce in others.
final class RandomFleet {

    private static final int RACKS = 3;

    private final Designs designs = Designs.cluster().hosts(3);
    private final Random random;
    private final List<String> nodes;
    private final List<String> services;

    private RandomFleet(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        nodes = IntStream.range(8, 12 + random.nextInt(3)).mapToObj(number -> "r" + number).toList();
        services = IntStream.range(0, 3 + random.nextInt(3)).mapToObj(number -> "app" + number).toList();
    }

    static Topology of(long seed) {
        RandomFleet fleet = new RandomFleet(seed);
        fleet.addNodes();
        fleet.addServices();
        fleet.addDifference();
        return fleet.designs.design().topology();
    }

    private void addNodes() {
        designs.feed("feed").network("lan", Network.Purpose.CLUSTER).network("mgmt", Network.Purpose.MANAGEMENT).link(0, "lan")
                .switches("swm", "mgmt");
        for (int rack = 0; rack < RACKS; rack++) {
            designs.rack("rack" + rack).pdu("pdu" + rack, "feed").switches("sw" + rack, "lan");
            cable("host" + (rack + 1), rack, rack + 1);
        }
        int smallest = pick(2, 4, 4, 8, 8);
        for (String node : nodes) {
            designs.remote(node).entry(node, "cpu", String.valueOf(smallest + random.nextInt(5)));
            cable(node + "-host", random.nextInt(RACKS), nodes.indexOf(node) + 4);
        }
        designs.fenceEach().resourceDefault("resource-stickiness", pick("200", "200", "200", "50", "0"))
                .property("placement-strategy", pick("balanced", "balanced", "utilization", "minimal"));
    }

    private void cable(String host, int rack, int number) {
        designs.place(host, "rack" + rack).supplies(host, "pdu" + rack).port(host, "lan", "sw" + rack).controller(host, "10.8.0." + number,
                "mgmt", "swm");
    }

    private void addServices() {
        boolean haveHomes = random.nextBoolean();
        for (String service : services) {
            designs.resource(service, "systemd:" + service).demand(service, "cpu", String.valueOf(1 + random.nextInt(4)));
            if (haveHomes) {
                designs.location(service, nodes.get(services.indexOf(service) % nodes.size()), "100");
            }
        }
    }

    private void addDifference() {
        String service = services.get(random.nextInt(2));
        String other = services.getLast();
        switch (random.nextInt(10)) {
            case 0 -> designs.colocation(service, other, "-INFINITY");
            case 1 -> designs.colocation(service, other, "INFINITY");
            case 2 -> designs.order(service, other);
            case 3 -> designs.meta(service, "priority", "10");
            case 4 -> designs.confine(service, nodes.getFirst()).confine(service, nodes.getLast());
            case 5 -> designs.operation(service, "monitor", "10s", "on-fail", "fence");
            case 6 -> designs.operation(service, "stop", "0s", "start-delay", "200s", "timeout", "300s");
            case 7 -> designs.meta(service, "migration-threshold", "1");
            case 8 -> designs.meta(nodes.getLast(), "target-role", "Stopped");
            default -> {
            }
        }
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
