package org.quorate.simulate.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.simulate.quorum.VoteCase.Step;

/// Votes held against corosync-vqsim, which runs corosync's own votequorum: the quorum that each node claims after each event.
///
/// Where it falls short of a real corosync: (1) a node decides on a new membership before it has heard the others, and in no
/// certain order, so what may follow is worked out in such orders here ([SimulatedRing]), and the real order is the concern of `VotesAgainstCorosyncTest`; (2) every node
/// gets a new membership when nodes move between partitions; (3) `down` is a crash, there is no clean leave; (4) the quorum device's vote
/// lapses with each membership and no qnetd decides, so devices take part without voting; (5) expected votes are not shown, only what
/// follows from them; (6) all nodes share one file of `expected_votes_tracking`, which is therefore left out.
class VotesAgainstVqsimTest {

    private static final int AT_A_TIME = 16;
    /// a node's message may overtake another's timer on a busy machine: only a difference that comes every time is one
    private static final int ATTEMPTS = 3;
    /// Message orders for each event, divided among the states that fit so far.
    private static final int ORDERS = 144;
    /// of those orders, tried further where none has led to what was seen
    private static final int FURTHER = 60;

    @TempDir
    private Path folder;

    @Test
    void everyNodeIsQuorateWhenCorosyncSaysSo() throws Exception {
        assertThat(differences(0, 50)).isEmpty();
    }

    /// two nodes and one without a vote: what a node counts on its own word decides whether it waits for all from then on
    @Test
    void aNodeBelievesItsOwnWordOnlyUntilItHasCounted() throws Exception {
        assertThat(differences(1748, 1749)).isEmpty();
    }

    @Test
    @Tag("full")
    void andSoItIsInManyMoreCases() throws Exception {
        assertThat(differences(0, ProofSize.CURRENT.of(3000))).isEmpty();
    }

    private List<String> differences(int from, int to) throws IOException, InterruptedException, ExecutionException {
        RealTool.require("corosync-vqsim");
        List<Future<Optional<String>>> results = new ArrayList<>();
        try (ExecutorService executor = Executors.newFixedThreadPool(AT_A_TIME)) {
            IntStream.range(from, to).forEach(seed -> results.add(executor.submit(() -> difference(seed))));
        }
        List<String> differences = new ArrayList<>();
        for (Future<Optional<String>> result : results) {
            result.get().ifPresent(differences::add);
        }
        return differences;
    }

    private Optional<String> difference(int seed) throws IOException {
        VoteCase voteCase = VoteCase.of(seed);
        Optional<String> difference = Optional.empty();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            difference = play(voteCase, Files.createDirectory(folder.resolve(seed + "-" + attempt)), new SplittableRandom(31L * seed + attempt));
            if (difference.isEmpty()) {
                break;
            }
        }
        return difference.map(text -> "seed " + seed + ", " + voteCase + "\n" + text);
    }

    private static Optional<String> play(VoteCase voteCase, Path own, SplittableRandom chance) throws IOException {
        List<VoteState> states = List.of(VoteState.down(voteCase.rules(), (rules, nodes) -> new SimulatedRing(rules, nodes, chance)));
        try (Vqsim vqsim = Vqsim.start(own, voteCase.conf())) {
            for (Step step : voteCase.steps()) {
                Map<VoteState, Map<Integer, Vqsim.Report>> possible = possible(states, step);
                Map<Integer, Vqsim.Report> seen = vqsim.after(step.command(), possible.values());
                for (int i = 0; i < FURTHER && !possible.containsValue(seen); i++) {
                    possible.putAll(possible(states, step));
                }
                states = possible.keySet().stream().filter(state -> possible.get(state).equals(seen)).toList();
                if (states.isEmpty()) {
                    return Optional.of("after \"" + step.command() + "\"\nexpected " + Set.copyOf(possible.values()) + "\nseen     " + seen);
                }
                if (voteCase.waits()) {
                    vqsim.await(VoteCase.WINDOW);
                }
            }
        }
        try (Stream<Path> files = Files.walk(own)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
        return Optional.empty();
    }

    /// What may follow, by the order in which messages arrive.
    private static Map<VoteState, Map<Integer, Vqsim.Report>> possible(List<VoteState> states, Step step) {
        Map<VoteState, Map<Integer, Vqsim.Report>> possible = new LinkedHashMap<>();
        for (VoteState state : states) {
            for (int i = 0; i < ORDERS / states.size(); i++) {
                VoteState next = state.next(step.event(), step.formed());
                possible.put(next, expected(next, step.rings()));
            }
        }
        return possible;
    }

    private static Map<Integer, Vqsim.Report> expected(VoteState state, Map<Integer, Integer> rings) {
        Map<Integer, Vqsim.Report> reports = new TreeMap<>();
        for (PartitionVotes partition : state.partitions()) {
            List<Integer> ids = partition.nodes().stream().map(VotesAgainstVqsimTest::id).toList();
            partition.members().forEach(node -> reports.put(id(node.node()), new Vqsim.Report(node.quorate(), rings.get(id(node.node())), ids)));
        }
        return reports;
    }

    private static int id(String node) {
        return Integer.parseInt(node.substring("node".length()));
    }
}
