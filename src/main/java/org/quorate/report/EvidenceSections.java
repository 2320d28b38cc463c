package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.unknown.Gap;
import org.quorate.finding.Trait;
import org.quorate.model.Host;
import org.quorate.rules.CheckResult;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Report sections that support the verdict: votes, fencing, missing data and assumptions.
final class EvidenceSections {

    private static final int MOST_ROWS = 24;
    /// so many have a row each
    private static final int FEW_NODES = 6;
    private static final int MOST_BLOCKS = 24;
    /// from so many votes on, their blocks are smaller
    private static final int SMALL_BLOCKS = 12;
    /// of the columns for the ways, in per cent: the second way is often two devices, the third one has conditions
    private static final List<List<Integer>> WIDTHS = List.of(List.of(68), List.of(38, 38), List.of(19, 33, 30), List.of(18, 24, 20, 20));
    /// losses that are not shown one by one
    private static final int MOST_LOSSES = 4;
    private static final int MOST_RULES = 6;
    private static final Set<Verdict.Cause> HARDWARE = Set.of(Verdict.Cause.POWER_UNKNOWN, Verdict.Cause.NETWORK_UNKNOWN);

    private final Review review;
    private final List<Gap> gaps;

    EvidenceSections(Review review, List<Gap> gaps) {
        this.gaps = gaps;
        this.review = review;
    }

    // ---- quorum

    Html quorum() {
        var votes = review.facts().votes();
        String device = votes.device() > 0 ? "The quorum device has %s. ".formatted(Count.of(votes.device(), "vote")) : "";
        String needed = "Quorum requires %d of %s%s".formatted(votes.quorum(), Count.of(votes.expected(), "vote"),
                votes.twoNode() ? " (two_node)" : "");
        String tie = votes.tieNode().map(" In an even split, the partition that contains %s keeps quorum (auto_tie_breaker)."::formatted)
                .orElse("");
        String text =
                "%s %s%s: %s.%s".formatted(review.quorum().headline(), device, needed, review.allowance(), tie);
        Table table = new Table().column("Failed nodes", 28).column("Remaining votes", 49).column(review.quorum().isAssumed()
                ? "Result (assumed)" : "Result", 23);
        for (QuorumTable.Row row : telling(review.quorum().table().byCount())) {
            table.row(
                    lost(row),
                    List.of(blocks(row.left(), votes.expected(), votes.quorum()),
                            Html.of("span", "%d of %d".formatted(row.left(), votes.expected())).styled("nb")),
                    List.of((row.quorate() ? Sign.OK : Sign.ERROR).html(), Html.of("span", row.quorate() ? "quorum" : "no quorum")));
        }
        return Html.of("section", Html.of("h2", "Quorum"), Html.of("p", text), table.html("narrow"),
                review.granted().quorum().stream().map(told -> Html.of("p", told)).toList()).styled("keep");
    }

    /// Each row is of the nodes whose loss hurts most; where others would leave the quorum, it does not say "any".
    private String lost(QuorumTable.Row row) {
        var votes = review.facts().votes();
        boolean isEqual = votes.nodes().values().stream().distinct().count() == 1;
        if (isEqual && (row.quorate() || votes.tieNode().isEmpty() || 2 * row.left() != votes.expected())) {
            return row.lost();
        }
        if (isEqual) {
            int others = review.quorum().table().byCount().indexOf(row) - 1;
            return votes.tieNode().orElseThrow() + (others == 0 ? "" : " and %d more".formatted(others));
        }
        int count = review.quorum().table().byCount().indexOf(row);
        return row.left() == votes.expected() || row.left() == 0 ? row.lost()
                : Count.form(count, "one cluster node", count + " cluster nodes") + ", at worst";
    }

    /// Down to the first loss of quorum; of many losses the first and the last ones.
    private static List<QuorumTable.Row> telling(List<QuorumTable.Row> rows) {
        List<QuorumTable.Row> shown =
                rows.subList(0, Math.min(rows.size(), 1 + (int) rows.stream().takeWhile(QuorumTable.Row::quorate).count()));
        return shown.size() <= MOST_LOSSES
                ? shown
                : Stream.concat(shown.stream().limit(2), shown.stream().skip(shown.size() - 2L)).toList();
    }

