package org.quorate.simulate.sweep;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.analysis.Part;
import org.quorate.simulate.whatif.WhatIf;

/// Groups the single failures whose outcomes differ only in the names of nodes and resources. Safe for several threads.
public final class EquivalentFailures {

    private final WhatIf whatIf;

    private EquivalentFailures(WhatIf whatIf) {
        this.whatIf = whatIf;
    }

    public static EquivalentFailures of(WhatIf whatIf) {
        return new EquivalentFailures(whatIf);
    }

    /// Returns the classes and their members in the given order. The members of a class are of one kind, and have the same
    /// downtimes, recovery time, and numbers of fenced nodes and stopped services. Simulate the first one with [SingleFailure#of].
    public List<List<Part>> classes(List<Part> parts) {
        return List.copyOf(parts.stream().collect(Collectors.groupingBy(this::key, LinkedHashMap::new, Collectors.toList())).values());
    }

    private Object key(Part part) {
        return whatIf.facts().faultTree().outage(List.of(part)).numbers();
    }
}
