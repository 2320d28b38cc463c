package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Gap;
import org.quorate.analysis.Node;
import org.quorate.analysis.Verdict;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.rules.CheckResult;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.sweep.NodeFencing;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Report sections that support the verdict: votes, fencing, info findings, missing data and assumptions.
final class EvidenceSections {

    private static final int MOST_ROWS = 24;
    /// so many have a row each
    private static final int FEW_NODES = 6;
    private static final int MOST_BLOCKS = 24;
    /// from so many votes on, their blocks are smaller
    private static final int SMALL_BLOCKS = 12;
    /// of the columns for the ways, in per cent: the second way is often two devices, the third one has conditions
    private static final List<List<Integer>> WIDTHS = List.of(List.of(82), List.of(41, 41), List.of(19, 33, 30), List.of(18, 24, 20, 20));
    /// losses that are not shown one by one
    private static final int MOST_LOSSES = 4;
    private static final int MOST_RULES = 6;

    private final Review review;
    private final List<Gap> gaps;

    EvidenceSections(Review review, List<Gap> gaps) {
        this.gaps = gaps;
        this.review = review;
    }

    // ---- quorum

    Html quorum() {
        var votes = review.facts().votes();
        String device = votes.device() > 0 ? " and the quorum device has %d".formatted(votes.device()) : "";
        String needed = "Quorum requires %d of %s%s".formatted(votes.quorum(), Count.of(votes.expected(), "vote"),
                votes.twoNode() ? " (two_node)" : "");
        String tie = votes.tieNode().map(" In an even split, the partition that contains %s keeps quorum (auto_tie_breaker)."::formatted)
                .orElse("");
        String text =
                "The cluster nodes have %s%s. %s: %s.%s".formatted(Count.of(votes.nodeVotes(), "vote"), device, needed, review.allowance(),
                        tie);
        Table table = new Table().column("Failed nodes", 28).column("Remaining votes", 53).column("Result", 19);
        for (QuorumTable.Row row : telling(review.quorum().byCount())) {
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
            int others = review.quorum().byCount().indexOf(row) - 1;
            return votes.tieNode().orElseThrow() + (others == 0 ? "" : " and %d more".formatted(others));
        }
        int count = review.quorum().byCount().indexOf(row);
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
        List<FencingMatrix.ByDevice> rows = NodeFencing.of(review.facts()).byDevice().toList();
        int ways = Math.clamp(rows.stream().mapToInt(row -> row.ways().size()).max().orElse(1), 1, 4);
        Table table = new Table().column("Node", 18);
        List<String> heads = List.of("Tried first", "Tried second", "Tried third", "Tried fourth");
        for (int i = 0; i < ways; i++) {
            table.column(heads.get(i), WIDTHS.get(ways - 1).get(i));
        }
        List<List<FencingMatrix.ByDevice>> byDevices = List.copyOf(rows.stream().collect(Collectors.groupingBy(
                row -> rows.size() > FEW_NODES ? answers(row) : List.of(row.node()), LinkedHashMap::new, Collectors.toList())).values());
        List<List<FencingMatrix.ByDevice>> folded = Folds.of(byDevices, alike -> methods(alike.getFirst())).stream()
                .map(similar -> similar.stream().flatMap(List::stream).toList()).toList();
        folded.stream().limit(MOST_ROWS).forEach(alike -> table.row(cells(alike, ways)));
        List<FencingMatrix.ByDevice> more = folded.stream().skip(MOST_ROWS).flatMap(List::stream).toList();
        Map<String, List<FencingMatrix.WithHost>> guests = NodeFencing.of(review.facts()).withHost()
                .collect(Collectors.groupingBy(row -> row.verdict().kind() == Verdict.Kind.UNKNOWN ? "depends on the fencing of its hosts"
                        : row.verdict().text(), LinkedHashMap::new, Collectors.toList()));
        guests.forEach((text, alike) -> table.row(
                name(Ranges.of(alike.stream().map(row -> row.node().name()).toList()),
                        alike.size() == 1 ? Node.Kind.GUEST.term() : Node.Kind.GUEST.term() + "s"),
                Html.of("td", sign(alike.getFirst().verdict()).html(),
                        alike.getFirst().verdict().isPossible() ? "fenced by VM recovery"
                                + (alike.getFirst().verdict().kind() == Verdict.Kind.WORKS ? "" : ": " + text) : text)
                        .with("colspan", Integer.toString(ways))));
        List<Html> section = new ArrayList<>(List.of(
                Html.of("h2", "Fencing"),
                Html.of("p",
                        "Pacemaker fences a failed node before it recovers that node's resources. "
                                + "It tries the fencing levels or devices from left to right. Devices joined by + must all succeed."),
                table.html("matrix")));
        Stream.concat(review.granted().fencing().stream(), delays().stream()).forEach(text -> section.add(Html.of("p", text)));
        if (!more.isEmpty()) {
            long broken = more.stream().filter(row -> !row.verdict().isPossible()).count();
            section.add(Html
                    .of("p", "Not shown: %s, %s.".formatted(Count.of(more.size(), "more node"),
                            broken == 0 ? "all of which can be fenced" : "of which %d cannot be fenced".formatted(broken)))
                    .styled("small"));
        }
        return Html.of("section", section);
    }

