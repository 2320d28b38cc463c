package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Checks that predictions name what is not known, instead of taking it as harmless.
class UnknownFactsTest {

    private static List<Gap> gaps(Designs designs, String failure) throws UnclearEventException {
        WhatIf whatIf = WhatIf.of(designs.facts());
        return whatIf.gaps(whatIf.play(whatIf.words().instants(List.of(List.of("fail:" + failure))))).stream()
                .filter(gap -> !whatIf.gaps(List.of()).contains(gap)).toList();
    }

    private static Designs mounting(String device) {
        return Designs.cluster().nodes(3).fenceEach().resource("fs", "ocf:heartbeat:Filesystem").param("fs", "device", device)
                .with(new SharedStorage(Designs.id("san"), "san", Optional.empty(), Optional.empty(),
                        List.of(new SharedStorage.Lun("lun", Optional.of("/dev/a"), Optional.empty(), List.of(), List.of(),
                                Optional.empty())), List.of(), List.of()));
    }

    @Test
    void aDeviceWithUnknownTargetsCoversNoNodeForCertain() throws UnclearEventException {
        Designs open = Designs.cluster().nodes(3).fence("power", "external/unknown");
        assertThat(FencingMatrix.of(open.facts()).byDevice()).allSatisfy(row -> assertThat(row.unconfirmed()).containsExactly("power"));
        assertThat(gaps(open, "node2")).singleElement().satisfies(gap -> assertThat(gap.option()).contains("power", "node2"));
        assertThat(SweepAssumptions.of(open.facts()).fencing()).hasSize(1);

        Designs listed = Designs.cluster().nodes(3).fence("power", "external/unknown", "node1", "node2", "node3");
        assertThat(FencingMatrix.of(listed.facts()).unconfirmed(_ -> true)).isEmpty();
        assertThat(gaps(listed, "node2")).isEmpty();
        assertThat(SweepAssumptions.of(listed.facts()).fencing()).isEmpty();
    }

    @Test
    void aFileSystemOnNoKnownStorageMayBeOnTheFailedOne() throws UnclearEventException {
        assertThat(gaps(mounting("/dev/b"), "san")).singleElement().satisfies(gap -> assertThat(gap.option()).contains("fs", "san"));
        assertThat(SweepAssumptions.of(mounting("/dev/b").facts()).storage()).hasSize(1);
        assertThat(gaps(mounting("/dev/a"), "san")).isEmpty();
        assertThat(SweepAssumptions.of(mounting("/dev/a").facts()).storage()).isEmpty();
    }

    @Test
    void theImpactOfAStorageThatNothingUsesIsUnknown() throws UnclearEventException {
        assertThat(gaps(mounting("/dev/drbd0"), "san")).singleElement().satisfies(gap -> assertThat(gap.option()).contains("san"));
        assertThat(SweepAssumptions.of(mounting("/dev/drbd0").facts()).storage()).hasSize(1);
        assertThat(SweepAssumptions.unknownImpact(mounting("/dev/drbd0").facts())).isPresent();
        assertThat(SweepAssumptions.unknownImpact(mounting("/dev/a").facts())).isEmpty();
    }

    @Test
    void spareCapacityIsNotKnownWhileAVirtualMachineHasNoSize() {
        Designs designs = Designs.cluster().nodes(1).capacity("node1", "memory", "8").guest("a", "guest-a").demand("a", "memory", "3");
        assertThat(spare(designs.facts())).isEqualTo(Map.of("memory", 5));
        assertThat(spare(designs.guest("b", "guest-b").facts())).isEmpty();
    }

    private static Map<String, Integer> spare(Facts facts) {
        SpareCapacity capacity = new SpareCapacity(facts, facts.resources().topLevel().toList());
        return capacity.of(facts.nodes().clusterNodes(), List.of(), capacity.demand(() -> FreshStart.of(facts).startup().assignment()));
    }
}