    /// the votes as blocks, with a line behind those that quorum needs
    private static Html blocks(int left, int expected, int quorum) {
        if (expected > MOST_BLOCKS) {
            return Html.of("span");
        }
        StringBuilder shapes = new StringBuilder();
        int x = 0;
        for (int i = 0; i < expected; i++) {
            x += i == quorum ? 9 : 0;
            shapes.append("<rect x=\"%d\" y=\"4\" width=\"13\" height=\"20\" fill=\"%s\" stroke=\"%s\" stroke-width=\"1.5\"/>".formatted(
                    x + 1, i < left ? "#0A4FA8" : "#fff", i < left ? "#0A4FA8" : "#8C959F"));
            x += 19;
            if (i == quorum - 1) {
                shapes.append("<path d=\"M%d 0V28\" stroke=\"#1F2328\" stroke-width=\"2.5\"/>".formatted(x + 2));
            }
        }
        String size =
                String.format(Locale.ROOT, "style=\"width:%.2fem\" viewBox=\"0 0 %d 28\"", x / (expected > SMALL_BLOCKS ? 23.0 : 15.0), x);
        return new Html.Made(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"votes\" aria-hidden=\"true\" " + size + ">" + shapes + "</svg>");
    }

    // ---- fencing

    Html fencing() {
        Fenceability all = Fenceability.of(review.facts());
        List<FencingMatrix.ByDevice> rows = all.matrix().byDevice().toList();
        int ways = Math.clamp(rows.stream().filter(row -> !isUnordered(row)).mapToInt(row -> row.ways().size()).max().orElse(1), 1, 4);
        Table table = new Table().column("Node", 100 - WIDTHS.get(ways - 1).stream().mapToInt(width -> width).sum());
        List<String> heads = List.of("Tried first", "Tried second", "Tried third", "Tried fourth");
        for (int i = 0; i < ways; i++) {
            table.column(ways == 1 ? "Fence devices" : heads.get(i), WIDTHS.get(ways - 1).get(i));
        }
        List<List<FencingMatrix.ByDevice>> byDevices = List.copyOf(rows.stream().collect(Collectors.groupingBy(
                row -> rows.size() > FEW_NODES ? answers(row) : List.of(row.node()), LinkedHashMap::new, Collectors.toList())).values());
        List<List<FencingMatrix.ByDevice>> folded = Folds.of(byDevices, alike -> methods(alike.getFirst())).stream()
                .map(similar -> similar.stream().flatMap(List::stream).toList()).toList();
        folded.stream().limit(MOST_ROWS).forEach(alike -> table.row(cells(alike, ways)));
        List<FencingMatrix.ByDevice> more = folded.stream().skip(MOST_ROWS).flatMap(List::stream).toList();
        Map<String, List<FencingMatrix.WithHost>> guests = all.matrix().withHost()
                .collect(Collectors.groupingBy(row -> ofGuest(row.verdict()), LinkedHashMap::new, Collectors.toList()));
        guests.forEach((text, alike) -> table.row(
                name(Ranges.of(alike.stream().map(row -> row.node().name()).toList()),
                        alike.size() == 1 ? Node.Kind.GUEST.term() : Node.Kind.GUEST.term() + "s"),
                Html.of("td", Sign.of(Assurance.of(alike.getFirst().verdict())).html(), text)
                        .with("colspan", Integer.toString(ways))));
        List<Html> section = new ArrayList<>(List.of(
                Html.of("h2", "Fencing"),
                Html.of("p",
                        "Cluster nodes and remote nodes: %s. Pacemaker fences a failed node before it recovers that node's resources."
                                .formatted(all.text()),
                        ways > 1 ? " It tries the columns from left to right." : "",
                        rows.stream().flatMap(row -> row.ways().stream()).anyMatch(way -> way.cells().size() > 1)
                                ? " Devices joined by + must all succeed." : ""),
                table.html("matrix")));
        all.missingFact().ifPresent(text -> section.add(Html.of("p", text)));
        review.granted().fencing().forEach(text -> section.add(Html.of("p", text)));
        SplitSurvivor.ofPair(review).ifPresent(survivor -> section
                .add(Html.of("p", "In a split, each of the two nodes tries to fence the other. " + survivor.sentence())));
        if (!more.isEmpty()) {
            long fenceable = more.stream().filter(row -> NodeFenceability.of(review.facts(), row.node()).canBeFenced()).count();
            section.add(Html.of("p", "Not shown: %s, of which %d can be fenced.".formatted(Count.of(more.size(), "more node"), fenceable))
                    .styled("small"));
        }
        return Html.of("section", section);
    }

