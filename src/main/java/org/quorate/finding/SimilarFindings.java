package org.quorate.finding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Names;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Groups findings that report the same fault for different objects, so that a list can show the first and count the others.
///
/// @param findings at least one, in their original order
public record SimilarFindings(List<Finding> findings) {

    /// Fewer findings are short enough to list in full, unless they share one piece of advice.
    private static final int LEAST = 4;

    private record Fault(String rule, Severity severity, Optional<String> caseId, Optional<String> option, Optional<String> operation,
            Set<Trait> traits, String objectKind) {}

    public SimilarFindings {
        findings = List.copyOf(findings);
    }

    /// Puts each finding into exactly one group. The groups are in the order of their first findings.
    public static List<SimilarFindings> of(List<Finding> findings, Elements elements) {
        return group(findings, Function.identity(), elements).stream().map(SimilarFindings::new).toList();
    }

    /// The same for items that each have a finding.
    public static <T> List<List<T>> group(List<T> items, Function<T, Finding> finding, Elements elements) {
        Map<Fault, List<T>> byFault = new HashMap<>();
        for (T item : items) {
            fault(finding.apply(item), elements).ifPresent(fault -> byFault.computeIfAbsent(fault, _ -> new ArrayList<>()).add(item));
        }
        byFault.values().removeIf(same -> same.stream().map(finding).map(Finding::subjects).distinct().count()
                < (finding.apply(same.getFirst()).has(Trait.ADVISED) ? 2 : LEAST));
        Set<Fault> listed = new HashSet<>();
        List<List<T>> groups = new ArrayList<>();
        for (T item : items) {
            Optional<Fault> shared = fault(finding.apply(item), elements).filter(byFault::containsKey);
            if (shared.isEmpty()) {
                groups.add(List.of(item));
            } else if (listed.add(shared.get())) {
                groups.add(shared.map(byFault::get).orElseThrow());
            }
        }
        return groups;
    }

    /// Empty: the finding is about no object, or about missed goals, which are already grouped by cause.
    private static Optional<Fault> fault(Finding finding, Elements elements) {
        Optional<String> option = finding.target().option();
        Optional<String> operation = finding.target().value().filter(_ -> option.equals(Optional.of(FindingTarget.OPERATION)));
        return finding.subjects().stream().findFirst().filter(_ -> finding.counterexample().isEmpty()).flatMap(elements::find)
                .map(object -> object instanceof Primitive resource && Topology.EMPTY.withElements(elements).isRemoteConnection(resource)
                        ? "node" : Names.kind(object))
                .map(kind -> new Fault(finding.rule(), finding.severity(), finding.caseId(), option, operation, finding.traits(), kind));
    }

    public Finding first() {
        return findings.getFirst();
    }

    /// Describes all findings but the first: `49 similar findings for rack2 to rack50`. Empty: there is only one.
    public Optional<String> others(Elements elements) {
        if (findings.size() == 1) {
            return Optional.empty();
        }
        Set<ElementId> common = new HashSet<>(first().subjects());
        findings.forEach(finding -> common.retainAll(new HashSet<>(finding.subjects())));
        List<String> names = findings.stream().skip(1).map(finding -> distinguishing(finding, common))
                .map(id -> elements.find(id).map(Element::name).orElse(id.value())).distinct().toList();
        return Optional.of(Count.of(findings.size() - 1, "similar finding") + " for " + Ranges.all(names));
    }

    private static ElementId distinguishing(Finding finding, Set<ElementId> common) {
        return finding.subjects().stream().filter(id -> !common.contains(id)).findFirst().orElse(finding.subjects().getFirst());
    }
}
