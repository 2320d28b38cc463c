package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.advice.recovery.RecoverySteps;
import org.quorate.analysis.Facts;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.app.widget.finding.Mark;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.simulate.Placement;
import org.quorate.simulate.found.FoundEntry;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.RecoveryOutlook;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Names;

/// The consequences before the first event, in the state as found: what is wrong, the quorum, and the recovery.
final class FoundRows {

    private static final int NAMED = 3;

    private final Facts facts;
    private final FoundState found;

    private FoundRows(Facts facts, FoundState found) {
        this.facts = facts;
        this.found = found;
    }

    static List<Row> of(Facts facts, FoundState found) {
        return new FoundRows(facts, found).rows();
    }

    private List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        found.entries().stream().filter(entry -> entry.kind().isFailure() && entry.kind() != FoundEntry.Kind.NO_QUORUM)
                .forEach(entry -> rows.add(verdict(entry)));
        rows.add(quorum());
        if (found.fencing().isEmpty()) {
            rows.add(new Verdict(Sign.OK, "No node waits for fencing", List.of()));
        }
        found.entries().stream().filter(entry -> !entry.kind().isFailure()).forEach(entry -> rows.add(verdict(entry)));
        RecoveryOutlook outlook = found.recovery();
        outlook.text().ifPresent(
                text -> rows.add(new Verdict(Sign.WAITING, found.hasFailure() ? "Pending recovery" : "Pending actions", List.of(text))));
        List<String> steps = RecoverySteps.of(facts);
        if (!steps.isEmpty()) {
            rows.add(new Verdict(Sign.INFO, "Recovery steps", steps));
        }
        List<Row> moves = moves(outlook.started());
        if (!moves.isEmpty()) {
            rows.add(new Row.Heading("Resource placement", "as found → after"));
            rows.addAll(moves);
        }
        return rows;
    }

    private static Verdict verdict(FoundEntry entry) {
        boolean isUnderWay = entry.kind() == FoundEntry.Kind.FENCING || entry.kind() == FoundEntry.Kind.ON_UNCLEAN_NODE
                || entry.kind() == FoundEntry.Kind.LOST_INSTANCE;
        Sign sign = isUnderWay ? Sign.WAITING : entry.kind().isFailure() ? Sign.ERROR : Sign.INFO;
        return new Verdict(sign, entry.summary(), entry.detail().isEmpty() ? List.of() : List.of(entry.detail()));
    }

    private Verdict quorum() {
        QuorumState quorum = QuorumState.of(facts);
        Sign sign = switch (Mark.of(quorum)) {
            case DONE -> Sign.OK;
            case FAILED -> Sign.ERROR;
            default -> quorum.kind() == QuorumState.Kind.SPARE ? Sign.INFO : Sign.WARNING;
        };
        return new Verdict(sign, quorum.headline(), List.of(String.join(" ", quorum.details())), quorum.tally());
    }

    /// Compares by resource, because the numbers of clone instances do not identify them.
    private List<Row> moves(List<String> started) {
        Map<String, Set<String>> before = nodesByResource(found.placement());
        Map<String, Set<String>> after = nodesByResource(Placement.estimate(facts));
        List<Row> rows = new ArrayList<>();
        for (String name : started) {
            Set<String> from = before.getOrDefault(name, Set.of());
            Set<String> to = after.getOrDefault(name, Set.of());
            List<String> left = from.stream().filter(node -> !to.contains(node)).toList();
            List<String> reached = to.stream().filter(node -> !from.contains(node)).toList();
            if (!reached.isEmpty()) {
                Kind kind = facts.resources().find(name).map(known -> Kinds.of(known, facts)).orElse(Kind.SERVICE);
                rows.add(new Row.Instance(kind, name, listed(left), listed(reached), true, left.isEmpty() ? Sign.STARTED : Sign.MOVED,
                        left.isEmpty() ? "starts" : "moves", ""));
            }
        }
        return rows;
    }

    private static String listed(List<String> nodes) {
        return nodes.isEmpty() ? "no node" : Names.listed(nodes, NAMED);
    }

    private static Map<String, Set<String>> nodesByResource(Placement placement) {
        Map<String, Set<String>> nodes = new LinkedHashMap<>();
        placement.nodes().forEach((instance, node) -> {
            Set<String> ofResource = nodes.computeIfAbsent(Assignment.resource(instance), _ -> new TreeSet<>());
            node.ifPresent(ofResource::add);
        });
        return nodes;
    }
}
