package org.quorate.simulate.sizing;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.model.ClusterPart;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.schedule.Startup;

/// The figures that limit how far a cluster scales with Pacemaker Remote. [FailoverLoad] adds those that need simulated failures.
///
/// @param memberLimit the number of corosync members that vendors support
/// @param votes       empty if corosync.conf is missing
/// @param load        empty if the resources or constraints are unknown
public record Sizing(int members, int memberLimit, Optional<Votes> votes, Optional<Load> load) {

    /// Source: Red Hat article 3069031
    public static final int MOST_MEMBERS = 32;
    public static final int MOST_WITH_DLM = 16;

    /// The figures that follow from the CIB.
    public record Load(Connections connections, StartProbes probes, CibSize cib) {
    }

    public static Sizing of(Facts facts) {
        return facts.keep(Sizing.class, () -> {
            boolean isKnown = facts.origins().cib() && !facts.topology().cluster().unknown().contains(ClusterPart.CONSTRAINTS);
            return new Sizing(facts.nodes().clusterNodes().size(),
                    facts.resources().clusterStorage().findAny().isPresent() ? MOST_WITH_DLM : MOST_MEMBERS,
                    facts.origins().corosync() ? Optional.of(facts.votes()) : Optional.empty(),
                    isKnown ? Optional.of(load(facts)) : Optional.empty());
        });
    }

    public static StartProbes probes(Facts facts) {
        return facts.keep(StartProbes.class, () -> StartProbes.of(start(facts)));
    }

    private static Load load(Facts facts) {
        StartProbes probes = probes(facts);
        return new Load(Connections.of(facts), probes, CibSize.of(start(facts), probes, facts.version()));
    }

    private static Startup start(Facts facts) {
        return FreshStart.unblocked(Placement.startable(facts.withoutStatus())).startup();
    }

    /// Returns the same figures with another placement.
    public Sizing with(Connections connections) {
        return new Sizing(members, memberLimit, votes, load.map(known -> new Load(connections, known.probes, known.cib)));
    }
}
