package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.SummaryRow;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.RandomMachineRoom;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;

/// Compare and the report say without a condition that services survive only if that would be met as a goal.
class SurvivalLawTest {

    private static final int FEW = 12;
    private static final int MANY = 120;
    private static final Path GUEST_RACK = Path.of("src/test/resources/cases/meeting/guest-rack.yaml");
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    @Test
    void holdsForRandomDesigns() throws Exception {
        checkSeeds(0, FEW);
    }

    @Test
    @Tag("full")
    void holdsForManyDesigns() throws Exception {
        checkSeeds(FEW, FEW + ProofSize.CURRENT.of(MANY - FEW));
    }

    @Test
    void unknownDisksMakeHostFailuresUnknownWithoutAGoal() throws Exception {
        Design design = DesignFile.read(GUEST_RACK).design();

        assertThat(summary(design)).map(row -> row.topic() + ": " + row.now().value()).containsExactly("Crash: Survives",
                "Any host: Unknown", "Rack: Unknown");
        assertThat(ReportText.html(Review.of(design, "", Optional.empty(), CHECKER)).replaceAll("<[^>]*>", ""))
                .contains("This holds only if the disks of vm-play1 are on shared storage.");
    }

    @Test
    void aCellWithoutAGoalNamesTheMissingFact() throws Exception {
        Design design = DesignFile.read(GUEST_RACK).design();
        GoalCell cell = DesignCheck.of(CHECKER, design).goals(GoalScope.ALL).cell("playout", FailureKind.HOST).orElseThrow();

        assertThat(cell.detail()).isEqualTo("no volume");
        assertThat(cell.gap().map(GoalGap::text)).contains("This result holds if the disks of vm-play1 are on shared storage.");
        assertThat(Answer.to("sweep", GUEST_RACK.toString()).out()).contains("Uncertain: the recovery from host failures (no volume)");
    }

    @Test
    void anImprovementNamesItsCondition(@TempDir Path folder) throws Exception {
        String pinned = Files.readString(GUEST_RACK) + "    - {location: pin, resource: vm-play1, node: ctl2, score: -INFINITY}\n"
                + "    - {location: pin2, resource: vm-play1, node: ctl3, score: -INFINITY}\n";
        Path earlier = Files.writeString(folder.resolve("pinned.yaml"), pinned);

        assertThat(Answer.to("diff", "--verbose", earlier.toString(), GUEST_RACK.toString()).out().replaceAll("\\s+", " "))
                .contains("After: no service stays stopped. This holds only if the disks of vm-play1 are on shared storage.");
    }

