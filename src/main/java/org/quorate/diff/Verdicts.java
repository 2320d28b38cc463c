package org.quorate.diff;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Drift;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.OptionHistory;
import org.quorate.model.Resource;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Rules;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.text.Ranges;

/// What can be said against one design, each with a key by which it is found again in another one: findings, nodes that cannot be fenced,
/// and how many nodes may fail; and what failures do to it.
final class Verdicts {

    private static final String START = "start";

    private final Map<String, Verdict> all = new LinkedHashMap<>();
    private final Map<String, String> unfenceable = new HashMap<>();
    private final Facts facts;
    /// what rules speak of
    private final Set<String> points = new LinkedHashSet<>();
    /// findings that somebody has accepted: they are there as before
    private final Set<String> accepted = new HashSet<>();
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final DesignCheck check;
    private final Rules rules;
    private final UnaryOperator<ElementId> successor;

    /// @param weight how much it counts against the design, for those that have a degree; else 1
    private record Verdict(String topic, Severity severity, String text, int weight, List<ElementId> subjects) {

        static Verdict of(Finding finding) {
            return new Verdict(finding.rule(), finding.severity(), finding.message(), 1, finding.subjects());
        }
    }

    private Verdicts(Design design, Facts facts, Checker checker, Scope scope, UnaryOperator<ElementId> successor) {
        this.facts = facts;
        this.successor = successor;
        rules = checker.rules();
        QuorumTable quorum = QuorumTable.of(facts);
        NodeFenceability.ofAll(facts).stream().filter(NodeFenceability::isImpossible).forEach(this::unfenced);
        VoteRules.of(facts).refusal()
                .ifPresent(reason -> all.put(START,
                        new Verdict("Cluster start", Severity.ERROR, "No node comes online. " + reason + ".", 1, List.of())));
        all.put("quorum", new Verdict("Quorum", Severity.WARNING, quorum.allowance(), -quorum.tolerated().orElse(-1), List.of()));
        CheckResult found = checker.check(design, facts,
                id -> scope.rules().test(id) || checker.rules().canSuppress(id));
        check = DesignCheck.of(checker, design, facts).reporting(found);
        found.findings().forEach(finding -> {
            points(finding.rule(), finding.subjects()).forEach(points::add);
            findings.putIfAbsent(key(finding), finding);
            all.putIfAbsent(key(finding), Verdict.of(finding));
        });
        found.muted().stream().map(CheckResult.Muted::finding).forEach(finding -> {
            points(finding.rule(), finding.subjects()).forEach(points::add);
            accepted.add(key(finding));
        });
    }

    /// Findings of one rule about the same objects count as one, so that a change of their case is neither a gain nor a loss.
    private String key(Finding finding) {
        FindingId id = finding.id();
        List<?> setting = List.of(id.caseId(), id.option().map(OptionHistory::commonName), id.value(), id.failure());
        return id.rule() + " " + (id.subjects().isEmpty() ? setting : successors(id.subjects()));
    }

    private List<ElementId> successors(List<ElementId> subjects) {
        return subjects.stream().map(successor).sorted(Comparator.comparing(ElementId::value)).toList();
    }

    private Stream<String> points(String rule, List<ElementId> subjects) {
        return successors(subjects).stream().map(subject -> rule + " " + subject);
    }

    /// @param successor gives the same id to hardware and to what replaces it, so that a finding about both is one finding
    static Verdicts of(Design design, Facts facts, Checker checker, Scope scope, UnaryOperator<ElementId> successor) {
        return new Verdicts(design, facts, checker, scope, successor);
    }

    Facts facts() {
        return facts;
    }

    Optional<Finding> finding(Consequence consequence) {
        return Optional.ofNullable(findings.get(consequence.key()));
    }

    DesignCheck check() {
        return check;
    }

    private void unfenced(NodeFenceability answer) {
        Node node = answer.node();
        String key = "fencing " + node.name();
        unfenceable.put(key, node.name());
        all.put(key, new Verdict("Fencing of " + node.name(), Severity.ERROR, answer.verdict().text(), 1, List.of(node.element())));
    }

