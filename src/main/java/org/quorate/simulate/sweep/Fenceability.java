package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Kind;
import org.quorate.analysis.nodes.Node;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Answers "Can every node be fenced?" with one verdict and its words. Guest nodes need no device, so they are not counted.
///
/// @param nodes      the cluster nodes and remote nodes, without the only member of a cluster
/// @param guestNodes the guest nodes, without those of that member
public record Fenceability(FencingMatrix matrix, List<NodeFenceability> nodes, List<NodeFenceability> guestNodes) {

    private static final int MOST_NAMES = 3;

    public static Fenceability of(Facts facts) {
        return facts.withoutStatus().keep(Fenceability.class, () -> summarise(facts));
    }

    private static Fenceability summarise(Facts facts) {
        List<NodeFenceability> all = NodeFenceability.ofAll(facts);
        // The window calls this in the background, and reads the result in its own thread.
        all.forEach(NodeFenceability::exceptions);
        Map<Boolean, List<NodeFenceability>> byGuest =
                all.stream().filter(NodeFenceability::isNeeded).collect(Collectors.partitioningBy(each -> each.node().kind()
                        == Node.Kind.GUEST));
        return new Fenceability(NodeFenceability.matrix(facts),
                byGuest.getOrDefault(false, List.of()), byGuest.getOrDefault(true, List.of()));
    }

    /// Returns the worst answer; empty if there is no node to fence.
    public Optional<Assurance> assurance() {
        return Stream.concat(nodes.stream(), guestNodes.stream()).map(NodeFenceability::assurance).max(Comparator.naturalOrder());
    }

    /// Returns the nodes of all kinds that must be fenceable, and are known not to be.
    public List<String> unfenceable() {
        return Stream.concat(nodes.stream(), guestNodes.stream()).filter(NodeFenceability::isImpossible).map(each -> each.node().name())
                .toList();
    }

    /// Whether a node lacks a device or a value, or has a level that cannot work.
    public boolean needsSetup() {
        return nodes.stream().anyMatch(node -> !node.canBeFenced() || node.isDegraded());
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
        List<String> failed = names(NodeFenceability::isImpossible);
        List<String> unconfirmed = names(Fenceability::isUnconfirmed);
        if (!unfenceable().isEmpty()) {
            return failed.size() == nodes.size() && !nodes.isEmpty() ? Optional.empty()
                    : Optional.of("not " + Names.listed(failed.isEmpty() ? unfenceable() : failed, 2));
        }
        if (!unconfirmed.isEmpty()) {
            return unconfirmed.size() == nodes.size() ? Optional.empty() : Optional.of("unknown for " + Names.listed(unconfirmed, 2));
        }
        return NodeFenceability.condition(nodes);
    }

    /// Whether the [#condition] names all that limits a fence device or level.
    public boolean namesItsOnlyCondition() {
        List<Verdict> limited = nodes.stream().flatMap(node -> node.levels().stream()).map(FencingMatrix.Way::verdict)
                .filter(verdict -> verdict.kind() == Verdict.Kind.CONDITIONAL || !verdict.isPossible()).toList();
        List<String> reasons = limited.stream().flatMap(verdict -> verdict.reasons().stream())
                .filter(reason -> reason.cause().kind() == Verdict.Kind.CONDITIONAL).map(Verdict.Reason::text).distinct().toList();
        boolean hasNoWorseLimit = unfenceable().isEmpty() && !needsSetup();
        return hasNoWorseLimit && limited.size() == 1 && reasons.size() == 1 && NodeFenceability.conditions(nodes).equals(reasons);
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
        addNames(sentences, "%s cannot be fenced.", unfenceable());
        addNames(sentences, "A fencing level of %s cannot work.", names(NodeFenceability::isDegraded));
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
        Stream<FencingMatrix.Way> possible =
                matrix.byDevice().filter(FencingMatrix.ByDevice::enabled).flatMap(row -> row.possible().stream());
        List<String> lacking = NodeFenceability.unknown(possible.map(FencingMatrix.Way::verdict).toList());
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
        return node.assurance() == Assurance.UNKNOWN;
    }

    private List<String> reasons(Kind kind) {
        return nodes.stream().filter(NodeFenceability::canBeFenced).flatMap(node -> node.reasons(kind).stream()).distinct().toList();
    }

    private List<String> names(Predicate<NodeFenceability> which) {
        return nodes.stream().filter(which).map(node -> node.node().name()).toList();
    }
}