    private static void checkSeeds(int from, int to) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        int inCompare = 0;
        int inReport = 0;
        int inDiff = 0;
        for (int seed = from; seed < to; seed++) {
            List<Design> designs = new ArrayList<>(List.of(DesignText.parse("studio", studio(seed)).design()));
            if (seed % 4 == 0) {
                designs.addAll(List.of(RandomShop.of(seed), RandomMachineRoom.of(seed)));
            }
            for (Design design : designs) {
                Claims claims = new Claims(design, "seed %d, design %d".formatted(seed, designs.indexOf(design)), softly);
                inCompare += claims.checkCompare();
                inReport += claims.checkReport();
                inDiff += claims.checkImprovements();
            }
        }
        softly.assertAll();
        assertThat(List.of(inCompare, inReport, inDiff)).as("unconditional claims").allMatch(count -> count > 0);
    }

    private static List<SummaryRow> summary(Design design) {
        Design earlier = design.withGoals(List.of(new ServiceGoal(List.of(), List.of(FailureKind.CRASH), Optional.of(999))));
        return Comparison.of(earlier, design, Optional.empty(), CHECKER).summary().orElseThrow().failures();
    }

    /// Compares what is said about one design with the verdicts after a goal is added. Each check returns the number of claims.
    private static final class Claims {
        private final Design design;
        private final String name;
        private final SoftAssertions softly;
        private final Map<FailureKind, List<GoalCell>> asGoals = new EnumMap<>(FailureKind.class);

        Claims(Design design, String name, SoftAssertions softly) {
            this.design = design;
            this.name = name;
            this.softly = softly;
        }

        int checkCompare() {
            List<String> green = summary(design).stream().filter(row -> row.now().verdict().equals(Optional.of(GoalVerdict.MET)))
                    .map(SummaryRow::topic).toList();
            for (FailureKind kind : FailureKind.SINGLE) {
                if (green.contains(kind.label())) {
                    asGoal(kind).forEach(cell -> requireMet(cell, "Compare"));
                }
            }
            return green.size();
        }

        /// The earlier design has only two cluster nodes, so that some failures end better now.
        int checkImprovements() {
            List<ElementId> nodes = design.topology().all(ClusterNode.class).skip(2).map(ClusterNode::id).toList();
            Comparison comparison = Comparison.of(Edit.remove("Remove", nodes).apply(design), design, Optional.empty(), CHECKER);
            GoalMatrix shown = DesignCheck.of(CHECKER, design).goals(GoalScope.ALL);
            List<String> certain = comparison.consequences().stream()
                    .filter(each -> each.isGain() && comparison.caveat(each).isEmpty()).map(Consequence::key).toList();
            return checkKinds(shown, failure -> certain.contains("failure " + failure.name()), "diff");
        }

        int checkReport() {
            Review review = Review.of(design, "", Optional.empty(), CHECKER);
            FailuresSection section = new FailuresSection(review, new FailureResults(review));
            List<Html> rows = section.section(new ExternalRisks(review)).stream().dropWhile(each -> !text(each).contains("Tolerated"))
                    .flatMap(each -> each.all("tr").stream()).filter(row -> !row.all("td").isEmpty()).toList();
            assertThat(rows).hasSameSizeAs(section.tolerated());
            int claims = 0;
            for (int row = 0; row < rows.size(); row++) {
                if (!text(rows.get(row)).contains("<svg")) {
                    List<GoalFailure> failures = section.tolerated().get(row).stream().map(FailureResult::failure).toList();
                    claims += checkKinds(review.goals(), failures::contains, "report");
                }
            }
            return claims;
        }

        /// A service that another failure of the kind stops is listed among the outages.
        private int checkKinds(GoalMatrix shown, Predicate<GoalFailure> isClaimed, String place) {
            int claims = 0;
            for (GoalColumn column : shown.columns()) {
                if (FailureKind.SINGLE.contains(column.kind()) && column.failures().stream().anyMatch(isClaimed)) {
                    asGoal(column.kind()).stream().filter(cell -> !shown.cell(cell.service().name(), cell.kind()).orElseThrow().hasOutage())
                            .forEach(cell -> requireMet(cell, place));
                    claims++;
                }
            }
            return claims;
        }

        private void requireMet(GoalCell cell, String place) {
            softly.assertThat(cell.verdict()).as("%s, %s: %s, %s (%s)", name, place, cell.service().name(), cell.kind(), cell.detail())
                    .contains(GoalVerdict.MET);
        }

        private List<GoalCell> asGoal(FailureKind kind) {
            return asGoals.computeIfAbsent(kind, _ -> {
                List<ServiceGoal> goals = new ArrayList<>(design.goals());
                goals.add(new ServiceGoal(List.of(), List.of(kind), Optional.empty()));
                return DesignCheck.of(CHECKER, design.withGoals(goals)).goals().cells().stream().filter(cell -> cell.kind() == kind)
                        .toList();
            });
        }
    }

    private static String text(Html html) {
        StringBuilder text = new StringBuilder();
        html.write(text);
        return text.toString();
    }

    /// Returns a design that may lack disks, cables and sizes, and may have findings, accepted risks and other goals.
    private static String studio(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        StringBuilder hosts = new StringBuilder();
        boolean isPowered = random.nextBoolean();
        for (int number = 1; number <= 3; number++) {
            String supplies = isPowered && random.nextInt(6) > 0 ? ", supplies: [{source: a}, {source: b}]" : "";
            hosts.append("    - {name: n%d, place: r%1$d, watchdog: /dev/watchdog%s}\n".formatted(number, supplies));
        }
        String service = any(random, """
                - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", parameters: {config: /etc/vm.xml}}""", """
                - {primitive: db, agent: "ocf:heartbeat:mysql", parameters: {datadir: /srv/db}}""", """
                - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.9, nic: eth7}}""", """
                - {primitive: ip, agent: "ocf:heartbeat:IPaddr2"}""", "", "");
        return """
                quorate: 7
                goals: [%s]
                topology:
                  racks: [{name: r1}, {name: r2}, {name: r3}]
                  feeds: [%s]
                  hosts:
                %s
                cluster:
                  name: studio
                  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
                  nodes: [{node: n1..n3}]
                  properties: {stonith-watchdog-timeout: %s, no-quorum-policy: %s}
                  resources:
                    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: [{name: monitor, interval: 30s}]}
                    %s
                settings: {waivers: [%s]}
                """.formatted(any(random, "", "", "{survive: [rack]}", "{survive: [host]}"), isPowered ? "{name: a}, {name: b}" : "", hosts,
                any(random, "10s", "10s", "6s"), any(random, "stop", "stop", "stop", "ignore"), service,
                any(random, "", "", "{rule: QUO-22, reason: Tested}", "{rule: GOAL-01, failure: 'assumed:volume', reason: Shared}"));
    }

    private static String any(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
