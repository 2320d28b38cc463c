package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Verdict.Kind;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Answers "Can every node be fenced?" with one verdict and its words. Guest nodes need no device, so they are not counted.
///
/// @param nodes        the cluster nodes and remote nodes, without the only member of a cluster
/// @param failedGuests the guest nodes that cannot be fenced
public record Fenceability(FencingMatrix matrix, List<NodeFenceability> nodes, List<String> failedGuests) {

    private static final int MOST_NAMES = 3;

    public static Fenceability of(Facts facts) {
        FencingMatrix matrix = NodeFencing.of(facts);
        return new Fenceability(matrix,
                matrix.byDevice().filter(row -> !row.isOfOnlyMember(facts.nodes())).map(row -> NodeFenceability.of(facts, row)).toList(),
                matrix.withHost().filter(row -> !row.verdict().isPossible() && !row.isOfOnlyMember(facts.nodes()))
                        .map(row -> row.node().name()).toList());
    }

    /// Returns the worst verdict; unknown if there is no node to fence.
    public Kind kind() {
        return !failedGuests.isEmpty() ? Kind.IMPOSSIBLE
                : nodes.stream().map(NodeFenceability::kind).max(Comparator.naturalOrder()).orElse(Kind.UNKNOWN);
    }

    /// Whether a node lacks a device or a value, or has a level that cannot work.
    public boolean needsSetup() {
        return nodes.stream().anyMatch(node -> !node.canBeFenced() || node.row().isDegraded());
    }

    /// `5 of 5 can be fenced`
    public String headline() {
        if (nodes.isEmpty()) {
            return matrix.rows().isEmpty() ? "no nodes" : "not needed for one node";
        }
        return nodes.stream().allMatch(Fenceability::isUnconfirmed) ? "unknown for " + Count.of(nodes.size(), "node")
                : count() + " can be fenced";
    }

    /// `5 of 5`
    public String count() {
        return nodes.stream().filter(NodeFenceability::canBeFenced).count() + " of " + nodes.size();
    }

    /// Returns the words that follow the headline: `unless the BMC fails too`.
    public Optional<String> condition() {
        List<String> failed = names(node -> node.kind() == Kind.IMPOSSIBLE);
        List<String> unconfirmed = names(Fenceability::isUnconfirmed);
        if (!failed.isEmpty() || !failedGuests.isEmpty()) {
            return failed.size() == nodes.size() && !nodes.isEmpty() ? Optional.empty()
                    : Optional.of("not " + Names.listed(failed.isEmpty() ? failedGuests : failed, 2));
        }
        if (!unconfirmed.isEmpty()) {
            return unconfirmed.size() == nodes.size() ? Optional.empty() : Optional.of("unknown for " + Names.listed(unconfirmed, 2));
        }
        return NodeFenceability.condition(nodes);
    }

    /// Returns the words on the further failures that prevent fencing: `unless the BMC or rack fails too`.
    public Optional<String> exception() {
        return NodeFenceability.exception(nodes);
    }

    /// `5 of 5 can be fenced, unless the BMC fails too`
    public String text() {
        return headline() + condition().map(condition -> ", " + condition).orElse("");
    }

    /// Returns sentences with every limit, and with the reason why guest nodes are not counted.
    public List<String> details() {
        List<String> sentences = new ArrayList<>();
        addNames(sentences, "%s cannot be fenced.",
                Stream.concat(names(node -> node.kind() == Kind.IMPOSSIBLE).stream(), failedGuests.stream()).toList());
        addNames(sentences, "A fencing level of %s cannot work.", names(node -> node.row().isDegraded()));
        addNames(sentences, "Fencing works only if %s.", reasons(Kind.CONDITIONAL));
        for (FencingCase each : FencingCase.values()) {
            addNames(sentences, "If the " + each.noun() + " fails too, %s cannot be fenced.",
                    names(node -> node.exceptions().contains(each)));
        }
        addNames(sentences, "The design lacks data to confirm that %s can be fenced.", names(Fenceability::isUnconfirmed));
        missingFact().ifPresent(sentences::add);
        guests().ifPresent(sentences::add);
        return sentences;
    }

    /// States once for all nodes which hardware data is missing, and the condition that follows from it.
    public Optional<String> missingFact() {
        List<String> lacking = NodeFenceability
                .unknown(nodes.stream().flatMap(node -> node.row().possible().stream()).map(FencingMatrix.Way::verdict).toList());
        return lacking.isEmpty() ? Optional.empty()
                : Optional.of("The design does not specify the %s of the fence devices. Fencing works only if they stay available."
                        .formatted(Names.listed(lacking)));
    }

    /// Returns the sentence on guest nodes, if there are any.
    public Optional<String> guests() {
        long guests = matrix.withHost().count();
        return guests == 0 ? Optional.empty()
                : Optional.of(Count.of(guests, "guest node is", "guest nodes are") + " fenced via the host, and not counted.");
    }

    private static void addNames(List<String> sentences, String sentence, List<String> names) {
        if (!names.isEmpty()) {
            sentences.add(sentence.formatted(Names.listed(names, MOST_NAMES)));
        }
    }

    private static boolean isUnconfirmed(NodeFenceability node) {
        return node.kind() == Kind.UNKNOWN && !node.canBeFenced();
    }

    private List<String> reasons(Kind kind) {
        return nodes.stream().filter(NodeFenceability::canBeFenced).flatMap(node -> node.reasons(kind).stream()).distinct().toList();
    }

    private List<String> names(Predicate<NodeFenceability> which) {
        return nodes.stream().filter(which).map(node -> node.row().node().name()).toList();
    }
}
