package org.quorate.rules;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.PossibleAttributes;
import org.quorate.analysis.unknown.PossibleOperations;
import org.quorate.model.ClusterPart;
import org.quorate.model.ElementId;

/// Finds out whether a rule reads an unknown value, by applying it to variants of the cluster with values that are possible there.
final class PossibleValues {

    private final Map<ClusterPart, List<Facts>> variants = new EnumMap<>(ClusterPart.class);

    /// @param certain  the problems that every variant has too
    /// @param decisive the unknown parts whose values add or remove a problem
    record Outcome(List<Problem> certain, List<ClusterPart> decisive) {
    }

    private PossibleValues(Facts facts) {
        variants.put(ClusterPart.NODE_ATTRIBUTES, PossibleAttributes.variants(facts));
        variants.put(ClusterPart.OPERATIONS, PossibleOperations.variants(facts));
    }

    static PossibleValues of(Facts facts) {
        return facts.keep(PossibleValues.class, () -> new PossibleValues(facts));
    }

    /// @param found the problems of a rule in the cluster as the input shows it
    /// @param rule  applies the same rule to a variant
    Outcome compare(List<Problem> found, Function<Facts, List<Problem>> rule) {
        List<Problem> certain = new ArrayList<>(found);
        List<ClusterPart> decisive = new ArrayList<>();
        for (Map.Entry<ClusterPart, List<Facts>> part : variants.entrySet()) {
            boolean differs = false;
            for (Facts variant : part.getValue()) {
                List<Problem> possible = rule.apply(variant);
                Set<List<ElementId>> subjects = possible.stream().map(Problem::subjects).collect(Collectors.toSet());
                differs |= possible.size() != found.size() || found.stream().anyMatch(each -> !subjects.contains(each.subjects()));
                certain.removeIf(problem -> !subjects.contains(problem.subjects()));
            }
            if (differs) {
                decisive.add(part.getKey());
            }
        }
        return new Outcome(certain, decisive);
    }
}