    /// Whether the node has several devices, and no fencing levels that order them.
    static boolean isUnordered(FencingMatrix.ByDevice row) {
        return row.ways().stream().filter(way -> way.level().isEmpty() && !way.uses(Fencing.WATCHDOG)).count() > 1;
    }

    private static String ofGuest(Verdict verdict) {
        return switch (Assurance.of(verdict)) {
            case WORKS, HAS_DEVICE -> "fenced by VM recovery";
            case UNKNOWN -> "fenced by VM recovery: depends on the fencing of its hosts";
            case CONDITIONAL -> "fenced by VM recovery: " + limits(verdict);
            case IMPOSSIBLE -> verdict.text();
        };
    }

    /// Omits the missing hardware data, which the section states once.
    private static String limits(Verdict verdict) {
        Verdict conditions = new Verdict(verdict.reasons().stream().filter(each -> each.cause().kind() == Verdict.Kind.CONDITIONAL)
                .toList());
        return switch (Assurance.of(verdict)) {
            case WORKS, HAS_DEVICE -> "";
            case CONDITIONAL -> conditions.text();
            case UNKNOWN -> new Verdict(verdict.reasons().stream().filter(each -> !HARDWARE.contains(each.cause())).toList()).text()
                    + (conditions.reasons().isEmpty() ? "" : "; " + conditions.text());
            case IMPOSSIBLE -> verdict.text();
        };
    }

    /// What nodes of one row have in common: each may have a device that is named after it.
    private static List<?> answers(FencingMatrix.ByDevice row) {
        if (row.ways().isEmpty()) {
            return List.of(row.node().kind(), causes(row.verdict()));
        }
        return List.of(row.node().kind(), isUnordered(row), limits(row.verdict()), row.ways().stream().map(way -> List.of(limits(way
                .verdict()),
                way.cells().stream().map(cell -> cell.device().replace(row.node().name(), " ")).toList())).toList());
    }

    /// The same for nodes that use different devices of the same kinds, such as the PDUs of their racks.
    private List<?> methods(FencingMatrix.ByDevice row) {
        return List.of(row.node().kind(), isUnordered(row), causes(row.verdict()), row.ways().stream().map(way -> List.of(causes(way
                .verdict()),
                way.cells().stream().map(cell -> review.facts().fencing().device(cell.device()).map(each -> each.agent())).toList()))
                .toList());
    }

    private static List<Verdict.Cause> causes(Verdict verdict) {
        return verdict.reasons().stream().map(Verdict.Reason::cause).toList();
    }

    private static String devices(List<FencingMatrix.ByDevice> alike, int way) {
        return IntStream.range(0, alike.getFirst().ways().get(way).cells().size())
                .mapToObj(i -> Ranges.of(alike.stream().map(row -> row.ways().get(way).cells().get(i).device()).distinct().toList()))
                .collect(Collectors.joining(" + "));
    }

    private Object[] cells(List<FencingMatrix.ByDevice> alike, int ways) {
        FencingMatrix.ByDevice row = alike.getFirst();
        List<Object> cells = new ArrayList<>();
        boolean isExample =
                alike.stream().map(each -> List.of(limits(each.verdict()), each.ways().stream().map(way -> limits(way.verdict())).toList()))
                        .distinct().count() > 1;
        cells.add(name(Ranges.of(alike.stream().map(each -> each.node().name()).toList()),
                row.node().kind().term() + (alike.size() == 1 ? "" : "s") + (isExample ? "; details for " + row.node().name() : "")));
        if (row.ways().isEmpty() || !row.enabled()) {
            NodeFenceability node = NodeFenceability.of(review.facts(), row.node());
            cells.add(Html.of("td", Sign.of(node.assurance()).html(), node.brief()).with("colspan", Integer.toString(ways)));
            return cells.toArray();
        }
        if (isUnordered(row)) {
            cells.add(Html.of("td", Html.of("div", "No fencing levels. Pacemaker can try these devices in any order:"),
                    IntStream.range(0, row.ways().size()).mapToObj(i -> Html.of("div", way(alike, i))).toList())
                    .with("colspan", Integer.toString(ways)));
            return cells.toArray();
        }
        for (int i = 0; i < ways; i++) {
            if (i >= row.ways().size()) {
                cells.add(Html.of("td", "–").styled("none"));
                continue;
            }
            cells.add(Html.of("td", way(alike, i)));
        }
        return cells.toArray();
    }

