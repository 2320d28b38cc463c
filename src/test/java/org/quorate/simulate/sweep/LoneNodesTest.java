package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.model.Machine;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.state.Situation;

class LoneNodesTest {

    private static Designs nodes() {
        Designs designs = Designs.cluster().hosts(3).fenceEach();
        for (int i = 1; i <= 5; i++) {
            designs.guest("vm" + i, "guest" + i).resource("service" + i).confine("service" + i, "guest" + i);
        }
        for (int i = 1; i <= 3; i++) {
            designs.remote("far" + i).fence("fence-far" + i, "fence_xvm", "far" + i).resource("job" + i).confine("job" + i, "far" + i);
        }
        return designs;
    }

    static Stream<Designs> clusters() {
        return Stream.of(nodes(), nodes().order("service1", "service2"), nodes().order("vm1", "service2"), nodes().resource("anywhere"),
                nodes().resource("second").confine("second", "guest3"), nodes().colocation("vm1", "vm2", "INFINITY"),
                nodes().meta("service4", "target-role", "Stopped"), nodes().order("job1", "service1"),
                nodes().resource("either").confine("either", "guest1").confine("either", "far1"),
                nodes().resource("either").confine("either", "guest1").confine("either", "guest2").meta("vm2", "target-role", "Stopped"),
                nodes().confine("vm1", "node1").confine("far1", "node2"), nodes().resource("copy").clone("copies", "copy"),
                nodes().meta("job2", "is-managed", "false").resource("anywhere").resourceDefault("resource-stickiness", "100"));
    }

    private static Situation after(WhatIf whatIf, Facts facts, List<Part> parts) {
        BitSet failed = new BitSet();
        parts.forEach(part -> failed.set(facts.faultTree().number(part).orElseThrow()));
        return whatIf.plan(whatIf.running(), whatIf.facts().faultTree().outage(failed)).situation();
    }

    private static List<Part> machines(Facts facts) {
        return facts.topology().all(Machine.class).map(machine -> Part.of(machine.id())).toList();
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void eachFailureAndPairCostsWhatTheSchedulerSays(Designs designs) {
        Facts facts = designs.facts();
        WhatIf whatIf = WhatIf.of(facts);
        Effects effects = new Effects(facts, whatIf, false);
        LoneNodes lone = new LoneNodes(facts, effects.services(), effects::planned);

        assertThat(machines(facts)).hasSize(11);
        for (Part one : machines(facts)) {
            for (Part other : machines(facts)) {
                Situation situation = after(whatIf, facts, List.of(one, other));
                lone.lost(situation).ifPresent(lost -> assertThat(lost).as("%s and %s", one, other).isEqualTo(effects.planned(situation)));
            }
        }
    }

    @Test
    void twoPlansAnswerForAllLoneNodes() {
        Facts facts = nodes().order("service1", "service2").resource("anywhere").facts();
        WhatIf whatIf = WhatIf.of(facts);
        Set<Situation> planned = new HashSet<>();
        LoneNodes lone = new LoneNodes(facts, facts.resources().topLevel().map(Resource::name).toList(), situation -> {
            planned.add(situation);
            return new BitSet();
        });

        assertThat(machines(facts).stream().map(machine -> after(whatIf, facts, List.of(machine)))
                .filter(situation -> lone.lost(situation).isPresent()).flatMap(situation -> situation.banned().stream()))
                .containsExactlyInAnyOrder("vm3", "vm4", "vm5", "far1", "far2", "far3");
        assertThat(planned).hasSize(2);
    }
}
