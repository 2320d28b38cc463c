package org.quorate.cli.output;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Summarises the result of `import`.
public final class ImportSummary {

    private ImportSummary() {
    }

    /// Returns the verdict for a new design.
    public static String created(Design design, String file) {
        Facts facts = Facts.of(design.topology());
        long devices = design.topology().fenceDevices().count();
        List<String> counts = Stream.of(counted(facts.nodes().clusterNodes().size(), "cluster node"),
                counted(facts.nodes().all().size() - facts.nodes().clusterNodes().size(), "remote or guest node"),
                counted(design.topology().all(Primitive.class).count() - devices, "resource"), counted(devices, "fence device"))
                .flatMap(List::stream).toList();
        return "Imported %s into %s.".formatted(counts.isEmpty() ? "no nodes or resources" : Names.listed(counts), file);
    }

    private static List<String> counted(long count, String kind) {
        return count == 0 ? List.of() : List.of(Count.of(count, kind));
    }

    /// Returns the verdict for an existing design.
    public static String updated(List<ObjectChange> changes, String file) {
        Map<ObjectChange.Kind, Long> counts = changes.stream().collect(Collectors.groupingBy(ObjectChange::kind, Collectors.counting()));
        return "Updated %s: %d added, %d changed, %d removed.".formatted(file, counts.getOrDefault(ObjectChange.Kind.ADDED, 0L),
                counts.getOrDefault(ObjectChange.Kind.CHANGED, 0L), counts.getOrDefault(ObjectChange.Kind.REMOVED, 0L));
    }
}
