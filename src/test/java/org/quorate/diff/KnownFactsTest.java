package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.work.CountedWork;

class KnownFactsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static Design preferringNode2(String score) {
        return Designs.cluster().nodes(3).links(1).fenceEach().resourceDefault("resource-stickiness", "100").resource("web")
                .location("web", "node2", score).design();
    }

    private static Comparison compared(String score, KnownFacts known) {
        return Comparison.of(preferringNode2("10"), preferringNode2(score), Optional.empty(), CHECKER, known);
    }

    @Test
    void theDifferencesNeedNoSimulation() {
        CountedWork work = CountedWork.of(() -> assertThat(compared("20", KnownFacts.NONE).changes()).hasSize(1));

        assertThat(List.of(work.predictions(), work.schedulerRuns(), work.fencingPlans())).containsOnly(0L);
    }

    @Test
    void theNextComparisonUsesTheUnchangedSideAndHasTheSameResults() {
        Comparison first = compared("20", KnownFacts.NONE);
        assertThat(first.consequences()).isEmpty();

        Comparison next = compared("-INFINITY", first.facts());
        Comparison fresh = compared("-INFINITY", KnownFacts.NONE);

        assertThat(next.facts().all().getFirst()).isSameAs(first.facts().all().getFirst());
        assertThat(next.facts().all().getLast()).isNotSameAs(first.facts().all().getLast());
        assertThat(next.consequences()).isEqualTo(fresh.consequences());
        assertThat(next.moves()).isNotEmpty().isEqualTo(fresh.moves());
        assertThat(next.summary()).isEqualTo(fresh.summary());
    }

    @Test
    void takingBackTheOnlyDifferenceSimulatesNothingAgain() {
        Comparison comparison = compared("20", KnownFacts.NONE);
        assertThat(comparison.consequences()).isEmpty();

        CountedWork work = CountedWork.of(() -> assertThat(comparison.reasons(() -> false).harmless()).hasSize(1));

        assertThat(work.predictions()).isZero();
    }

    @Test
    void onlyAnEqualTopologyIsKnown() {
        Facts facts = Facts.of(preferringNode2("10").topology());
        KnownFacts known = new KnownFacts(List.of(facts));

        assertThat(known.of(preferringNode2("10").topology(), Optional.empty())).isSameAs(facts);
        assertThat(known.of(preferringNode2("11").topology(), Optional.empty())).isNotSameAs(facts);
    }
}
