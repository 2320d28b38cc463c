package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.FencingMatrix.ByDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix.Row;
import org.quorate.analysis.fencing.availability.FencingMatrix.Way;
import org.quorate.analysis.fencing.availability.FencingMatrix.WithHost;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.fencing.availability.Verdict.Kind;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.text.Count;

/// Answers "Can this node be fenced?" for every picture, table, report and comparison. [FencingMatrix#of] shows a device that fails
/// with its target as a mere condition. Here, a node counts only if it is fenced after its own failure, as in the goals.
public final class NodeFenceability {

    private final Row row;
    private final boolean isNeeded;
    /// Of a guest node; empty for other nodes.
    private final List<NodeFenceability> hosts;
    private final Lazy<List<FencingCase>> exceptions;

    private NodeFenceability(Facts facts, Row configured) {
        hosts = configured instanceof WithHost guest ? guest.hosts().stream().map(host -> of(facts, host)).toList() : List.of();
        row = switch (configured) {
            case ByDevice own -> afterOwnFailure(facts, withEffects(facts, own));
            case WithHost guest -> new WithHost(guest.node(), guest.vm(), hosts.stream().map(NodeFenceability::row).toList(),
                    guest.miss());
        };
        isNeeded = !row.isOfOnlyMember(facts.nodes());
        exceptions = new Lazy<>(() -> row instanceof WithHost || isImpossible() ? List.of()
                : Stream.of(FencingCase.values()).filter(each -> each.prevents(row.node(), facts)).toList());
    }

    /// Only a guest node needs the whole matrix, so a drawing can ask for its visible nodes.
    public static NodeFenceability of(Facts facts, Node node) {
        Facts fresh = facts.withoutStatus();
        return fresh.keep(NodeFenceability.class, node, () -> new NodeFenceability(fresh, node.kind() == Node.Kind.GUEST
                ? FencingMatrix.of(fresh).withHost().filter(row -> row.node().equals(node)).findFirst().orElseThrow()
                : FencingMatrix.rowOf(node, fresh.fencing(), FencePaths.of(fresh))));
    }

    /// Returns the answers for all nodes, with the guest nodes last.
    public static List<NodeFenceability> ofAll(Facts facts) {
        Facts fresh = facts.withoutStatus();
        return FencingMatrix.of(fresh).rows().stream().map(row -> of(fresh, row)).toList();
    }

    /// Returns the rows of [#ofAll].
    public static FencingMatrix matrix(Facts facts) {
        return facts.withoutStatus().keep(FencingMatrix.class, NodeFenceability.class,
                () -> new FencingMatrix(ofAll(facts).stream().map(NodeFenceability::row).toList()));
    }

    private static NodeFenceability of(Facts fresh, Row configured) {
        return fresh.keep(NodeFenceability.class, configured.node(), () -> new NodeFenceability(fresh, configured));
    }

    /// Marks the levels that report success and miss. Pacemaker never reaches the levels behind such a one.
    private static ByDevice withEffects(Facts facts, ByDevice row) {
        List<Way> ways = new ArrayList<>();
        Optional<Verdict.Reason> earlier = Optional.empty();
        boolean isDecided = false;
        for (Way way : row.ways()) {
            boolean succeeds = FenceAvailability.of(facts).reportsSuccess(row.node(), way);
            Optional<Verdict.Reason> miss = !succeeds ? Optional.empty() : FenceEffects.of(facts).miss(row.node(), way.devices())
                    .map(found -> new Verdict.Reason(found.cause(), found.reason()));
            Optional<Verdict.Reason> added = earlier.or(() -> miss).filter(reason -> !way.verdict().has(reason.cause()));
            ways.add(added.map(reason -> withReason(way, reason)).orElse(way));
            if (!isDecided && succeeds && !way.verdict().has(Cause.NEEDS_SYSTEM)) {
                isDecided = true;
                earlier = miss.map(reason -> new Verdict.Reason(reason.cause(), hiding(way, reason)));
            }
        }
        return new ByDevice(row.node(), ways, row.enabled(), row.known());
    }

    private static String hiding(Way way, Verdict.Reason reason) {
        String name = way.level().map(level -> "level " + level.index()).orElse(way.devices().getFirst());
        return reason.cause() == Cause.PRETENCE ? "the node is already down (%s only reports success)".formatted(name)
                : "%s reports success first, although %s".formatted(name, reason.text());
    }

    private static Way withReason(Way way, Verdict.Reason reason) {
        List<Verdict.Reason> reasons = new ArrayList<>(way.verdict().reasons());
        reasons.add(reason);
        return new Way(way.level(), way.cells(), new Verdict(reasons));
    }

    private static ByDevice afterOwnFailure(Facts facts, ByDevice row) {
        Part failed = NodeLosses.part(facts, row.node());
        // Fencing that needs no running resource works in every placement, and saves the simulation.
        FenceAvailability withoutResources = FenceAvailability.of(facts).withPlacement(Map.of());
        if (!row.verdict().isPossible()) {
            return row;
        }
        FenceEffects effects = FenceEffects.of(facts);
        Outage outage = FaultTree.of(facts).outage(List.of(failed));
        if (withoutResources.canFence(row.node(), outage) && !effects.misses(row.node(), () -> withoutResources.outlook(row.node(),
                outage))) {
            return row;
        }
        for (FencingPlan.Duty duty : SingleFailures.of(facts).plan(List.of(new Event.Fail(failed))).duties()) {
            if (duty.target().equals(row.node()) && (!duty.isPossible()
                    || (!duty.outlook().failed().isEmpty() && effects.misses(row.node(), duty::outlook)))) {
                List<Way> ways = row.ways().stream().map(way -> withFailure(way, row.node(), duty.outlook().failed())).toList();
                return new ByDevice(row.node(), ways, row.enabled(), row.known());
            }
        }
        return row;
    }

