package org.quorate.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.LongWork;
import org.quorate.analysis.Part;
import org.quorate.simulate.sweep.EquivalentFailures;
import org.quorate.simulate.whatif.WhatIf;

/// Simulates one example of each large class of equivalent failures. A report names the members of a small class, so these are
/// all simulated.
final class ExampleFailures {

    private static final int MOST_NAMED = 3;

    private ExampleFailures() {
    }

    /// Returns the result for each part, or for the first part of its class.
    static <R> Map<Part, R> map(WhatIf whatIf, List<Part> parts, Function<Part, R> simulation) {
        List<List<Part>> classes = EquivalentFailures.of(whatIf).classes(parts).stream()
                .flatMap(members -> members.size() > MOST_NAMED ? Stream.of(members) : members.stream().map(List::of)).toList();
        List<R> results = LongWork.map("predicting recoveries", classes, members -> simulation.apply(members.getFirst()));
        Map<Part, R> byPart = new HashMap<>();
        for (int i = 0; i < classes.size(); i++) {
            for (Part part : classes.get(i)) {
                byPart.put(part, results.get(i));
            }
        }
        return byPart;
    }
}