    /// What only one of the two has, the worst first.
    ///
    /// @param scope outside of which the result is meaningless, if either design was checked within it
    static List<Consequence> between(Verdicts before, Verdicts after, Scope scope) {
        Set<String> keys = new LinkedHashSet<>(after.all.keySet());
        keys.addAll(before.all.keySet());
        List<Finding> fresh = after.findings.values().stream().filter(finding -> !before.findings.containsKey(after.key(finding))).toList();
        before.findings.forEach((key, finding) -> {
            if (!after.findings.containsKey(key) && after.rules.isSuppressed(finding, fresh)) {
                keys.remove(key);
            }
        });
        // failures have no impact to compare in a cluster that does not start
        boolean bothStart = !keys.contains(START);
        if (!bothStart) {
            keys.remove("quorum");
        }
        // without fencing all seems to go on, at the risk of the data: that is not the better outcome
        boolean isFenced = after.facts.fencing().isEnabled();
        Stream<Consequence> failures = Stream.of(scope).filter(each -> bothStart && each.simulates())
                .map(_ -> Outcomes.of(before, after))
                .flatMap(outcomes -> Stream.concat(outcomes.singles(scope.singles()).stream(), outcomes.pairs(scope.pairs()).stream()))
                .filter(outcome -> before.facts.fencing().isEnabled() == isFenced || outcome.isGain() == isFenced);
        return Stream.of(keys.stream().flatMap(key -> consequence(key, before, after).stream()), failures, loosened(before, after, true),
                loosened(after, before, false), newRemoteWatchdogs(before.facts, after.facts),
                KdumpWaits.between(before.facts, after.facts),
                scope.paths() ? SecondPaths.between(before.facts, after.facts) : Stream.<Consequence>empty()).flatMap(each -> each)
                .sorted(Comparator.comparingInt(Consequence::rank)).toList();
    }

    private static Stream<Consequence> newRemoteWatchdogs(Facts before, Facts after) {
        List<String> known = RemoteWatchdogs.of(before).stream().map(Node::name).toList();
        List<Node> nodes = RemoteWatchdogs.of(after).stream().filter(node -> !known.contains(node.name())).toList();
        if (nodes.isEmpty()) {
            return Stream.empty();
        }
        String text = ("Fencing of %s now relies on a watchdog that Pacemaker cannot verify. "
                + "Unless sbd_remote runs there with %s, resources can run twice.")
                .formatted(Ranges.of(nodes.stream().map(Node::name).toList()), RemoteWatchdogs.timeoutSetting(after));
        return Stream.of(new Consequence("remote watchdogs", "Remote watchdog", Optional.of(Severity.WARNING), "", text,
                nodes.stream().map(Node::element).toList()));
    }

    /// The services that one design holds where they run and the other one does not.
    ///
    /// @param isWorse whether the one that holds them is the earlier one
    private static Stream<Consequence> loosened(Verdicts holding, Verdicts other, boolean isWorse) {
        List<String> anyway = Drift.loose(holding.facts).stream().map(Resource::name).toList();
        List<Resource> loose = Drift.loose(other.facts).stream().filter(each -> !anyway.contains(each.name()))
                .filter(each -> holding.facts.resources().topLevel().anyMatch(held -> held.name().equals(each.name())
                        && holding.facts.locations().allowed(held).size() > 1))
                .toList();
        String held = "kept in place by a constraint or resource-stickiness";
        String drifts = "no resource-stickiness, so Pacemaker may move it to balance the load, even if only a fence device fails";
        return loose.isEmpty() ? Stream.empty()
                : Stream.of(new Consequence("drift " + isWorse,
                        "Unnecessary moves of " + Ranges.of(loose.stream().map(Resource::name).toList()),
                        isWorse ? Optional.of(Severity.WARNING) : Optional.empty(), isWorse ? held : drifts, isWorse ? drifts : held,
                        loose.stream().map(Resource::id).toList()));
    }

