package org.quorate.simulate.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.headroom.Headroom.Row;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.template.Templates;

/// Confirms headroom with crm_simulate: with that many more guests every guest starts, and with one more some guest does not.
class HeadroomAgainstSchedulerTest {

    @BeforeEach
    void requireTool() {
        RealTool.require("crm_simulate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "stretched-two-site", "two-node-qdevice"})
    void samples(String name) {
        confirm(Templates.named(name).orElseThrow().create(Map.of()), new GuestSize(24 * 1024, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void randomDesigns(int seed) {
        Random random = new Random(seed * 7919L);
        int nodes = random.nextInt(3, 6);
        boolean uniform = seed % 3 == 0;
        Designs designs = Designs.cluster().hosts(nodes).fenceEach().rack("r0").rack("r1").rack("r2")
                .property("placement-strategy", List.of("balanced", "utilization", "minimal", "default").get(random.nextInt(4)))
                .resourceDefault("resource-stickiness", random.nextBoolean() ? "0" : "100");
        for (int i = 1; i <= nodes; i++) {
            designs.place("host" + i, "r" + i % 3).capacity("node" + i, "memory", Integer.toString(random.nextInt(24, 50)))
                    .capacity("node" + i, "cpu", Integer.toString(random.nextInt(6, 14)));
        }
        for (int i = random.nextInt(2, 7); i > 0; i--) {
            String vm = "vm" + i;
            (random.nextInt(4) == 0 ? designs.opaque(vm) : designs.guest(vm, "guest" + i))
                    .demand(vm, "memory", Integer.toString(uniform ? 8 : random.nextInt(2, 20))).demand(vm, "cpu", "2");
            if (!uniform && random.nextBoolean()) {
                designs.location(vm, "node" + random.nextInt(1, nodes + 1), random.nextBoolean() ? "-INFINITY" : "50");
            }
        }
        if (!uniform && random.nextBoolean()) {
            designs.colocation("vm1", "vm2", "-INFINITY");
        }
        confirm(designs.design(), new GuestSize(8, 2));
    }

    static IntStream moreSeeds() {
        return IntStream.range(4, 4 + ProofSize.CURRENT.of(37));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void moreRandomDesigns(int seed) {
        randomDesigns(seed);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "scale-out-16-64-64"})
    void samplesWithTheirOwnGuestSize(String name) {
        Design design = Templates.named(name).orElseThrow().create(Map.of());
        confirm(design, GuestSize.of(Facts.of(design.topology())));
    }

    private static void confirm(Design design, GuestSize size) {
        Facts facts = Facts.of(design.topology());
        HeadroomSearch search = new HeadroomSearch(facts, new Requirements(facts, design), size, () -> false);
        Headroom headroom = search.all();
        assertThat(headroom.rows().getFirst().room()).isPositive();
        for (Row row : headroom.rows()) {
            assertThat(row.accuracy()).isEqualTo(Headroom.Accuracy.EXACT);
            int room = (int) row.room();
            List<Loss.Case> cases = room == 0 ? List.of() : row.loss().cases().size() > 5 || room > 100 ? List.of(row.worst())
                    : row.loss().cases();
            for (Loss.Case failure : cases) {
                List<String> stopped = stopped(search, room, failure);
                if (!stopped.isEmpty()) {
                    assertThat(stopped).as("%d more after %s", room, failure.failed()).isEqualTo(stopped(search, 0, failure));
                }
            }
            assertThat(stopped(search, room + 1, row.worst())).as("%d more after %s", room + 1, row.worst().failed())
                    .hasSizeGreaterThan(room == 0 ? 0 : row.stopped().size());
        }
    }

    private static List<String> stopped(HeadroomSearch search, int count, Loss.Case failure) {
        Facts facts = Facts.of(search.extra().with(count));
        Outcome outcome =
                WhatIf.of(facts, Engine.crmSimulate(CrmSimulate.find(600).orElseThrow())).play(failure.steps()).getLast();
        return Capacity.of(facts).vms().map(Primitive::name).filter(vm -> !outcome.after().placement().containsKey(vm)).toList();
    }
}
