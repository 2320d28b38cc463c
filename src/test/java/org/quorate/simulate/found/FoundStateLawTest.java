package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.PacemakersView.Instance;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.KnownDifferences;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.whatif.fencing.PendingFencing;

/// For each of the scheduler's test CIBs with a status in a folder (`-Dquorate.corpus=FOLDER`), the nodes to fence, the present
/// placement, the announced actions and their result equal those of crm_simulate.
@Tag("corpus")
class FoundStateLawTest {

    @Test
    void theStatusAndThePendingActionsAreThoseOfPacemaker(@TempDir Path folder) throws IOException {
        String corpus = System.getProperty("quorate.corpus");
        assumeTrue(corpus != null, "no folder of CIBs is given with -Dquorate.corpus");
        KnownDifferences known = new KnownDifferences("agreement/found-state");
        int compared = 0;
        int withFencing = 0;
        int instances = 0;
        int planned = 0;
        for (Path file : schedulerInputs(Path.of(corpus))) {
            Optional<Facts> facts = read(file);
            Optional<PacemakersView> real = facts.isPresent() ? PacemakersView.of(file, folder) : Optional.empty();
            if (real.isPresent()) {
                FoundState found = FoundState.of(facts.orElseThrow()).orElseThrow();
                String name = file.getFileName().toString();
                known.add(name, "fencing", differences(fenced(found), real.get().fenced()));
                known.add(name, "placement", differences(active(facts.orElseThrow()), real.get().active()));
                PendingActions actions = PendingActions.of(facts.orElseThrow(), file, real.get(), folder);
                known.add(name, "actions", differences(actions.announced(), actions.planned()));
                known.add(name, "result", differences(actions.predictedResult(), actions.result()));
                planned += actions.planned().size();
                compared++;
                withFencing += real.get().fenced().isEmpty() ? 0 : 1;
                instances += real.get().active().size();
            }
        }
        System.out.printf("%d CIBs with a status, %d with fencing, %d active instances, %d actions%n", compared, withFencing, instances,
                planned);
        assertThat(compared).isPositive();
        known.verify();
        assertThat(known.linesWithoutReason()).isEmpty();
    }

    private static List<Path> schedulerInputs(Path corpus) throws IOException {
        try (Stream<Path> files = Files.walk(corpus)) {
            return files.filter(file -> file.toString().endsWith(".xml") && file.getParent().endsWith("scheduler/xml")).sorted().toList();
        }
    }

    private static Optional<Facts> read(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        try {
            return text.contains("<node_state") ? Optional.of(new FoundCibs(text).facts()).filter(facts -> facts.observed().isPresent())
                    : Optional.empty();
        } catch (UnusableFileException refused) {
            return Optional.empty();
        }
    }

    /// crm_simulate lists the fencing that the scheduler requests, whether or not a device can do it.
    private static List<String> fenced(FoundState found) {
        return found.fencing().stream().filter(each -> each.target().isPlanned()).map(PendingFencing::node).toList();
    }

    /// The placement of the views, and the further nodes of an instance that is active on several.
    private static List<Instance> active(Facts facts) {
        StartState start = StartState.of(facts);
        ReportedStatus status = start.recovery().orElseThrow().status();
        List<Instance> active = new ArrayList<>();
        status.present().places().forEach((instance, placed) -> {
            Set<String> nodes = new TreeSet<>(placed.before().stream().skip(1).toList());
            (status.problem().isImplied(instance) ? placed.node() : start.present().node(instance)).ifPresent(nodes::add);
            boolean isPromoted = start.present().promoted().contains(instance);
            nodes.forEach(node -> active.add(new Instance(Assignment.resource(instance), node, isPromoted)));
        });
        return active;
    }

    private static <T> List<String> differences(List<T> ours, List<T> theirs) {
        List<T> missing = new ArrayList<>(theirs);
        List<String> differences = new ArrayList<>();
        for (T each : ours) {
            if (!missing.remove(each)) {
                differences.add("only Quorate has " + each);
            }
        }
        missing.forEach(each -> differences.add("only crm_simulate has " + each));
        return differences;
    }
}
