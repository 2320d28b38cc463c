package org.quorate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.quorate.Designs;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Host;

/// Creates a small random design in which preferences, bans, colocations and capacities compete.
final class RandomPlacements {

    private final Random random;
    private final Designs designs = Designs.cluster();
    private final List<String> nodes = new ArrayList<>();
    private final List<String> resources = new ArrayList<>();
    private final boolean hasUtilization;

    private RandomPlacements(long seed) {
        random = Random.from(new SplittableRandom(seed));
        hasUtilization = oneIn(3);
    }

    static Design of(long seed) {
        RandomPlacements generator = new RandomPlacements(seed);
        generator.nodes();
        generator.resources();
        generator.constraints();
        return generator.designs.design();
    }

    /// Returns the same design with a monitoring resource, ordering constraints, racks and a constrained fence device.
    static Design extended(long seed) {
        RandomPlacements generator = new RandomPlacements(seed);
        generator.nodes();
        generator.resources();
        generator.constraints();
        generator.watcher();
        generator.orders();
        generator.racks();
        generator.fenceDevice();
        return generator.designs.design();
    }

    private void watcher() {
        designs.resource("watcher", "ocf:heartbeat:MailTo");
        String service = resources.get(random.nextInt(resources.size()));
        switch (random.nextInt(5)) {
            case 0 -> designs.colocation(service, "watcher", "INFINITY");
            case 1 -> designs.order("watcher", service);
            case 2 -> designs.resource("app").group("watched", "app", "watcher").location("watched", "node1", any("50", "-INFINITY"));
            default -> colocate("watcher", service);
        }
    }

    private void orders() {
        for (int index = 1; index < resources.size(); index++) {
            if (oneIn(2)) {
                designs.order(resources.get(index), resources.get(random.nextInt(index)));
            }
        }
    }

    /// With utilization, three small nodes keep the majority outside rack A, and the watchdog fences the hosts in it.
    private void racks() {
        designs.rack("A").place("host1", "A").place("host2", "A");
        for (int number = 1; hasUtilization && number <= 3; number++) {
            String node = "small" + number;
            designs.node(node).capacity(node, "cpu", any("0", "1")).fenceAt("fence-" + node, "fence_ipmilan", node);
        }
        if (hasUtilization) {
            designs.sbd().property("stonith-watchdog-timeout", "10s");
        }
    }

    private void fenceDevice() {
        switch (random.nextInt(4)) {
            case 0 -> designs.confine("fence-node1", "node1");
            case 1 -> designs.location("fence-node1", "node2", any("-INFINITY", "-50"));
            default -> {
            }
        }
    }

    private void nodes() {
        int count = random.nextInt(2, 5);
        designs.hosts(count).resourceDefault("resource-stickiness", any("0", "100", "100"))
                .property("placement-strategy", hasUtilization ? "balanced" : "default");
        for (int number = 1; number <= count; number++) {
            nodes.add("node" + number);
            int memory = number == 3 && oneIn(2) ? 2048 : 65536;
            designs.change(Host.class, "host" + number, host -> Components.with(host, "memory", Optional.of(memory)));
            if (hasUtilization && !oneIn(3)) {
                designs.capacity("node" + number, "cpu", any("2", "8"));
            }
        }
        if (oneIn(3)) {
            designs.remote("edge");
            nodes.add("edge");
        }
        designs.fenceEach();
        if (oneIn(3)) {
            designs.guest("vm", "guest");
            nodes.add("guest");
        }
    }

    private void resources() {
        for (String name : List.of("web", "db", "mail", "ip")) {
            switch (name.equals("ip") ? -1 : random.nextInt(6)) {
                case -1 -> designs.resource(name, "ocf:heartbeat:IPaddr2").param(name, "ip", "192.0.2.5");
                case 0 -> designs.resource(name + "-a").resource(name + "-b").group(name, name + "-a", name + "-b");
                case 1 -> designs.resource(name + "-i").clone(name, name + "-i");
                case 2 -> designs.resource(name + "-i", "ocf:pacemaker:Stateful").clone(name, name + "-i").meta(name, "promotable", "true");
                case 3 -> demanding(designs.opaque(name), name);
                default -> demanding(designs.resource(name), name);
            }
            resources.add(name);
        }
    }

    private void demanding(Designs extended, String name) {
        if (hasUtilization) {
            extended.demand(name, "cpu", any("1", "2"));
        }
    }

    private void constraints() {
        for (String resource : resources) {
            int density = random.nextInt(1, 7);
            String usual = any("500", "500", "50", "INFINITY");
            for (String node : nodes) {
                if (oneIn(density)) {
                    designs.location(resource, node, any(usual, usual, "-INFINITY"));
                }
            }
        }
        for (int index = 1; index < resources.size(); index++) {
            if (!oneIn(3)) {
                colocate(resources.get(index), resources.get(random.nextInt(index)));
            }
        }
    }

    private void colocate(String dependent, String primary) {
        designs.colocation(dependent, primary, any("INFINITY", "INFINITY", "INFINITY", "-INFINITY", "50", "-50"));
        if (designs.design().topology().named(Clone.class, primary).filter(Clone::isPromotable).isPresent()) {
            designs.change(ColocationConstraint.class, "col-" + dependent + "-" + primary,
                    each -> each.withWithRole(Optional.of("Promoted")));
        }
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private String any(String... values) {
        return values[random.nextInt(values.length)];
    }
}
