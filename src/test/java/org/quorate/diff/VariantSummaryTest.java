package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.designfile.DesignFile;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalVerdict;

class VariantSummaryTest {

    private static Design school(String variant) throws Exception {
        return DesignFile.read(Path.of("src/test/resources/cases/meeting", variant + ".yaml")).design();
    }

    private static VariantSummary summary(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard())).summary().orElseThrow();
    }

    private static List<String> values(List<SummaryRow> rows) {
        return rows.stream().map(row -> row.topic() + ": " + row.before().value() + " | " + row.now().value()).toList();
    }

    @Test
    void aSecondSwitchShowsInGoalsFailuresAndEquipment() throws Exception {
        VariantSummary summary = summary(school("cheap"), school("full"));

        assertThat(values(summary.goals())).containsExactly("timetable: Not met | Met", "timetable: Met | Met");
        assertThat(summary.goals()).extracting(SummaryRow::detail).containsExactly("network", "any host, power");
        assertThat(values(summary.failures())).contains("Any host: Survives | Survives", "Network: All services down | Survives",
                "Storage: All services down | All services down");
        assertThat(summary.failures()).filteredOn(SummaryRow::isDecisive).extracting(row -> row.before().detail())
                .containsExactly("if sw-1 fails; no quorum");
        assertThat(values(summary.equipment())).containsExactly("Remote nodes: 0 | 2", "Racks: 1 | 2", "Hosts: 3 | 5", "Switches: 1 | 2",
                "Ports: 14 | 22",
                "Power connections: 10 | 12", "BMCs: 3 | 5", "Watchdogs: 3 | 5");
        assertThat(summary.equipment()).extracting(row -> row.now().detail()).contains("with remote1, remote2");
    }

    @Test
    void aDeletedGoalIsNotMet() throws Exception {
        Design cheap = school("cheap");

        assertThat(values(summary(cheap, cheap.withGoals(List.of())).goals())).containsExactlyInAnyOrder("timetable: Not met | No goal",
                "timetable: Met | No goal");
    }

    @Test
    void aDeletedServiceIsNotInTheDesign() throws Exception {
        Design cheap = school("cheap");
        Design without = Edit.remove("Delete", List.of(cheap.topology().named(Primitive.class, "timetable").orElseThrow().id())).apply(
                cheap);

        assertThat(values(summary(cheap, without).goals())).contains("timetable: Met | Not in the design");
    }

    @Test
    void aDesignWithoutFencingSurvivesNoHostFailure() {
        Design fenced = Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design();
        Design unfenced = Designs.cluster().nodes(3).links(1).resource("web").design();

        assertThat(summary(fenced, unfenced).failures()).filteredOn(row -> row.topic().equals(FailureKind.HOST.label())).singleElement()
                .satisfies(row -> assertThat(row.now().verdict()).contains(GoalVerdict.NOT_MET));
    }

    @Test
    void servicesThatDifferentFailuresStopAreAllCounted() {
        Design sample = FixedDesigns.named("three-node-remotes-guests");

        assertThat(values(summary(sample, sample.withScenarios(List.of())).failures()))
                .contains("Any host: 2 of 6 services at risk | 2 of 6 services at risk",
                        "Storage: 4 of 6 services down | 4 of 6 services down");
    }

    @Test
    void scenariosWithTheSameVerdictShareARow() {
        Design shop = Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design();
        List<Scenario> three = List.of(losing("node1"), losing("node2"), losing("node3"));

        assertThat(values(summary(shop.withScenarios(three.subList(0, 2)), shop.withScenarios(three)).goals()))
                .containsExactly("lose node3: No such scenario | Met", "2 saved scenarios: Met | Met");
    }

    private static Scenario losing(String node) {
        return new Scenario("lose " + node, "", List.of(List.of(node)), Scenario.Expectation.NONE);
    }
}
