package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.quorate.ProofSize;
import org.quorate.cib.XmlElement;
import org.quorate.diff.SimulatedCluster.Action;
import org.quorate.diff.SingleValueChanges.Change;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Status;

/// If one value changes in a running cluster, `diff` announces each stop, restart, move and demotion that crm_simulate plans.
class InterruptionLawTest {

    static final List<String> CLUSTERS = List.of("unfencing", "remotes", "bundles", "clones", "services");

    private static final Set<String> HARMLESS = Set.of("Start", "Reload", "Migrate", "Promote");
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final int SEED = 1;
    private static final int MOST_OF_A_KIND = 1000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void announcesTheInterruptionsOfOneChangeOfEachKind(String name) throws IOException, UnusableFileException {
        check(name, 1);
    }

    @Tag("full")
    @ParameterizedTest
    @FieldSource("CLUSTERS")
    void announcesTheInterruptionsOfEachChange(String name) throws IOException, UnusableFileException {
        check(name, ProofSize.CURRENT.of(MOST_OF_A_KIND));
    }

    private void check(String name, int ofEachKind) throws IOException, UnusableFileException {
        SimulatedCluster running = SimulatedCluster.start(Files.readString(Path.of("src/test/resources/diff/running", name + ".xml")),
                folder);
        assertThat(running.settle(folder).orElseThrow().actions()).as("actions without a change").isEmpty();
        XmlElement configuration = running.configuration();
        Imported before = imported(running);
        List<String> failures = new ArrayList<>();
        int accepted = 0;
        int planned = 0;
        int unannounced = 0;
        for (Change change : sample(SingleValueChanges.of(configuration, new SchemaAttributes()), ofEachKind)) {
            SimulatedCluster pushed = running.with(change.appliedTo(configuration));
            Optional<SimulatedCluster.Course> course = pushed.settle(folder);
            accepted += course.isPresent() ? 1 : 0;
            List<Action> interruptions = course.stream().flatMap(each -> each.actions().stream())
                    .filter(action -> !HARMLESS.contains(action.verb())).distinct().toList();
            if (interruptions.isEmpty()) {
                continue;
            }
            List<ResourceMove> moves = announced(before, pushed);
            List<Action> missing = interruptions.stream().filter(action -> !isAnnounced(action, moves)).toList();
            planned += interruptions.size();
            unannounced += missing.size();
            if (!missing.isEmpty()) {
                failures.add(change.description() + ": " + missing);
            }
        }
        assertThat(planned).as("planned interruptions").isPositive();
        assertThat(failures).as("%d of %d interruptions in %d changes are not announced", unannounced, planned, accepted).isEmpty();
    }

    private static List<Change> sample(List<Change> changes, int ofEachKind) {
        Map<String, List<Change>> byKind = changes.stream().collect(Collectors.groupingBy(Change::kind, TreeMap::new, Collectors.toList()));
        List<Change> sample = new ArrayList<>();
        Random random = new Random(SEED);
        for (List<Change> ofKind : byKind.values()) {
            Collections.shuffle(ofKind, random);
            sample.addAll(ofKind.subList(0, Math.min(ofEachKind, ofKind.size())));
        }
        return sample;
    }

    static Imported imported(SimulatedCluster cluster) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", cluster.cib())), true);
    }

    static List<ResourceMove> announced(Imported before, SimulatedCluster pushed) throws UnusableFileException {
        List<Design> both = Importer.comparable(before, imported(pushed));
        return Comparison.of(both.getFirst(), both.getLast(), Status.of(before.status()), CHECKER).moves();
    }

    /// `diff` names a bundle for its containers, addresses and connections.
    static boolean isAnnounced(Action action, List<ResourceMove> moves) {
        String resource = action.instance().replaceFirst("(:\\d+|(-podman|-docker)?-\\d+|-ip-[\\d.]+)$", "");
        // crm_simulate calls it a move when the connection of a guest node follows a VM that migrates.
        boolean follows = action.verb().equals("Move") && resource.equals("hut");
        return moves.stream().anyMatch(move -> move.resource().equals(resource) && move.from().contains(action.node())
                && (move.interrupts() || (follows && move.kind() == ResourceMove.Kind.MIGRATE)));
    }
}
