package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.model.Topology;

/// Facts that a caller already has, with all that was computed from them.
public record KnownFacts(List<Facts> all) {

    public static final KnownFacts NONE = new KnownFacts(List.of());

    public KnownFacts {
        all = List.copyOf(all);
    }

    public KnownFacts and(KnownFacts others) {
        return new KnownFacts(Stream.concat(all.stream(), others.all.stream()).toList());
    }

    /// Returns the known facts of an equal topology in the same start state, or else new ones.
    public Facts of(Topology topology, Optional<Observed> status) {
        for (Facts facts : all) {
            if ((status.isEmpty() || facts.observed().equals(status)) && facts.asWritten().equals(topology)) {
                return status.isEmpty() ? facts.withoutStatus() : facts;
            }
        }
        return Facts.withoutFixes(topology, status);
    }
}
