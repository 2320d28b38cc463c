package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.preparation.HardwareKind;
import org.quorate.diff.SummaryRow.Cell;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Sentence;

/// Counts the nodes and the equipment in which two designs differ, and names the objects that only one of them has.
record EquipmentRows(Facts earlier, Facts later) {

    List<SummaryRow> rows() {
        Topology before = earlier.topology();
        Topology after = later.topology();
        List<SummaryRow> rows = new ArrayList<>();
        rows.add(ofNodes("Cluster nodes", Node.Kind.CLUSTER));
        rows.add(ofNodes("Remote nodes", Node.Kind.REMOTE));
        rows.add(ofNodes("Guest nodes", Node.Kind.GUEST));
        for (HardwareKind kind : HardwareKind.values()) {
            rows.add(new SummaryRow(Sentence.capitalised(kind.many()), "", cell(kind, before, after), cell(kind, after, before)));
        }
        rows.add(ofHosts("Cores", Host::cores, String::valueOf));
        rows.add(ofHosts("Memory", Host::memory, mebibytes -> new MemorySize(mebibytes).toString()));
        return rows.stream().filter(row -> !row.before().equals(row.now())).toList();
    }

    private SummaryRow ofNodes(String topic, Node.Kind kind) {
        List<Node> before = earlier.nodes().of(kind).toList();
        List<Node> after = later.nodes().of(kind).toList();
        return new SummaryRow(topic, "", cell(before, after), cell(after, before));
    }

    private static Cell cell(List<Node> own, List<Node> others) {
        Set<String> names = others.stream().map(Node::name).collect(Collectors.toSet());
        Set<ElementId> ids = others.stream().map(Node::element).collect(Collectors.toSet());
        return cell(own.size(),
                own.stream().filter(node -> !names.contains(node.name()) && !ids.contains(node.element())).map(Node::name).toList());
    }

    private static Cell cell(long count, List<String> onlyHere) {
        return Cell.plain(String.valueOf(count), onlyHere.isEmpty() ? "" : "with " + FailureRows.some(onlyHere));
    }

    private static Cell cell(HardwareKind kind, Topology own, Topology other) {
        List<Element> others = kind.objects(other);
        List<String> onlyHere = kind.objects(own).stream().filter(object -> others.stream().noneMatch(each -> isSame(each, object)))
                .map(Element::name).toList();
        return cell(kind.count(own), onlyHere);
    }

    private static boolean isSame(Element one, Element other) {
        return one.id().equals(other.id()) || one.name().equals(other.name());
    }

    private SummaryRow ofHosts(String topic, Function<Host, Optional<Integer>> amount, LongFunction<String> words) {
        return new SummaryRow(topic, "", total(earlier.topology(), amount, words), total(later.topology(), amount, words));
    }

    private static Cell total(Topology topology, Function<Host, Optional<Integer>> amount, LongFunction<String> words) {
        List<Integer> known = topology.all(Host.class).map(amount).flatMap(Optional::stream).toList();
        if (known.isEmpty()) {
            return Cell.plain("Unknown", "");
        }
        long unknown = topology.all(Host.class).count() - known.size();
        return Cell.plain(words.apply(known.stream().mapToLong(Integer::longValue).sum()),
                unknown == 0 ? "" : "unknown for " + Count.of(unknown, "host"));
    }
}
