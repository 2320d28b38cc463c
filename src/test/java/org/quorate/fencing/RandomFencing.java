package org.quorate.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;

/// Creates small clusters with random fencing. Consecutive seeds use each [TargetNaming] in turn.
public final class RandomFencing {

    private enum Fault { NONE, OMITTED_TARGET, MISSPELT_TARGET, STALE_TARGET, OMITTED_LEVEL, SPLIT_PDUS, INVALID_INDEX }

    private enum Levels { NONE, BY_NAME, BY_PATTERN, BY_ATTRIBUTE }

    private final Random random;
    private final TargetNaming naming;
    private final Fault fault;
    private final Designs designs = Designs.cluster().named("random").resourceDefault("resource-stickiness", "1");
    private final NavigableMap<Integer, String> nodes = new TreeMap<>();
    private final List<List<String>> sharedMethods = new ArrayList<>();

    private RandomFencing(int seed, boolean faulty) {
        random = new Random(new SplittableRandom(seed).nextLong());
        naming = TargetNaming.ALL.get(seed % TargetNaming.ALL.size());
        fault = faulty ? Fault.values()[1 + random.nextInt(Fault.values().length - 1)] : Fault.NONE;
    }

    static Design sound(int seed) {
        return new RandomFencing(seed, false).create();
    }

    public static Design faulty(int seed) {
        return new RandomFencing(seed, true).create();
    }

    private Design create() {
        int members = 2 + random.nextInt(3);
        addNodes(members);
        boolean hasQuorumDevice = members % 2 == 0 && random.nextBoolean();
        if (hasQuorumDevice) {
            designs.qdevice("ffsplit", "votes", "1");
        } else if (members == 2) {
            designs.quorum("two_node", "1");
        }
        addFirstMethod();
        if (TargetNaming.OF_HOSTS.contains(naming) && random.nextInt(4) > 0) {
            addHardware();
        }
        if ((members == 3 || hasQuorumDevice) && random.nextInt(3) == 0) {
            addWatchdog(hasQuorumDevice ? 35 : 5);
        }
        addLevels();
        return designs.design();
    }

    private void addNodes(int members) {
        designs.nodes(members).links(2).resource("web", "ocf:heartbeat:nginx").operation("web", "monitor", "10s");
        IntStream.rangeClosed(1, members).forEach(number -> nodes.put(number, "node" + number));
        nodes.values().forEach(node -> designs.attribute(node, "room", "a"));
        if (random.nextInt(3) == 0) {
            nodes.put(9, "node9");
            designs.resource("node9", "ocf:pacemaker:remote").param("node9", "server", "10.0.0.9").operation("node9", "monitor", "30s");
        }
    }

    private void addFirstMethod() {
        Map<Integer, String> targets = new TreeMap<>(nodes);
        switch (fault) {
            case OMITTED_TARGET -> targets.remove(nodes.lastKey());
            case MISSPELT_TARGET -> targets.put(2, "ndoe2");
            case STALE_TARGET -> targets.put(7, "retired");
            default -> {
            }
        }
        if (naming.perNode()) {
            targets.forEach((number, node) -> naming.addDevice(designs, "first" + number, Map.of(number, node)));
        } else {
            naming.addDevice(designs, "first", targets);
            sharedMethods.add(List.of("first"));
        }
    }

    /// Two racks share two PDUs, which have fence devices in half of the designs.
    private void addHardware() {
        designs.network("management", Network.Purpose.MANAGEMENT).switches("sw", "management").rack("rack0").rack("rack1");
        boolean fenced = random.nextBoolean() || fault == Fault.SPLIT_PDUS;
        for (int number : List.of(1, 2)) {
            String address = "10.0.9.20" + number;
            designs.feed("feed" + number).pdu("pdu" + number, "feed" + number)
                    .change(Pdu.class, "pdu" + number, pdu -> Components.with(pdu, "address", Optional.of(address)));
            if (fenced) {
                new TargetNaming("fence_apc_snmp", false, List.of("ip=" + address, "pcmk_host_map={NODE:#;}"))
                        .addDevice(designs, "power" + number, nodes);
            }
        }
        if (fenced) {
            sharedMethods.addAll(
                    fault == Fault.SPLIT_PDUS ? List.of(List.of("power1"), List.of("power2")) : List.of(List.of("power1", "power2")));
        }
        nodes.forEach(this::addHost);
    }

    private void addHost(int number, String node) {
        String host = "host" + number;
        List<PowerSupply> supplies = Stream.of("pdu1", "pdu2")
                .map(pdu -> new PowerSupply(Optional.of(Designs.id(pdu)), Optional.of(Integer.toString(number)))).toList();
        designs.host(host).place(host, "rack" + number % 2).controller(host, "10.0.9." + number, "management", "sw")
                .change(Host.class, host, each -> each.withSupplies(supplies));
        if (number == 9) {
            designs.machine(node, host);
        } else {
            designs.on(node, host);
        }
    }

    private void addWatchdog(int timeout) {
        designs.sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", Integer.toString(timeout)).property("stonith-watchdog-timeout", 2 * timeout + "s")
                .property("stonith-timeout", "150s");
        if (random.nextBoolean()) {
            designs.fence("watchdog", "fence_watchdog", nodes.values().toArray(String[]::new)).operation("watchdog", "monitor", "60s");
        }
        sharedMethods.add(List.of("watchdog"));
    }

    private void addLevels() {
        boolean needsLevels = fault == Fault.NONE && sharedMethods.stream().anyMatch(devices -> devices.size() > 1);
        switch (needsLevels ? Levels.BY_NAME : Levels.values()[random.nextInt(naming.perNode() ? 2 : 4)]) {
            case NONE -> {
            }
            case BY_NAME -> nodes.forEach((number, node) -> addLevels(number, new FencingLevel.NodeTarget(node)));
            case BY_PATTERN -> addLevels(1, new FencingLevel.PatternTarget("node.*"));
            case BY_ATTRIBUTE -> addLevels(1, new FencingLevel.AttributeTarget("room", "a"));
        }
    }

    private void addLevels(int number, FencingLevel.Target target) {
        List<List<String>> methods = new ArrayList<>(sharedMethods);
        if (naming.perNode()) {
            methods.addFirst(List.of("first" + number));
        }
        if (number == 1 && (fault == Fault.OMITTED_LEVEL || fault == Fault.INVALID_INDEX)) {
            methods.remove(random.nextInt(methods.size()));
        }
        int index = number == 1 && fault == Fault.INVALID_INDEX ? 8 : 0;
        for (List<String> devices : methods) {
            index += 1 + random.nextInt(2);
            String name = "level" + number + "-" + index;
            designs.with(LevelFactory.create(Designs.id(name), name, target, index, devices));
        }
    }
}
