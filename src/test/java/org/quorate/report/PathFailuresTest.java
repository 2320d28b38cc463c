package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class PathFailuresTest {

    @Test
    void acceptanceTestsCutWhatTheFlowsDependOn() {
        assertThat(events("fence-over-cut-link")).contains("fibre");
        assertThat(events("gateway")).contains("unreachable:192.0.2.254@n1");
        assertThat(events("mounted-twice")).anyMatch(event -> event.endsWith("/port3"));
        assertThat(events("san-one-switch")).noneMatch(event -> event.contains("/port"));
    }

    @Test
    void aTestExpectsAnOutageThatTheStatusHides() {
        Design design =
                CabledDesigns.design("client-switch", "\ncluster:", "\nscenarios: [{scenario: cut, steps: [[sw-public]]}]\ncluster:");
        assertThat(AcceptanceTests.of(Review.of(design, "", Optional.empty(), new Checker(RuleCatalogue.standard()))).toString())
                .contains("run, but are unreachable");
    }

    private static List<String> events(String design) {
        Review review = Review.of(CabledDesigns.design(design), "", Optional.empty(), new Checker(RuleCatalogue.standard()));
        return AcceptanceTests.of(review).stream().flatMap(test -> test.stages().stream()).flatMap(stage -> stage.events().stream())
                .map(review.whatIf().words()::of).toList();
    }
}
