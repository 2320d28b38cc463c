package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.schedule.StatusWriting;

/// Holds "there is no fence device at all" (FEN-02) and "it can run nowhere" (RES-22) against Pacemaker's scheduler, for each CIB in a
/// folder (`-Dquorate.corpus=FOLDER`). `target/corpus-rules.txt` has the figures and names each difference.
@Tag("corpus")
class CorpusVerdictsTest {

    /// of a hundred CIBs, those that have to be judged as Pacemaker does
    private static final double SHARE = 98;
    /// crm_simulate runs no agents, and so starts what they refuse
    private static final Set<Reason> BY_AGENTS = EnumSet.of(Reason.REFUSED, Reason.UNNOTIFIED, Reason.UNNAMED, Reason.MISCONFIGURED);

    private final Rules rules = RuleCatalogue.standard();
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void theRulesSayWhatPacemakerDoes() throws IOException {
        String corpus = System.getProperty("quorate.corpus");
        assumeTrue(corpus != null, "no folder of CIBs is given with -Dquorate.corpus");
        try (Stream<Path> files = Files.walk(Path.of(corpus)).filter(file -> file.toString().endsWith(".xml")).sorted()) {
            files.filter(file -> text(file).contains("<configuration")).forEach(this::judge);
        }
        List<String> report = new ArrayList<>();
        counts.forEach((what, count) -> report.add("%6d %s".formatted(count, what)));
        report.addAll(differences);
        Files.write(Path.of("target", "corpus-rules.txt"), report);
        int judged = counts.getOrDefault("CIBs", 0);
        assertThat(judged).isPositive();
        assertThat(100.0 * counts.getOrDefault("CIBs: judged alike", 0) / judged).isGreaterThanOrEqualTo(SHARE);
    }

    private void judge(Path file) {
        Design design;
        try {
            design = Importer.read(List.of(new NamedText(file.getFileName().toString(), text(file))), true).design();
        } catch (UnusableFileException refused) {
            count("refused by Quorate");
            return;
        }
        Facts facts = Facts.of(design.topology());
        if (facts.nodes().clusterNodes().isEmpty()) {
            count("without a cluster node");
            return;
        }
        StartedCluster.of(folder, text(file)).ifPresentOrElse(started -> judge(file, facts, started),
                () -> count("refused by crm_simulate"));
    }

    private void judge(Path file, Facts facts, StartedCluster started) {
        count("CIBs");
        boolean lacksDevice = find(facts, "FEN-02").findAny().isPresent();
        count("CIBs without a fence device: " + lacksDevice + ", by crm_simulate: " + started.lacksDevice());
        if (lacksDevice != started.lacksDevice()) {
            differences.add(file + ": FEN-02 " + (lacksDevice ? "finds no device" : "finds nothing"));
        }
        Set<String> nowhere = find(facts, "RES-22").flatMap(problem -> problem.subjects().stream().limit(1))
                .flatMap(id -> facts.resources().all().filter(resource -> resource.id().equals(id)))
                .flatMap(facts.resources()::primitives).map(Resource::name).collect(Collectors.toCollection(TreeSet::new));
        Map<String, Idle> idle = Placement.estimate(facts).idle().stream().collect(Collectors.toMap(Idle::resource, each -> each));
        List<String> wrong = new ArrayList<>();
        facts.resources().all().filter(Primitive.class::isInstance).map(Resource::name).forEach(name -> {
            if (idle.containsKey(name) && BY_AGENTS.contains(idle.get(name).root())) {
                count("resources: refused by an agent");
                return;
            }
            boolean runs = started.running().contains(name) || !idle.containsKey(name) && isRunByAgents(facts, name);
            String ours = nowhere.contains(name) ? "RES-22" : idle.containsKey(name) ? idle.get(name).root().name() : "runs";
            count("resources: " + (runs ? "run" : "stopped") + ", by Quorate: " + ours);
            if (runs != ours.equals("runs")) {
                wrong.add(name + (runs ? " runs, and not: " : " is stopped, and not: ") + ours);
            }
        });
        if (wrong.isEmpty() && lacksDevice == started.lacksDevice()) {
            count("CIBs: judged alike");
        } else if (!wrong.isEmpty()) {
            differences.add(file + ": " + wrong);
        }
    }

    /// crm_simulate runs no agents, which set promotion scores and node attributes. So it is asked again with those that they would set.
    private static boolean isRunByAgents(Facts facts, String name) {
        try {
            Assignment again =
                    CrmSimulate.find(60).orElseThrow().assign(StatusWriting.cib(Startup.of(SchedulingProblem.of(facts)).state()));
            return again.places().entrySet().stream()
                    .anyMatch(place -> Assignment.resource(place.getKey()).equals(name) && place.getValue().runs());
        } catch (CrmSimulate.Failure refused) {
            return false;
        }
    }

    private Stream<Problem> find(Facts facts, String id) {
        return rules.checks().stream().filter(rule -> rule.id().equals(id)).flatMap(rule -> rule.check(facts));
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
