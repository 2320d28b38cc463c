package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.FencingLevel;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Identifiers;
import org.quorate.text.Names;
import org.quorate.text.Ranges;
import org.quorate.text.Sentence;
import tools.jackson.core.JsonGenerator;

/// The fencing matrix, for people and for programs.
final class FencingReport {

    private static final int NAMED = 6;

    private final Fenceability fencing;
    private final FencingMatrix matrix;

    FencingReport(Facts facts) {
        fencing = Fenceability.of(facts);
        matrix = fencing.matrix();
    }

    /// Returns a sentence that names the nodes that cannot be fenced; empty if there are none.
    Optional<String> unfenceable() {
        return Optional.of(fencing.unfenceable()).filter(nodes -> !nodes.isEmpty())
                .map(nodes -> Names.listed(nodes, NAMED) + " cannot be fenced.");
    }

    /// Returns the verdict of the window, followed by the fencing levels and devices that have a condition or cannot work.
    List<String> summary(boolean isVerbose) {
        Optional<String> condition = fencing.condition().or(fencing::exception);
        List<String> lines = new ArrayList<>();
        lines.add(Sentence.capitalised(fencing.headline()) + condition.map(", "::concat).orElse("") + ".");
        fencing.exception().filter(clause -> !condition.equals(Optional.of(clause)))
                .ifPresent(clause -> lines.add("Fencing works " + clause + "."));
        if (isVerbose || !fencing.namesItsOnlyCondition()) {
            lines.addAll(limits(isVerbose));
        }
        fencing.missingFact().ifPresent(lines::add);
        fencing.guests().ifPresent(lines::add);
        if (!fencing.nodes().isEmpty() && fencing.nodes().stream().allMatch(each -> each.node().kind() == Node.Kind.REMOTE)) {
            lines.add("The only cluster node is not counted, because no other node could fence it.");
        }
        return lines;
    }

    /// @param verdict empty if SBD on the remote node is the only condition
    private record Limit(String method, Optional<String> verdict, boolean needsNodeDown, List<Verdict.Cause> causes) {

        private static final Set<Verdict.Cause> OF_SBD = Set.of(Verdict.Cause.NEEDS_SBD_THERE, Verdict.Cause.NEEDS_NODE_DOWN);

        static Limit of(FencingMatrix.Way way) {
            boolean needsSbd = way.verdict().reasons().stream().allMatch(reason -> OF_SBD.contains(reason.cause()));
            return new Limit(way.level().map(level -> "Level " + level.index()).orElseGet(() -> "Device " + devices(way)),
                    needsSbd ? Optional.empty() : Optional.of(predicate(way.verdict())),
                    needsSbd && way.verdict().has(Verdict.Cause.NEEDS_NODE_DOWN),
                    way.verdict().reasons().stream().map(Verdict.Reason::cause).toList());
        }

        private static String predicate(Verdict verdict) {
            List<String> reasons = verdict.reasons().stream().filter(reason -> reason.cause().kind() == verdict.kind()).map(Verdict.Reason::text).toList();
            return verdict.isPossible() ? "works only if " + Names.listed(reasons) : "cannot work: " + String.join("; ", reasons);
        }

        String text(List<String> nodes) {
            String needs = "requires SBD and a watchdog on " + Count.form(nodes.size(), "that node", "those nodes");
            String predicate = needsNodeDown ? "works only if the node is down or hangs, not just unreachable. It " + needs : needs;
            return "%s of %s %s.".formatted(method, Names.listed(nodes, NAMED), verdict.orElse(predicate));
        }
    }

    /// Of several limits with the same kinds of cause, only the first is explained.
    private List<String> limits(boolean isVerbose) {
        Map<Limit, List<String>> limits = new LinkedHashMap<>();
        fencing.nodes().forEach(node -> node.levels().stream()
                .filter(way -> way.verdict().kind() == Verdict.Kind.CONDITIONAL || !way.verdict().isPossible())
                .forEach(way -> limits.computeIfAbsent(Limit.of(way), _ -> new ArrayList<>()).add(node.node().name())));
        List<String> lines = new ArrayList<>();
        for (List<Map.Entry<Limit, List<String>>> alike : Groups.of(List.copyOf(limits.entrySet()), each -> each.getKey().causes())) {
            int explained = isVerbose || alike.size() <= 2 ? alike.size() : 1;
            alike.subList(0, explained).forEach(each -> lines.add(each.getKey().text(each.getValue())));
            List<String> others = alike.stream().skip(explained).flatMap(each -> each.getValue().stream()).distinct().toList();
            if (!others.isEmpty()) {
                lines.add("Fencing of %s has a similar limit.".formatted(Ranges.of(others)));
            }
        }
        return lines;
    }

    /// A line for each way to fence a node, one below the other; a line for the guest nodes that are fenced alike.
    void printTable(TextOutput out) {
        TextTable table = new TextTable("NODE", "LEVEL", "FENCE DEVICES", "RESULT");
        matrix.byDevice().forEach(row -> rows(row, table));
        matrix.withHost().collect(Collectors.groupingBy(row -> row.verdict().text(), LinkedHashMap::new,
                Collectors.mapping(row -> row.node().name(), Collectors.toList())))
                .forEach((verdict, names) -> table.row(Ranges.of(names), "-", "recovery of the VM", verdict));
        out.paragraph();
        table.print(out);
        matrix.openOrder().ifPresent(out::line);
    }

    private static void rows(FencingMatrix.ByDevice row, TextTable table) {
        if (row.ways().isEmpty() || !row.enabled()) {
            table.row(row.node().name(), "-", "-", row.verdict().text());
            return;
        }
        for (FencingMatrix.Way way : row.ways()) {
            table.row(way == row.ways().getFirst() ? row.node().name() : "", way.level().map(FencingLevel::index).orElse("-"), devices(way), way.verdict().text());
        }
    }

    private static String devices(FencingMatrix.Way way) {
        return way.cells().stream().map(FencingMatrix.Cell::device).collect(Collectors.joining(" + "));
    }

    void json(JsonGenerator json) {
        for (FencingMatrix.Row row : matrix.rows()) {
            json.writeStartObject();
            json.writeStringProperty("node", row.node().name());
            json.writeStringProperty("kind", row.node().kind().term());
            verdict(json, row.verdict());
            switch (row) {
                case FencingMatrix.ByDevice byDevice -> ways(json, byDevice.ways());
                case FencingMatrix.WithHost withHost -> {
                    json.writeStringProperty("vm", withHost.vm());
                    OutcomeJson.texts(json, "hosts", withHost.hosts().stream().map(host -> host.node().name()).toList());
                }
            }
            json.writeEndObject();
        }
    }

    private static void ways(JsonGenerator json, List<FencingMatrix.Way> ways) {
        json.writeArrayPropertyStart("ways");
        for (FencingMatrix.Way way : ways) {
            json.writeStartObject();
            json.writeStringProperty("level", way.level().map(FencingLevel::index).orElse(""));
            OutcomeJson.texts(json, "devices", way.cells().stream().map(FencingMatrix.Cell::device).toList());
            verdict(json, way.verdict());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void verdict(JsonGenerator json, Verdict verdict) {
        json.writeStringProperty("verdict", verdict.kind().term());
        OutcomeJson.texts(json, "reasons", verdict.reasons().stream().map(Verdict.Reason::text).toList());
        OutcomeJson.texts(json, "causes", verdict.reasons().stream().map(reason -> Identifiers.of(reason.cause())).toList());
    }
}
