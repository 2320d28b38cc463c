package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cases.UpstreamCases.cell;
import static org.quorate.cases.UpstreamCases.design;
import static org.quorate.model.FailureKind.COLD_START;
import static org.quorate.model.FailureKind.HOST;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import org.quorate.model.Design;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.Workloads;
import org.quorate.simulate.whatif.state.ReplicaRisk;
import org.quorate.simulate.whatif.state.Warning;

/// A replica is promoted only if its agent would promote it.
class RestartedReplicasTest {

    @Test
    void aFurtherStandbyIsNotAdvisedIfTheAgentWaitsForAllReplicas() {
        assertThat(Answer.to("check", "src/test/resources/cases/upstream/cold-start-galera.yaml").out())
                .contains("Decide who forces the promotion").doesNotContain("Add a second standby");
    }

    @ParameterizedTest
    @CsvSource({"cold-start-drbd, disk-clone", "cold-start-galera, db-clone"})
    void aColdStartWithoutOneReplicaMissesTheGoal(String name, String service) {
        assertThat(cell(design(name), service, COLD_START).verdict()).contains(GoalVerdict.NOT_MET);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drbd   | cold-start                                                     | 1 |
            drbd   | cold-start-without:n1                                          | 0 | n1
            drbd   | cold-start-without:n2                                          | 0 | n2
            drbd   | cold-start-without:n1 then return:n1                           | 1 |
            drbd   | n2 then cold-start                                             | 1 |
            drbd   | n1 n2 then return:n2                                           | 0 | n1
            drbd   | standby:n2 then standby:n1 then unstandby:n1                   | 1 |
            galera | cold-start                                                     | 3 |
            galera | cold-start-without:n3                                          | 0 | n3
            galera | cold-start-without:n3 then return:n3                           | 3 |
            galera | n3                                                             | 2 |
            galera | n3 then cold-start                                             | 0 | n3
            galera | n2 n3 then return:n2                                           | 0 | n3
            galera | standby:n2 standby:n3 then standby:n1 then unstandby:n1        | 1 |
            galera | standby:n2 standby:n3 then standby:n1 then unstandby:n2        | 0 | n1
            """)
    void theAgentWaitsForTheReplicasThatMayHaveNewerData(String agent, String steps, int promoted, String awaited) {
        Outcome outcome = last(design("cold-start-" + agent), steps);

        assertThat(outcome.fates()).filteredOn(fate -> fate.role().after()).hasSize(promoted);
        assertThat(warnings(outcome, ReplicaRisk.WAITS_FOR_REPLICAS)).isEqualTo(awaited == null ? List.of() : List.of(awaited));
    }

    @Test
    void theCauseOfADependentServiceIsTheMissingReplica() {
        Design design = design("cold-start-drbd", "[disk-clone]", "[web]", "clone-max: 2}}", """
                clone-max: 2}}
                    - {primitive: web, agent: "systemd:web"}
                  constraints: [{colocation: beside, resource: web, with: disk-clone, withRole: Promoted, score: INFINITY}]""");

        CauseChain chain = CauseChain.of(Play.engine(design), cell(design, "web", COLD_START).misses().getFirst());

        assertThat(chain.toString()).contains("waits for the data on n");
    }

    @Test
    void db2NeedsItsStandbyEvenIfThatIsStale() {
        Design db2 = design("cold-start-drbd", "ocf:linbit:drbd", "ocf:heartbeat:db2", "drbd_resource", "instance");

        assertThat(Workloads.primary(last(db2, "n2 then cold-start"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:galera, ocf:acme:db", "'n2,n3\"', 'n2,n3\", two_node_mode: \"true\"'"})
    void unknownRulesAreACondition(String text, String replacement) {
        GoalCell cell = cell(design("cold-start-galera", text, replacement), "db-clone", COLD_START);

        assertThat(cell.isConditional()).isTrue();
        assertThat(cell.conditions()).extracting(Assumption::fact).contains(MissingFact.PROMOTION);
    }

    @Test
    void aBundleHasUnknownRules() {
        Design design = design("cold-start-galera", "{clone: db-clone, of: db, meta: {promotable: \"true\", promoted-max: 3}}",
                "{bundle: db-clone, of: db, container: {engine: podman, options: {image: db, replicas: 3, promoted-max: 3}}, "
                        + "network: {options: {control-port: 3123}}}");

        assertThat(cell(design, "db-clone", COLD_START).conditions()).extracting(Assumption::fact).contains(MissingFact.PROMOTION);
    }

    @Test
    void pafPromotesAStandbyWithoutThePrimary() {
        GoalCell cell = cell(design("paf-election", "[host], loseData: false", "[cold-start]"), "pg-clone", COLD_START);

        assertThat(cell.verdict()).contains(GoalVerdict.MET);
    }

    @Test
    void pafLosesNoCommitWhileASynchronousStandbyRuns() {
        Design design = design("paf-election");

        assertThat(cell(design, "pg-clone", HOST).misses()).as("only n2 as an asynchronous primary can lose commits")
                .allMatch(miss -> miss.trial().preparation().equals(List.of("move:pg-clone@n2")));
        assertThat(warnings(last(design, "n1"), ReplicaRisk.COMMITS_MAY_BE_LOST)).isEmpty();
        assertThat(warnings(last(design, "standby:n3 standby:n4 n1"), ReplicaRisk.COMMITS_MAY_BE_LOST)).containsExactly("n2");
        assertThat(warnings(last(design, "cut:pg@n3 cut:pg@n4 then n1"), ReplicaRisk.COMMITS_MAY_BE_LOST)).containsExactly("n2");
    }

    private static Outcome last(Design design, String steps) {
        Play play = Play.on(design);
        Outcome outcome = null;
        for (String step : steps.split(" then ")) {
            outcome = play.then(step.split(" "));
        }
        return outcome;
    }

    private static List<String> warnings(Outcome outcome, ReplicaRisk risk) {
        return outcome.warnings().stream().filter(Warning.Replicas.class::isInstance).map(Warning.Replicas.class::cast)
                .filter(each -> each.risk() == risk).flatMap(each -> each.nodes().stream()).toList();
    }
}
