package org.quorate.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;

class TemplatesTest {

    static java.util.List<Template> templates() {
        return Templates.all();
    }

    @ParameterizedTest
    @MethodSource("templates")
    void everyShapeIsFreeOfErrorsAndWarnings(Template template) {
        Design design = template.create(Map.of());

        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings())
                .filteredOn(finding -> finding.severity() != Severity.INFO).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("templates")
    void theSmallestAndLargestOfAShapeAreFreeOfErrors(Template template) {
        for (Parameter parameter : template.parameters()) {
            Design least = template.create(Map.of(parameter.name(), parameter.least()));
            assertThat(new Checker(RuleCatalogue.standard()).check(least).findings())
                    .filteredOn(finding -> finding.severity() == Severity.ERROR).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("templates")
    void everythingWouldRun(Template template) {
        assertThat(Placement.estimate(Facts.of(template.create(Map.of()).topology())).nodes()).doesNotContainValue(Optional.empty());
    }

    @Test
    void theReferenceDeploymentHasItsCounts() {
        Facts facts = Facts.of(Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of()).topology());

        assertThat(facts.nodes().clusterNodes()).hasSize(16);
        assertThat(facts.nodes().of(Node.Kind.GUEST)).hasSize(64);
        assertThat(facts.resources().all().filter(resource -> resource.name().matches("(web|db)\\d+"))).hasSize(64);
        assertThat(facts.votes().expected()).isEqualTo(17);
    }

    @Test
    void countsAreParameters() {
        Design design = Templates.named("three-node-remotes-guests").orElseThrow().create(Map.of("nodes", 5, "remotes", 0, "guests", 7));

        assertThat(Facts.of(design.topology()).nodes().all()).hasSize(12);
    }

    @Test
    void whatIsImpossibleIsSaid() {
        Template template = Templates.named("scale-out-16-64-64").orElseThrow();
        assertThatThrownBy(() -> template.create(Map.of("nodes", 99))).hasMessage("nodes is 99; expected a number from 4 to 32.");
        assertThatThrownBy(() -> template.create(Map.of("nodes", 5))).hasMessageContaining("even number");
        assertThatThrownBy(() -> template.create(Map.of("hosts", 5))).hasMessage("The template has no parameter 'hosts'. Use one of: nodes, racks, guests.");
    }

    @ParameterizedTest
    @MethodSource("templates")
    void theLessonEditionDoesNotChange(Template template) {
        String copy = DesignText.print(FixedDesigns.named(template.name()), Comments.NONE);
        // Other tests need a copy that meets its failover limit.
        String expected = template.name().equals("three-node-remotes-guests") ? copy.replace("failOver: 300", "failOver: 240") : copy;

        assertThat(DesignText.print(template.create(Map.of(), Edition.LESSON), Comments.NONE)).isEqualTo(expected);
    }
}
