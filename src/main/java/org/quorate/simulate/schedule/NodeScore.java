package org.quorate.simulate.schedule;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;

/// The score of an instance on a node, as `crm_simulate --show-scores` prints it, and the terms that it consists of.
///
/// @param total empty: the node has no score, as in an opt-in cluster without a location constraint for the node
/// @param fits  false: the node lacks free capacity. Pacemaker checks that after it has calculated the score.
public record NodeScore(String instance, String node, Node.Kind kind, Availability availability, OptionalInt total,
        List<ScoreTerm> terms, boolean fits) {

    public NodeScore {
        terms = List.copyOf(terms);
    }

    /// The state of a node when the instance was assigned.
    public enum Availability {
        ONLINE, OFFLINE, STANDBY, MAINTENANCE
    }

    public boolean isEligible() {
        return availability == Availability.ONLINE && total.orElse(-1) >= 0 && fits;
    }

    NodeScore withoutCapacity() {
        return new NodeScore(instance, node, kind, availability, total, terms, false);
    }

    /// Returns the terms, with those of dependents split into their causes.
    public Stream<ScoreTerm> parts() {
        return terms.stream().flatMap(ScoreTerm::parts);
    }
}
