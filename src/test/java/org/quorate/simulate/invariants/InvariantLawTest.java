package org.quorate.simulate.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.CorpusDesigns;
import org.quorate.ProofSize;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.invariants.PacemakerInvariants.Invariant;
import org.quorate.simulate.schedule.KnownDifferences;
import org.quorate.simulate.schedule.RandomCluster;

/// Every prediction obeys [PacemakerInvariants]. Only the order of crm_simulate's graph has listed exceptions, each with its reason.
class InvariantLawTest {

    private static final String RANDOM = "agreement/order";
    private static final String CORPUS = "agreement/order-corpus";
    private static final Pattern REMOTE_GUEST_OR_BUNDLE = Pattern.compile("<bundle|name=\"remote-node\"|type=\"remote\"");

    @TempDir
    Path folder;
    private int comparedWaits;

    @Test
    void randomClusters() throws Exception {
        assertSeeds(IntStream.of(5, 14, 23, 34, 36));
    }

    @Test
    @Tag("full")
    void moreRandomClusters() throws Exception {
        assertSeeds(IntStream.rangeClosed(1, ProofSize.CURRENT.of(40)));
    }

    @Test
    void listedSeedsDifferAsListed() throws Exception {
        KnownDifferences known = new KnownDifferences(RANDOM);
        for (int seed : known.seeds().toArray()) {
            check(String.valueOf(seed), RandomCluster.extended(seed).cib(), known.labels(seed)::contains, known);
        }
        known.verify();
        assertThat(known.linesWithoutReason()).isEmpty();
        assertThat(new KnownDifferences(CORPUS).linesWithoutReason()).isEmpty();
    }

    @Test
    void aRemoteNodeThatOnlyTheLostNodeMayConnectTo() throws Exception {
        KnownDifferences known = new KnownDifferences(CORPUS);
        String cib = Files.readString(Path.of("src/test/resources/cases/recovery/lost-node.xml"));
        check("lost-node", XmlText.parseWithStatus("lost-node.xml", cib), _ -> true, known);
        known.verify();
    }

    @Test
    @Tag("corpus")
    void cibsOfPacemakersSchedulerTests() throws Exception {
        KnownDifferences known = new KnownDifferences(CORPUS);
        for (Path file : CorpusDesigns.schedulerInputs()) {
            String text = Files.readString(file);
            if (REMOTE_GUEST_OR_BUNDLE.matcher(text).find()) {
                String name = file.getFileName().toString();
                check(name, XmlText.parseWithStatus(name, text), _ -> true, known);
            }
        }
        known.verify();
        assertThat(comparedWaits).isPositive();
    }

    private void assertSeeds(IntStream seeds) throws IOException, UnusableFileException {
        KnownDifferences known = new KnownDifferences(RANDOM);
        for (int seed : seeds.toArray()) {
            check(String.valueOf(seed), RandomCluster.extended(seed).cib(), _ -> true, known);
        }
        known.verify();
        assertThat(comparedWaits).isPositive();
    }

    private void check(String name, XmlElement cib, Predicate<String> selected, KnownDifferences known)
            throws IOException, UnusableFileException {
        LossTrials trials = new LossTrials(cib, selected, folder);
        trials.run().forEach((label, violations) -> {
            assertThat(violations).as("%s %s", name, label).allMatch(violation -> violation.invariant() == Invariant.GRAPH_ORDER);
            known.add(name, label, violations.isEmpty() ? List.of()
                    : List.of("%s (%d in all)".formatted(violations.getFirst().text(), violations.size())));
        });
        comparedWaits += trials.comparedWaits();
    }
}
