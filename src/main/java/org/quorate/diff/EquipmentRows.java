package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.quorate.analysis.hardware.HardwareKind;
import org.quorate.diff.SummaryRow.Cell;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Sentence;

/// Counts the equipment in which two designs differ, and names the objects that only one of them has.
record EquipmentRows(Topology before, Topology after) {

    List<SummaryRow> rows() {
        List<SummaryRow> rows = new ArrayList<>();
        for (HardwareKind kind : HardwareKind.values()) {
            rows.add(new SummaryRow(Sentence.capitalised(kind.many()), "", cell(kind, before, after), cell(kind, after, before)));
        }
        rows.add(ofHosts("Cores", Host::cores, String::valueOf));
        rows.add(ofHosts("Memory", Host::memory, mebibytes -> new MemorySize(mebibytes).toString()));
        return rows.stream().filter(row -> !row.before().equals(row.now())).toList();
    }

    private static Cell cell(HardwareKind kind, Topology own, Topology other) {
        List<Element> others = kind.objects(other);
        List<String> onlyHere = kind.objects(own).stream().filter(object -> others.stream().noneMatch(each -> isSame(each, object)))
                .map(Element::name).toList();
        return Cell.plain(String.valueOf(kind.count(own)), onlyHere.isEmpty() ? "" : "with " + FailureRows.some(onlyHere));
    }

    private static boolean isSame(Element one, Element other) {
        return one.id().equals(other.id()) || one.name().equals(other.name());
    }

    private SummaryRow ofHosts(String topic, Function<Host, Optional<Integer>> amount, LongFunction<String> words) {
        return new SummaryRow(topic, "", total(before, amount, words), total(after, amount, words));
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
