package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.prevention.Harm.Hurt;

/// The countermeasures for those who know the harm without playing the failure: rules, and what plans a cluster.
public final class Precautions {

    private static final List<Hurt> NO_QUORUM = List.of(new Hurt(0, Harm.Kind.QUORUM, ""));

    private Precautions() {
    }

    /// Changes after which the cluster keeps its quorum in an outage, the one that costs least first; one of each kind.
    ///
    /// @param helps whether it does, by the facts after a change
    public static List<Edit> forQuorum(Facts facts, Outage outage, Predicate<Facts> helps) {
        return !facts.wantsFixes() ? List.of()
                : tried(trouble(facts, outage, NO_QUORUM), helps, new AddQuorumDevice(), new MoveQuorumDevice(), new MoveHost());
    }

    /// The same for nodes that nobody can fence in an outage. Where watchdogs alone are not safe, they come with a quorum device.
    public static List<Edit> forFencing(Facts facts, Outage outage, List<Node> unfenced, Predicate<Facts> helps) {
        if (!facts.wantsFixes()) {
            return List.of();
        }
        List<Hurt> hurts = unfenced.stream().map(node -> new Hurt(0, Harm.Kind.UNFENCED, node.name())).toList();
        List<Edit> plain = tried(trouble(facts, outage, hurts), helps, new FenceByWatchdog(), new PowerController());
        return !plain.isEmpty() || facts.topology().quorumDevice().isPresent() ? plain
                : tried(trouble(facts, outage, hurts), helps, Stream.of(withArbiter(facts, outage, hurts)));
    }

    /// Adds a quorum device, removes the quorum options that exclude one, and lets watchdogs wait for it.
    public static Design withQuorumDevice(Design design, QuorumDevice device) {
        return AddQuorumDevice.with(design, device);
    }

    /// Fences all hosts of the cluster by their watchdogs as well; empty where that is not safe.
    public static Optional<Edit> watchdogs(Facts facts) {
        List<Hurt> hurts = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .map(node -> new Hurt(0, Harm.Kind.UNFENCED, node.name())).toList();
        return new FenceByWatchdog().against(trouble(facts, facts.faultTree().outage(Set.of()), hurts)).stream().map(Candidate::edit)
                .findFirst();
    }

    private static List<Candidate> withArbiter(Facts facts, Outage outage, List<Hurt> hurts) {
        Trouble alone = trouble(facts, facts.faultTree().outage(Set.of()), NO_QUORUM);
        return new AddQuorumDevice().against(alone).stream().flatMap(arbiter -> new FenceByWatchdog()
                .against(trouble(after(alone, arbiter), outage, hurts)).stream().map(arbiter::then)).toList();
    }

    private static Trouble trouble(Facts facts, Outage outage, List<Hurt> hurts) {
        return new Trouble(Design.of(facts.topology()), facts, List.of(), List.of(), new Harm(hurts), outage);
    }

    private static List<Edit> tried(Trouble trouble, Predicate<Facts> helps, Countermeasure... measures) {
        return tried(trouble, helps, Stream.of(measures).map(measure -> measure.against(trouble)));
    }

    private static List<Edit> tried(Trouble trouble, Predicate<Facts> helps, Stream<List<Candidate>> kinds) {
        return kinds.flatMap(candidates -> candidates.stream().filter(candidate -> {
            Facts changed = after(trouble, candidate);
            return helps.test(changed) && Legality.holds(trouble.facts(), changed);
        }).limit(1)).map(Candidate::edit).toList();
    }

    /// Rules try the same change for each rack, so equal results share their facts.
    private static Facts after(Trouble trouble, Candidate candidate) {
        Topology changed = candidate.edit().apply(trouble.design()).topology();
        return trouble.facts().keep(Facts.class, changed, () -> Facts.of(changed));
    }
}
