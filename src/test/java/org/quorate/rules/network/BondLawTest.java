package org.quorate.rules.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Components;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// NET-05 reports a single Corosync link exactly if one failed cable or switch divides the cluster in a prediction.
class BondLawTest {

    private static final int SEEDS = 200;

    @Test
    void theRuleAgreesWithPredictions() {
        List<Integer> violations = new ArrayList<>();
        int reported = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Facts facts = cabled(Random.from(new SplittableRandom(seed))).facts();
            boolean isReported = new Net05TwoLinks().check(facts).findAny().isPresent();
            if (isReported != isDividedByOneFailure(facts)) {
                violations.add(seed);
            }
            reported += isReported ? 1 : 0;
        }
        assertThat(violations).as("%d seeds", violations.size()).isEmpty();
        assertThat(reported).isBetween(SEEDS / 10, SEEDS * 9 / 10);
    }

    private static Designs cabled(Random random) {
        Designs designs = Designs.cluster().hosts(3).links(1).network("ring", Network.Purpose.CLUSTER).link(0, "ring")
                .switches("sw1", "ring").switches("sw2", "ring");
        boolean isDeclared = random.nextBoolean();
        designs.change(Network.class, "ring", network -> Components.with(network, "bonded", isDeclared));
        for (int number = 1; number <= 3; number++) {
            String address = "10.0.0." + number;
            List<Port> ports = new ArrayList<>(List.of(port("sw1", Optional.of(address))));
            switch (random.nextInt(12)) {
                case 0 -> {
                }
                case 1 -> ports.add(port("sw1", Optional.empty()));
                case 2 -> ports.add(port("sw2", Optional.of("10.0.0.10" + number)));
                case 3 -> ports.add(port("sw2", Optional.of(address)));
                default -> ports.add(port("sw2", Optional.empty()));
            }
            designs.addresses("node" + number, address).change(Host.class, "host" + number, host -> host.withPorts(ports));
        }
        return designs;
    }

    @Test
    void aPortWithAnotherAddressIsNotInTheBond() {
        Designs designs = Designs.cluster().hosts(3).links(1).network("ring", Network.Purpose.CLUSTER).link(0, "ring")
                .switches("sw1", "ring").switches("sw2", "ring");
        for (int number = 1; number <= 3; number++) {
            List<Port> ports = List.of(port("sw1", Optional.of("10.0.0." + number)), port("sw2", Optional.of("10.0.0.10" + number)));
            designs.addresses("node" + number, "10.0.0." + number).change(Host.class, "host" + number, host -> host.withPorts(ports));
        }

        assertThat(isDividedByOneFailure(designs.facts())).isTrue();
    }

    private static Port port(String through, Optional<String> address) {
        return new Port(Designs.id("ring"), Optional.of(Designs.id(through)), address);
    }

    private static boolean isDividedByOneFailure(Facts facts) {
        List<Part> parts = new ArrayList<>(List.of(Part.of(Designs.id("sw1")), Part.of(Designs.id("sw2"))));
        for (Host host : facts.topology().all(Host.class).toList()) {
            IntStream.rangeClosed(1, host.ports().size()).forEach(number -> parts.add(Part.port(host.id(), number)));
        }
        WhatIf whatIf = WhatIf.of(facts);
        return parts.stream().anyMatch(part -> whatIf.next(whatIf.running(), List.of(new Event.Fail(part))).partitions().size() > 1);
    }
}
