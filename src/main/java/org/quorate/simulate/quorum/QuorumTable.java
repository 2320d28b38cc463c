package org.quorate.simulate.quorum;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.text.Names;
import org.quorate.text.Titles;

/// What is left of quorum, loss by loss: for any number of cluster nodes, and for each thing that takes one or more of them, their
/// links or the quorum device along.
///
/// @param byCount none, one, two ... cluster nodes lost at once, those whose loss hurts most
/// @param byLoss  single failures, the worst first: failure domains, cluster nodes that stand in none, the quorum device
/// @param lastIsReset whether sbd resets the last of two nodes, although it is quorate
public record QuorumTable(List<Row> byCount, List<Row> byLoss, boolean lastIsReset) {

    private static final Comparator<Row> WORST_FIRST = Comparator.comparing(Row::quorate).thenComparing(Row::left);

    /// @param kind    `rack`; empty in a row that counts nodes
    /// @param name    `A1`, `any 2 cluster nodes`
    /// @param element what fails, when it is one thing
    /// @param votes   how the partition with most votes stands, a quorate one before others; empty: no cluster node is left
    public record Row(String kind, String name, Optional<ElementId> element, Optional<PartitionVotes> votes) {

        public String lost() {
            return Titles.full(kind, name);
        }

        public boolean quorate() {
            return votes.filter(PartitionVotes::quorate).isPresent();
        }

        /// The votes that are left together.
        public int left() {
            return votes.map(PartitionVotes::votes).orElse(0);
        }

        public String reason() {
            return votes.map(PartitionVotes::reason).map(Reason::text).orElse("all cluster nodes are down");
        }
    }

    public QuorumTable {
        byCount = List.copyOf(byCount);
        byLoss = List.copyOf(byLoss);
    }

    /// With all nodes up. `QuorumState` has the table of the chosen state.
    public static QuorumTable of(Facts facts) {
        return of(facts, QuorumOutlook.of(facts));
    }

    public static QuorumTable of(Facts facts, QuorumOutlook outlook) {
        return new QuorumTable(byCount(outlook).toList(), byLoss(facts, outlook), lastIsReset(facts));
    }

    private static boolean lastIsReset(Facts facts) {
        return facts.votes().twoNode() && facts.nodes().clusterNodes().size() == 2 && facts.sbd().resetsTheLastOfTwo();
    }

    private static Stream<Row> byCount(QuorumOutlook outlook) {
        return IntStream.rangeClosed(0, outlook.voters().size()).mapToObj(count -> worst(outlook, count));
    }

    /// Names the nodes if quorum is lost only because other votes fail with them.
    private static Row worst(QuorumOutlook outlook, int count) {
        List<List<String>> candidates = outlook.candidates(count);
        List<Row> rows = candidates.stream().map(lost -> row("", words(count), Optional.empty(), outlook.afterFailureOf(lost))).toList();
        Row worst = Collections.min(rows, WORST_FIRST);
        if (worst.quorate() || !outlook.afterLossOf(outlook.worst(count)).isQuorate()) {
            return worst;
        }
        return new Row("", Names.listed(candidates.get(rows.indexOf(worst))), Optional.empty(), worst.votes());
    }

    /// [#tolerated()] by the votes alone, as if nothing else failed with a node.
    public static OptionalInt tolerated(Facts facts) {
        QuorumOutlook outlook = QuorumOutlook.of(facts);
        return tolerated(IntStream.rangeClosed(0, outlook.running().rules().voters().size())
                .mapToObj(count -> row("", words(count), Optional.empty(), outlook.afterLossOf(outlook.worst(count)))), false);
    }

    /// [#tolerated()] without the rest of the table.
    public static OptionalInt toleratedWithSbd(Facts facts) {
        return toleratedWithSbd(facts, QuorumOutlook.of(facts));
    }

    public static OptionalInt toleratedWithSbd(Facts facts, QuorumOutlook outlook) {
        return tolerated(byCount(outlook), lastIsReset(facts));
    }

    private static OptionalInt tolerated(Stream<Row> byCount, boolean lastIsReset) {
        int quorate = (int) (lastIsReset ? byCount.limit(1) : byCount).takeWhile(Row::quorate).count();
        return quorate == 0 ? OptionalInt.empty() : OptionalInt.of(quorate - 1);
    }

    /// How many cluster nodes may fail at once, whichever they are, with the device (if any) still there; empty when even the
    /// whole cluster is not quorate.
    public OptionalInt tolerated() {
        return tolerated(byCount.stream(), lastIsReset);
    }

    /// The same in words: `one cluster node may fail`
    public String allowance() {
        return allowance(tolerated(), lastIsReset);
    }

    public static String allowance(Facts facts, OptionalInt nodes) {
        return allowance(nodes, lastIsReset(facts));
    }

    private static String allowance(OptionalInt nodes, boolean lastIsReset) {
        if (nodes.isEmpty()) {
            return "the cluster has no quorum even with all nodes online";
        }
        return switch (nodes.getAsInt()) {
            case 0 -> "no cluster node may fail" + (lastIsReset ? ", since sbd resets the last of two" : "");
            case 1 -> "one cluster node may fail";
            default -> nodes.getAsInt() + " cluster nodes may fail";
        };
    }

    private static List<Row> byLoss(Facts facts, QuorumOutlook outlook) {
        List<Row> rows = new ArrayList<>();
        for (FailureDomain domain : FailureDomains.of(facts).withSiteLinks()) {
            VoteState state = outlook.after(FailureDomains.of(facts).outage(domain));
            rows.add(row(domain.kind().term(), domain.name(), Optional.of(domain.element()), state));
        }
        for (Node node : facts.nodes().clusterNodes()) {
            if (node.machine().flatMap(FailureDomains.of(facts)::find).isEmpty()) {
                rows.add(row("node", node.name(), Optional.of(node.element()), outlook.afterFailureOf(List.of(node.name()))));
            }
        }
        facts.topology().quorumDevice().ifPresent(device ->
                rows.add(row("quorum device", device.name(), Optional.of(device.id()), outlook.afterLossOfDevice())));
        int all = outlook.running().partitions().stream().mapToInt(PartitionVotes::votes).sum();
        return rows.stream().filter(row -> row.left() < all).sorted(WORST_FIRST).toList();
    }

    private static String words(int count) {
        return switch (count) {
            case 0 -> "none";
            case 1 -> "any cluster node";
            default -> "any " + count + " cluster nodes";
        };
    }

    private static Row row(String kind, String name, Optional<ElementId> element, VoteState state) {
        return new Row(kind, name, element, state.partitions().stream()
                .max(Comparator.comparing(PartitionVotes::quorate).thenComparing(PartitionVotes::votes)));
    }
}
