package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.mode.whatif.play.ImpactSummary;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.sweep.CombinedFailures;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.Workloads;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;

/// For the same start state and failure, a figure has one value in every output.
class OneFigureLawTest {

    private static final int SEEDS = Integer.getInteger("quorate.seeds", 40);

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    static IntStream fewSeeds() {
        return IntStream.range(0, SEEDS / 8);
    }

    /// The shortcuts of a sweep also serve `diff`, the report and the weak points.
    @ParameterizedTest
    @MethodSource("seeds")
    void aSweepLosesTheServicesThatAPredictionLoses(int seed) {
        assertSameLosses(random(seed), new Random(seed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ensa2", "gfs2-kvm-guests", "hana-scale-out", "hana-scale-up", "lustre-remotes", "nfs-drbd",
            "openstack-compute", "postgresql-paf", "sqlserver-ag"})
    void thatAlsoHoldsForReplicasAndClusterStorage(String workload) {
        assertSameLosses(Workloads.load(workload), new Random(1));
    }

    private static void assertSameLosses(Design design, Random random) {
        WhatIf whatIf = Play.engine(design);
        CombinedFailures trials = new CombinedFailures(SingleFailures.of(whatIf), false);
        List<Part> parts = FailureList.parts(FailureList.of(whatIf.facts()).combinable(false));
        for (Part part : parts) {
            for (List<Part> failed : List.of(List.of(part), List.of(part, parts.get(random.nextInt(parts.size()))))) {
                Outcome outcome = whatIf.next(whatIf.running(), failed.stream().<Event>map(Event.Fail::new).toList());
                assertThat(trials.result(outcome.events()).lost()).as("%s", failed)
                        .isEqualTo(ImpactStage.after(whatIf, outcome).units(ServiceEffect::isDown).stream().map(Services.Unit::name)
                                .toList());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void commandsPrintTheSameFigures(int seed, @TempDir Path folder) throws IOException {
        Design design = withoutErrors(random(seed));
        String file = Files.writeString(folder.resolve("design.yaml"), DesignText.print(design, Comments.NONE)).toString();
        WhatIf whatIf = Play.engine(design);
        int slowest = 0;
        for (Event event : FailureList.of(whatIf.facts()).combinable(false)) {
            StepGoals goals = new StepGoals(whatIf, Design.of(whatIf.facts().topology()), LocalDate.EPOCH);
            String verdict = ImpactSummary.of(whatIf, goals, List.of(), whatIf.next(whatIf.running(), List.of(event))).verdict();
            int seconds = figure(verdict, "down for about (?:\\d+ to )?(\\d+)");
            if (seconds > slowest) {
                slowest = seconds;
                assertThat(Answer.to("simulate", file, "--fail", whatIf.words().of(event)).out()).contains(verdict);
            }
        }
        // The summaries also cover crashes, and the other nodes on which a service can stay.
        Optional<GoalTrial> worst = GoalSearch.of(whatIf.facts()).including(design, LocalDate.EPOCH, FailureKind.SINGLE).slowest();
        assertSummaries(file, worst.map(trial -> replayed(file, trial)).orElse(0));
    }

    private static int replayed(String file, GoalTrial trial) {
        String out = Answer.to(Stream.concat(Stream.of("simulate", file), trial.replay().stream()).toArray(String[]::new)).out();
        return figure(out.replaceAll("\\s+", " "),
                "If " + Pattern.quote(trial.failure().phrase()) + ".*?down for about (?:\\d+ to )?(\\d+)");
    }

    @Test
    void aFailureThatStopsOneServiceCanBeTheSlowestFailoverOfAnother() {
        assertSummaries("src/test/resources/fixed-designs/three-node-remotes-guests.yaml", 251);
    }

    @Test
    @Tag("wording")
    void aNodeThatSbdResetsDoesNotKeepQuorum() {
        Design design = Designs.cluster().hosts(2).quorum("two_node", "1").sbd().property("stonith-watchdog-timeout", "10").design();
        assertThat(Answer.typing(DesignText.print(design, Comments.NONE), "simulate", "-", "--fail", "host1").out())
                .contains("has no quorum", "Quorum: LOST");
    }

    @Test
    void aRollingUpgradeIsNotHarmlessIfAServiceHangs() {
        String design = "src/test/resources/cases/synchronous-pair.yaml";
        assertThat(SimulateAnswer.to(design, "--do", "standby:node2").warnings()).contains("commits-wait");
        assertThat(Answer.to("simulate", design, "--rolling").code()).isEqualTo(1);
    }

    private static void assertSummaries(String file, int slowest) {
        String sweep = Answer.to("sweep", file).out();
        String report = Answer.to("export", file, "--format", "report").out().replaceAll("<[^>]*>", "");
        assertThat(figure(sweep, "Slowest failover: about (\\d+)")).isEqualTo(slowest);
        assertThat(figure(report, "Slowest automatic failover: .*?down for about (?:\\d+ to )?(\\d+)")).isEqualTo(slowest);
        if (figure(sweep, "(\\d+) of \\d+ single failures leaves? services") > 0) {
            assertThat(report).contains("can stay down until repair");
        }
    }

    /// A report on a design with errors has no summary of failovers.
    private static Design withoutErrors(Design design) {
        Map<String, String> severities = new HashMap<>();
        RuleCatalogue.standard().checks().forEach(rule -> severities.put(rule.id(), "off"));
        return design.withSettings(new Settings(List.of(), severities));
    }

    /// Returns 0 if the text has no such figure.
    private static int figure(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).results().mapToInt(each -> Integer.parseInt(each.group(1))).findFirst().orElse(0);
    }

    private static Design random(int seed) {
        Random random = new Random(seed * 7919L);
        int hosts = 3 + random.nextInt(3);
        Designs designs = Designs.cluster().hosts(hosts).fenceEach().rack("rack0").rack("rack1").rack("rack2")
                .property("no-quorum-policy", List.of("stop", "freeze", "demote").get(random.nextInt(3)))
                .resourceDefault("resource-stickiness", random.nextBoolean() ? "0" : "100");
        List<String> nodes = new ArrayList<>();
        for (int i = 1; i <= hosts; i++) {
            designs = designs.place("host" + i, "rack" + random.nextInt(3));
            nodes.add("node" + i);
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            String node = "extra" + i;
            designs = random.nextBoolean() ? designs.guest("vm" + i, node)
                    : designs.remote(node).fenceAt("fence-" + node, "fence_ipmilan", node);
            nodes.add(node);
        }
        for (int i = 0; i < 5; i++) {
            String name = "service" + i;
            designs = withService(designs, name, random);
            designs = switch (random.nextInt(i == 0 ? 2 : 5)) {
                case 0 -> designs.confine(name, nodes.get(random.nextInt(nodes.size())));
                case 2 -> designs.order("service" + random.nextInt(i), name);
                case 3 -> designs.colocation(name, "service" + random.nextInt(i), random.nextBoolean() ? "INFINITY" : "-INFINITY");
                default -> designs;
            };
        }
        return designs.design();
    }

    private static Designs withService(Designs designs, String name, Random random) {
        String first = name + "a";
        String second = name + "b";
        return switch (random.nextInt(6)) {
            case 0 -> designs.resource(first).resource(second).group(name, first, second);
            case 1 -> designs.resource(first).clone(name, first).meta(name, "clone-max", "" + (1 + random.nextInt(3)));
            case 2 -> designs.resource(first, "ocf:pacemaker:Stateful").clone(name, first).meta(name, "promotable", "true");
            case 3 -> designs.resource(first, "ocf:pacemaker:controld").clone(name, first);
            default -> designs.resource(name);
        };
    }
}