    /// Who wins where two nodes would fence each other.
    private Optional<String> delays() {
        List<Node> nodes = review.facts().nodes().clusterNodes();
        if (nodes.size() != 2 || !review.facts().votes().twoNode() || review.whatIf().refusal().isPresent()) {
            return Optional.empty();
        }
        Outcome split = review.whatIf().next(review.whatIf().running(),
                List.of(new Event.Split(nodes.stream().map(node -> Set.of(node.name())).toList())));
        SplitSurvivor survivor = new SplitSurvivor(review.facts(), split);
        return survivor.fenced().size() != 1 ? Optional.empty()
                : Optional.of("In a split, each of the two nodes tries to fence the other. " + survivor.sentence());
    }

    /// What nodes of one row have in common: each may have a device that is named after it.
    private static List<?> answers(FencingMatrix.ByDevice row) {
        return List.of(row.node().kind(), row.verdict().text(), row.ways().stream().map(way -> List.of(way.verdict().text(),
                way.cells().stream().map(cell -> cell.device().replace(row.node().name(), " ")).toList())).toList());
    }

    /// The same for nodes that use different devices of the same kinds, such as the PDUs of their racks.
    private List<?> methods(FencingMatrix.ByDevice row) {
        return List.of(row.node().kind(), causes(row.verdict()), row.ways().stream().map(way -> List.of(causes(way.verdict()),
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

    private static Object[] cells(List<FencingMatrix.ByDevice> alike, int ways) {
        FencingMatrix.ByDevice row = alike.getFirst();
        List<Object> cells = new ArrayList<>();
        boolean isExample =
                alike.stream().map(each -> List.of(each.verdict(), each.ways().stream().map(FencingMatrix.Way::verdict).toList()))
                        .distinct().count() > 1;
        cells.add(name(Ranges.of(alike.stream().map(each -> each.node().name()).toList()),
                row.node().kind().term() + (alike.size() == 1 ? "" : "s") + (isExample ? "; details for " + row.node().name() : "")));
        if (row.ways().isEmpty() || !row.enabled()) {
            cells.add(Html.of("td", sign(row.verdict()).html(), row.verdict().text()).with("colspan", Integer.toString(ways)));
            return cells.toArray();
        }
        for (int i = 0; i < ways; i++) {
            if (i >= row.ways().size()) {
                cells.add(Html.of("td", "–").styled("none"));
                continue;
            }
            FencingMatrix.Way way = row.ways().get(i);
            List<Object> cell = new ArrayList<>(List.of(
                    sign(way.verdict()).html(), devices(alike, i)));
            if (way.verdict().kind() != Verdict.Kind.WORKS) {
                cell.add(Html.of("small", way.verdict().text()));
            }
            Verdict conditions =
                    new Verdict(
                            way.verdict().reasons().stream().filter(reason -> reason.cause().kind() == Verdict.Kind.CONDITIONAL).toList());
            if (way.verdict().kind() == Verdict.Kind.UNKNOWN && !conditions.reasons().isEmpty()) {
                cell.add(Html.of("small", conditions.text()));
            }
            cells.add(Html.of("td", cell));
        }
        return cells.toArray();
    }

    private static Html name(String name, String kind) {
        return Table.rowHead(name, Html.of("small", kind));
    }

    private static Sign sign(Verdict verdict) {
        return switch (verdict.kind()) {
            case WORKS -> Sign.OK;
            case CONDITIONAL -> Sign.ONLY;
            case UNKNOWN -> Sign.UNKNOWN;
            case IMPOSSIBLE -> Sign.ERROR;
        };
    }

    // ---- what is not known

    /// What is no mistake, and what whoever signs has to know all the same: a line for each rule.
    List<Html> notes() {
        List<Html> lines = new ArrayList<>();
        review.notes().stream()
                .collect(Collectors.groupingBy(Finding::rule, LinkedHashMap::new, Collectors.toList()))
                .forEach((rule, alike) -> lines.add(Html.of("li",
                        alike.getFirst().message() + " " + told(alike.getFirst().because())
                                + (alike.size() == 1 ? "" : "(%s not shown.) ".formatted(Count.of(alike.size() - 1, "similar finding"))),
                        Html.of("small", "Fix: " + Wording.remedy(alike.getFirst(), review.rules()) + " ",
                                Html.of("span", rule).styled("rule")))));
        passwords().ifPresent(text -> lines.add(Html.of("li", text)));
        boolean hasWarnings = review.notes().stream().anyMatch(finding -> finding.severity() == Severity.WARNING);
        String heading = hasWarnings ? "Findings that do not hold up the signature" : "Info findings";
        return lines.isEmpty() ? List.of() : List.of(Html.of("h2", heading), Html.of("ul", lines));
    }

    /// The import has replaced them by names; the cluster still has them.
    private Optional<List<Object>> passwords() {
        List<String> owners = review.changes().map(changes -> changes.comparison().before()).orElse(review.design()).topology()
                .all(Primitive.class).filter(primitive -> primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                        .anyMatch(pair -> pair.value() instanceof Value.Secret))
                .map(Primitive::name).toList();
        return owners.isEmpty() || !review.isOfCluster() ? Optional.empty()
                : Optional.of(List.of(("The CIB contains the passwords of %s. Anyone with an unmasked copy of the CIB can read them. "
                        + "The design and this report do not contain the passwords. ").formatted(Ranges.of(owners)),
                        Html.of("small", "Fix: If such a copy was shared, change the passwords. Keep the new passwords out of the CIB "
                                + "with a fence agent's password_script or with cibsecret.")));
    }

    private static String told(List<String> sentences) {
        return sentences.stream().map(sentence -> sentence + " ").collect(Collectors.joining());
    }

    List<Html> unknown() {
        Map<String, List<String>> unjudged = review.result().unjudged().stream()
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
        List<Verdict.Reason> reasons = review.facts().fencingMatrix().byDevice().flatMap(row -> row.ways().stream())
                .flatMap(way -> way.cells().stream()).map(FencingMatrix.Cell::verdict)
                .filter(verdict -> verdict.kind() == Verdict.Kind.CONDITIONAL).flatMap(verdict -> verdict.reasons().stream())
                .distinct().toList();
        List<String> conditions = Folds.of(reasons, Verdict.Reason::cause).stream()
                .map(alike -> alike.getFirst().text() + (alike.size() == 1 ? "" : " (and %d similar)".formatted(alike.size() - 1)))
                .toList();
        if (!conditions.isEmpty()) {
            lines.add("Assumptions about fencing: %s.".formatted(String.join("; ", conditions)));
        }
        if (review.facts().origins().corosync() && review.facts().nodes().clusterNodes().size() > 1 && review.facts().links().count() == 1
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
