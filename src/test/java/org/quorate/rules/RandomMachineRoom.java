package org.quorate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Network;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Switch;

/// Creates a small random design with cabled hardware, fencing, location rules, groups, clones and utilization.
public final class RandomMachineRoom {

    private final Random random;
    private final Designs designs = Designs.cluster().survive(1).siteFailOver();
    private final List<String> targets = new ArrayList<>();
    private final int nodes;

    private RandomMachineRoom(long seed) {
        random = Random.from(new SplittableRandom(seed));
        nodes = random.nextInt(2, 7);
    }

    public static Design of(long seed) {
        RandomMachineRoom room = new RandomMachineRoom(seed);
        room.hardware();
        room.fencing();
        room.services();
        return room.designs.design();
    }

    private void hardware() {
        designs.site("north").site("south").site("far").rack("a", "north").rack("b", any("north", "south")).rack("c", "south")
                .feed("feed1").feed("feed2").hosts(nodes).network("ring", Network.Purpose.CLUSTER)
                .network("mgmt", Network.Purpose.MANAGEMENT).link(0, "ring")
                .switches("sw1", "ring").switches("sw2", "ring", "mgmt").switches("sw3", "mgmt");
        for (String name : List.of("sw1", "sw2", "sw3")) {
            designs.change(Switch.class, name, each -> each.withPlace(Optional.of(Designs.id(any("a", "b", "far", "far")))));
        }
        IntStream.rangeClosed(1, nodes).forEach(number -> cable("host" + number, "node" + number));
        if (oneIn(4)) {
            designs.host("outpost").remote("remote").machine("remote", "outpost").entry("remote", "cpu", "4")
                    .operation("remote", "monitor", "30s");
            cable("outpost", "remote");
        }
        if (nodes % 2 == 0 && oneIn(nodes == 2 ? 4 : 2)) {
            designs.qdevice("ffsplit");
            QuorumDevice device = designs.design().topology().quorumDevice().orElseThrow();
            designs.change(QuorumDevice.class, device.name(),
                    each -> Components.with(each, "place", Optional.of(Designs.id(any("north", "far")))));
        }
    }

    private void cable(String host, String node) {
        targets.add(node);
        designs.place(host, any("a", "b", "c")).port(host, "ring", any("sw1", "sw2"))
                .supplies(host, any("feed1", "feed2"), any("feed1", "feed2"))
                .controller(host, "10.8.0." + targets.size(), "mgmt", any("sw2", "sw3"));
        if (oneIn(2)) {
            designs.port(host, "mgmt", any("sw2", "sw3"));
        }
    }

    private void fencing() {
        designs.fenceEach().property("dc-version", any("2.1.5", "2.1.8"));
        String fallback = any("", "spare", "spare", "watchdog");
        if (fallback.equals("spare")) {
            designs.fence("spare", "fence_cisco_ucs", targets.toArray(String[]::new)).param("spare", "username", "admin")
                    .param("spare", "password", "x").param("spare", oneIn(6) ? "ipport" : "ip", "22");
            restrict("spare");
        } else if (fallback.equals("watchdog")) {
            designs.sbd().property("stonith-watchdog-timeout", any("10s", "70s"));
        }
        for (String node : targets) {
            if (!fallback.isEmpty()) {
                designs.level(node, 1, "fence-" + node).level(node, 2, fallback);
            }
            if (oneIn(4)) {
                restrict("fence-" + node);
            } else if (oneIn(40)) {
                location("ban-" + node, new LocationConstraint.Named("fence-" + node), "-INFINITY",
                        List.of(NodeExpression.of("#id", "gt", "0")));
            }
            if (oneIn(6)) {
                designs.param("fence-" + node, any("pcmk_delay_base", "pcmk_delay_base", "pcmk_delay_max"), "5s");
            }
        }
    }

    private void services() {
        designs.property("placement-strategy", any("utilization", "balanced", "minimal"))
                .resourceDefault("resource-stickiness", any("0", "100")).property("symmetric-cluster", "" + !oneIn(6));
        IntStream.rangeClosed(1, nodes).forEach(number -> designs.capacity("node" + number, "cpu", any("3", "4", "8"))
                .attribute("node" + number, "zone", any("1", "2")));
        for (String name : List.of("web", "db", "mail")) {
            switch (random.nextInt(4)) {
                case 0 -> designs.group(name, primitive(name + "-disk"), primitive(name + "-server"));
                case 1 -> designs.clone(name, primitive(name + "-instance"));
                default -> primitive(name);
            }
            restrict(name);
        }
        location("admit", new LocationConstraint.Pattern(any(".*", "!mail")), "0", List.of(NodeExpression.of("#kind", "eq", "cluster")));
    }

    private String primitive(String name) {
        designs.resource(name).param(name, "fake", name).demand(name, "cpu", any("1", "2", "3"));
        return name;
    }

    private void restrict(String resource) {
        String number = Integer.toString(random.nextInt(nodes) + 1);
        String operation = any("eq", "ne", "ne", "gt");
        designs.meta(resource, "home", any("1", "2"));
        List<CibRule.Expression> tests = new ArrayList<>();
        tests.add(switch (random.nextInt(3)) {
            case 0 -> NodeExpression.of("#id", operation, number);
            case 1 -> NodeExpression.of("#uname", operation, "node" + number);
            default -> new NodeExpression(Optional.empty(), "zone", operation, Optional.of("home"), Optional.empty(), Optional.of("meta"));
        });
        if (oneIn(2)) {
            tests.add(new CibRule.DateExpression(Optional.empty(), "lt", Optional.empty(), Optional.of(any("2001-01-01", "2999-01-01")),
                    Optional.empty(), Optional.empty()));
        }
        location("restrict-" + resource, new LocationConstraint.Named(resource), any("-INFINITY", "-INFINITY", "-50", "50"), tests);
    }

    private void location(String name, LocationConstraint.Subject subject, String score, List<CibRule.Expression> tests) {
        CibRule rule = new CibRule(Optional.empty(), Optional.of(score), Optional.empty(), Optional.empty(), Optional.empty(), tests);
        designs.with(new LocationConstraint(Designs.id(name), name, subject, Optional.empty(),
                new LocationConstraint.ByRules(List.of(rule)), Optional.empty(), Foreign.NONE));
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private String any(String... values) {
        return values[random.nextInt(values.length)];
    }
}
