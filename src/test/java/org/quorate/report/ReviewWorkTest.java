package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.work.CountedWork;

/// A review uses known results, unless they would change its text.
class ReviewWorkTest {

    private final Checker checker = new Checker(RuleCatalogue.standard());

    @Test
    void theFixesAreTriedOnce() {
        Design design = Designs.cluster().nodes(3).fenceEach().resource("web").property("no-quorum-policy", "ignore").design();
        NextSteps steps = new NextSteps(Review.of(design, "", Optional.empty(), checker), 0);

        CountedWork work = CountedWork.of(() -> assertThat(steps.sections().toString()).contains("quorate fix applies"));

        assertThat(work.schedulerRuns()).isZero();
    }

    @Test
    void outcomesWithAFormerNameAreNotUsed() {
        Design design = Designs.cluster().rack("old").hosts(3).place("host1", "old").fenceEach().resource("web").design();
        Facts earlier = Facts.of(design.topology());
        Predictions.keepFor(earlier, List.of());
        Design renamed = Edit.rename(design.topology().named(Rack.class, "old").orElseThrow().id(), "new").apply(design);
        Facts later = Facts.of(renamed.topology());
        Predictions.keepFor(later, List.of(earlier));
        assertThat(Predictions.of(WhatIf.of(later)).hasFormerNames()).isTrue();

        assertThat(Review.of(design, "", Optional.empty(), checker, earlier).facts()).isSameAs(earlier);
        assertThat(Predictions.of(Review.of(renamed, "", Optional.empty(), checker, later).fresh()).hasFormerNames()).isFalse();
    }
}