    private static Optional<Consequence> consequence(String key, Verdicts before, Verdicts after) {
        Verdict old = before.all.get(key);
        Finding finding = after.findings.get(key);
        Verdict now = old == null && finding != null ? before.newPart(finding) : after.all.get(key);
        String node = before.unfenceable.getOrDefault(key, after.unfenceable.get(key));
        String otherwise = node == null ? "" : "can be fenced";
        if (node != null && (before.lacks(node) || after.lacks(node))
                || old != null && now != null && old.weight() == now.weight() && old.severity() == now.severity()) {
            return Optional.empty();
        }
        if (old == null && before.accepted.contains(key) || now == null && after.accepted.contains(key)) {
            return Optional.empty();
        }
        if (old == null && now != null && before.has(now) || now == null && old != null && after.has(old)) {
            return Optional.empty();
        }
        Verdict said = now == null ? java.util.Objects.requireNonNull(old) : now;
        int change = (now == null ? 0 : now.weight()) - (old == null ? 0 : old.weight());
        boolean worse = change > 0 || change == 0 && now != null && old != null && now.severity().compareTo(old.severity()) < 0;
        String still = now == null ? after.reported(said, " The rule still reports %s.") : "";
        String known = old == null && finding != null && finding.each() ? before.reported(said, " %s had this finding before.") : "";
        Consequence consequence = new Consequence(key, said.topic(), worse ? Optional.of(said.severity()) : Optional.empty(),
                text(old, otherwise) + still, text(now, otherwise) + known, said.subjects(), false,
                Optional.ofNullable(before.findings.get(key)).map(Finding::id), node == null ? key : "fencing");
        boolean isSkipped = now == null && after.check.ofRules().unjudged().stream()
                .anyMatch(skip -> skip.rule().equals(said.topic()) && !before.check.ofRules().unjudged().contains(skip));
        return Optional.of(isSkipped ? consequence.unchecked(Consequence.OMITS_DATA) : consequence);
    }

    /// Returns what a finding of the other design adds to this one's. It can merge a known problem with a new one.
    private Verdict newPart(Finding finding) {
        List<Finding> added = finding.parts().stream().filter(part -> !reports(part)).toList();
        if (added.isEmpty() || added.size() == finding.parts().size()) {
            return Verdict.of(finding);
        }
        Severity severity = added.stream().map(Finding::severity).min(Comparator.naturalOrder()).orElseThrow();
        return Verdict.of(added.size() == 1 ? added.getFirst() : finding.withSeverity(severity));
    }

    /// Whether a finding here is at least as severe, and covers the same objects.
    private boolean reports(Finding part) {
        return !part.subjects().isEmpty() && findings.values().stream()
                .flatMap(known -> known.parts().isEmpty() ? Stream.of(known) : known.parts().stream())
                .anyMatch(known -> known.rule().equals(part.rule()) && known.severity().compareTo(part.severity()) <= 0
                        && successors(known.subjects()).containsAll(successors(part.subjects())));
    }

    /// Names those objects of the other design's finding that its rule reports here too; empty if there are none.
    private String reported(Verdict other, String form) {
        List<String> names = other.subjects().stream().filter(id -> points(other.topic(), List.of(id)).allMatch(points::contains))
                .flatMap(id -> facts.topology().elements().find(id).stream()).map(Element::name).toList();
        return names.isEmpty() ? "" : form.formatted(Ranges.of(names));
    }

    /// Whether a rule speaks here of the same objects, perhaps in other company.
    private boolean has(Verdict verdict) {
        return !verdict.subjects().isEmpty() && points(verdict.topic(), verdict.subjects()).allMatch(points::contains);
    }

    /// whether a node is not there at all, so that nothing is lost or won
    private boolean lacks(String node) {
        return facts.nodes().find(node).isEmpty();
    }

    private static String text(@org.jspecify.annotations.Nullable Verdict verdict, String otherwise) {
        return verdict != null ? verdict.text() : otherwise;
    }
}