    private static List<Object> way(List<FencingMatrix.ByDevice> alike, int index) {
        Verdict verdict = alike.getFirst().ways().get(index).verdict();
        String limits = limits(verdict);
        return List.of(Sign.of(Assurance.of(verdict)).html(), devices(alike, index), limits.isEmpty() ? "" : Html.of("small", limits));
    }

    private static Html name(String name, String kind) {
        return Table.rowHead(name, Html.of("small", kind));
    }

    // ---- what is not known

    List<Html> unknown() {
        Map<String, List<String>> unjudged = review.result().unjudged().stream().filter(each -> !review.lacksOnlyCorosync(each) && !review
                .granted().fencing().contains(each.reason()))
                .collect(Collectors.groupingBy(CheckResult.Unjudged::reason, LinkedHashMap::new,
                        Collectors.mapping(CheckResult.Unjudged::rule, Collectors.toList())));
        List<Html> lines = new ArrayList<>();
        gaps.forEach(gap -> lines.add(Html.of("li", gap.text() + ".")));
        unjudged.forEach(
                (reason, rules) -> lines.add(Html.of("li", reason + " ", Html.of("span", Names.listed(rules, MOST_RULES)).styled("rule"))));
        return lines.isEmpty() ? List.of()
                : List.of(Html.of("h2", "Missing data and skipped rules"), Html.of("ul", lines));
    }

    /// What a verdict takes for granted that does not refuse the design.
    List<Html> ground(int failures) {
        if (review.isRefused()) {
            return List.of();
        }
        int rules = review.rules().checks().size();
        long silent = review.result().unjudged().stream().map(CheckResult.Unjudged::rule).distinct().count();
        List<String> lines = new ArrayList<>();
        lines.add(
                "Quorate checked the design against %d rules and skipped %s. It simulated %s, with each service where it can come to rest."
                        .formatted(rules, silent == 0 ? "none" : silent + " of them", Count.of(failures, "failure")));
        Set<String> stated = Stream.of(gaps.stream().map(gap -> gap.text() + ".").toList(), review.granted().quorum(),
                review.granted().fencing(), review.granted().storage()).flatMap(List::stream).collect(Collectors.toSet());
        review.otherAssumptions().stream().filter(text -> !stated.contains(text)).forEach(lines::add);
        List<Verdict.Reason> reasons = FencingMatrix.of(review.facts()).byDevice().flatMap(row -> row.ways().stream())
                .flatMap(way -> way.cells().stream()).map(FencingMatrix.Cell::verdict)
                .filter(verdict -> verdict.kind() == Verdict.Kind.CONDITIONAL).flatMap(verdict -> verdict.reasons().stream())
                .distinct().toList();
        List<String> conditions = Folds.of(reasons, Verdict.Reason::cause).stream()
                .map(alike -> alike.getFirst().text() + (alike.size() == 1 ? "" : " (and %d similar)".formatted(alike.size() - 1)))
                .toList();
        if (!conditions.isEmpty()) {
            lines.add("Assumptions about fencing: %s.".formatted(String.join("; ", conditions)));
        }
        if (review.facts().origins().corosync() && review.facts().nodes().clusterNodes().size() > 1 && Links.of(review.facts()).count() == 1
                && Stream.concat(review.result().findings().stream(), review.result().muted().stream().map(CheckResult.Muted::finding))
                        .noneMatch(finding -> finding.has(Trait.SINGLE_LINK))) {
            lines.add("Corosync has a single link. This report assumes that a bond, the hypervisor or the cloud makes it redundant.");
        }
        List<String> unseen = review.design().topology().all(Host.class)
                .filter(host -> host.cores().isEmpty() && host.memory().isEmpty() && host.ports().isEmpty()).map(Host::name).toList();
        if (!unseen.isEmpty()) {
            lines.add("The CPUs, memory and network interfaces of %s are unknown.".formatted(Ranges.of(unseen)));
        }
        lines.add("Times are estimates. Goals apply to typical times. Other time limits in the tests are sums of timeouts.");
        lines.add(
                "Not checked: the applications and their configuration, replication, data and backups; "
                        + "whether passwords are correct; "
                        + "and networks that are not in the design.");
        return List.of(Html.of("h2", "Scope and assumptions"),
                Html.of("ul", lines.stream().map(line -> (Html) Html.of("li", line)).toList()));
    }
}