    private static Way withFailure(Way way, Node node, List<FenceAvailability.Attempt> attempts) {
        if (!way.verdict().isPossible()) {
            return way;
        }
        FenceAvailability.Attempt attempt =
                attempts.stream().filter(each -> each.devices().equals(way.devices())).findFirst().orElse(attempts.getLast());
        return withReason(way, new Verdict.Reason(Cause.FAILS_WITH_NODE, "if %s fails, %s".formatted(node.name(), attempt.reason()
                .text())));
    }

    public Node node() {
        return row.node();
    }

    public Verdict verdict() {
        return row.verdict();
    }

    public Row row() {
        return row;
    }

    /// Returns the node's fencing levels, or its devices. Empty for a guest node, and if fencing is disabled.
    public List<Way> levels() {
        return row instanceof ByDevice own && own.enabled() ? own.ways() : List.of();
    }

    /// Returns the further failures that prevent fencing.
    public List<FencingCase> exceptions() {
        return exceptions.get();
    }

    /// False for the only cluster node and its guest nodes, if they cannot be fenced: no other node could recover their resources.
    public boolean isNeeded() {
        return isNeeded;
    }

    /// Whether a device or watchdog is known to be there for the node. Its power and its cables can still be unknown.
    public boolean canBeFenced() {
        return Assurance.of(verdict()).isConfirmed();
    }

    /// Whether the node is known to be unfenceable. If neither this nor [#canBeFenced] holds, the answer is unknown.
    public boolean isImpossible() {
        return !verdict().isPossible();
    }

    /// Whether the node can be fenced although one of its levels or devices cannot work.
    public boolean isDegraded() {
        return row instanceof ByDevice own && own.isDegraded();
    }

    /// Selects the node's mark. A guest node has the worst one of its hosts.
    public Assurance assurance() {
        Assurance own = Assurance.of(verdict());
        if (own.isConfirmed() && isLimited()) {
            return Assurance.CONDITIONAL;
        }
        return isImpossible() ? own : hosts.stream().map(NodeFenceability::assurance).max(Comparator.naturalOrder()).orElse(own);
    }

    /// A broken level is a condition. So is a rack or site, because one failure is enough there; the other exceptions need two.
    private boolean isLimited() {
        return isDegraded() || exceptions().stream().anyMatch(FencingCase::isPlace);
    }

    /// Returns the words for a list of nodes, which states [Fenceability#missingFact] once: `has a fence device`.
    public String brief() {
        return switch (assurance()) {
            case HAS_DEVICE -> exceptions().isEmpty() ? "has a fence device" : text();
            case UNKNOWN -> Assurance.limit(verdict());
            case WORKS, CONDITIONAL, IMPOSSIBLE -> text();
        };
    }

    /// `can be fenced, unless the BMC fails too`
    private String text() {
        if (canBeFenced()) {
            return "can be fenced" + condition(List.of(this)).map(condition -> ", " + condition).orElse("");
        }
        return isImpossible() ? "cannot be fenced: " + String.join("; ", reasons(Kind.IMPOSSIBLE)) : verdict().text();
    }

    List<String> reasons(Kind kind) {
        return verdict().reasons().stream().filter(reason -> reason.cause().kind() == kind).map(Verdict.Reason::text).toList();
    }

    /// Returns the most important limit of some nodes that can be fenced.
    static Optional<String> condition(List<NodeFenceability> nodes) {
        if (nodes.stream().anyMatch(NodeFenceability::isDegraded)) {
            return Optional.of("but a level cannot work");
        }
        List<String> conditions = conditions(nodes);
        if (!conditions.isEmpty()) {
            return Optional
                    .of(conditions.size() == 1 ? "if " + conditions.getFirst() : "under " + Count.of(conditions.size(), "condition"));
        }
        // A tick has no condition beside it. The details name the cases that need two failures.
        boolean works = nodes.stream().allMatch(node -> node.assurance() == Assurance.WORKS);
        List<Verdict> verdicts = nodes.stream().map(NodeFenceability::verdict).toList();
        return exception(nodes).filter(_ -> !works).or(() -> unknown(verdicts).stream().findFirst().map(fact -> fact + " unknown"));
    }

    static List<String> conditions(List<NodeFenceability> nodes) {
        return nodes.stream().flatMap(node -> node.reasons(Kind.CONDITIONAL).stream()).distinct().toList();
    }

    /// Returns the facts about the fence devices that the design lacks, the most important one first.
    static List<String> unknown(List<Verdict> verdicts) {
        List<String> lacking = new ArrayList<>();
        if (verdicts.stream().anyMatch(verdict -> verdict.has(Cause.POWER_UNKNOWN))) {
            lacking.add("power source");
        }
        if (verdicts.stream().anyMatch(verdict -> verdict.has(Cause.NETWORK_UNKNOWN))) {
            lacking.add("network path");
        }
        return lacking;
    }

    static Optional<String> exception(List<NodeFenceability> nodes) {
        List<String> parts =
                nodes.stream().flatMap(node -> node.exceptions().stream()).distinct().sorted().map(FencingCase::noun).toList();
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        String others = String.join(", ", parts.subList(0, parts.size() - 1));
        return Optional.of("unless the %s%s fails too".formatted(others.isEmpty() ? "" : others + " or ", parts.getLast()));
    }
}
