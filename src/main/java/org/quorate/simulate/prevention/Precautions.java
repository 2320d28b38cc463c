package org.quorate.simulate.prevention;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.prevention.Harm.Hurt;
import org.quorate.simulate.safety.ChangeGuard;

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
                : tried(trouble(facts, outage, NO_QUORUM), helps, new AddSiteLink(), new AddQuorumDevice(),
                        new MoveQuorumDevice(), new MoveHost());
    }

    /// The same for nodes that nobody can fence in an outage. Where watchdogs alone are not safe, they come with a quorum device.
    ///
    /// @param alike all outages with this harm
    public static List<Edit> forFencing(Facts facts, Outage outage, List<Outage> alike, List<Node> unfenced, Predicate<Facts> helps) {
        if (!facts.wantsFixes()) {
            return List.of();
        }
        Watchdogs watchdogs = facts.keep(Watchdogs.class, unfenced, () -> Watchdogs.of(facts, unfenced));
        Trouble trouble = trouble(facts, outage, unfenced(unfenced));
        BmcPower power = facts.keep(BmcPower.class, List.of(alike, unfenced), () -> BmcPower.of(facts, alike, unfenced));
        List<Edit> plain = tried(trouble, helps, Stream.of(watchdogs.alone(), power.byOutage().getOrDefault(outage, List.of())));
        return !plain.isEmpty() || facts.topology().quorumDevice().isPresent() ? plain
                : tried(trouble, helps, Stream.of(watchdogs.withQuorumDevice().get()));
    }

    /// The candidates that enable watchdog fencing. They are the same for every outage, so each is applied only once.
    private record Watchdogs(List<Candidate> alone, Lazy<List<Candidate>> withQuorumDevice) {

        static Watchdogs of(Facts facts, List<Node> nodes) {
            Outage none = facts.faultTree().outage(Set.of());
            List<Hurt> hurts = unfenced(nodes);
            return new Watchdogs(new FenceByWatchdog().against(trouble(facts, none, hurts)),
                    new Lazy<>(() -> withArbiter(facts, none, hurts)));
        }
    }

    /// The candidates that give BMCs separate power. Many outages share one, because each trial analyses the whole design.
    private record BmcPower(Map<Outage, List<Candidate>> byOutage) {

        private static final int MOST_TRIALS = 8;

        static BmcPower of(Facts facts, List<Outage> outages, List<Node> nodes) {
            List<Hurt> hurts = unfenced(nodes);
            Map<Outage, List<Candidate>> own = new LinkedHashMap<>();
            outages.forEach(outage -> own.put(outage, new PowerController().against(trouble(facts, outage, hurts))));
            own.values().removeIf(List::isEmpty);
            if (own.size() > MOST_TRIALS) {
                Outage all = facts.faultTree().outage(own.keySet().stream().flatMap(outage -> outage.failed().stream()).toList());
                List<Candidate> shared = new PowerController().against(trouble(facts, all, hurts));
                own.replaceAll((_, single) -> shared.isEmpty() ? single : shared);
            }
            return new BmcPower(own);
        }
    }

    private static List<Hurt> unfenced(List<Node> nodes) {
        return nodes.stream().map(node -> new Hurt(0, Harm.Kind.UNFENCED, node.name())).toList();
    }

    /// Adds a quorum device, removes the quorum options that exclude one, and lets watchdogs wait for it.
    public static Design withQuorumDevice(Design design, QuorumDevice device) {
        return AddQuorumDevice.with(design, device);
    }

    /// Fences all hosts of the cluster by their watchdogs as well; empty where that is not safe.
    public static Optional<Edit> watchdogs(Facts facts) {
        List<Node> nodes = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        return Watchdogs.of(facts, nodes).alone().stream().map(Candidate::edit).findFirst();
    }

    private static List<Candidate> withArbiter(Facts facts, Outage outage, List<Hurt> hurts) {
        Trouble alone = trouble(facts, facts.faultTree().outage(Set.of()), NO_QUORUM);
        return new AddQuorumDevice().against(alone).stream().flatMap(arbiter -> new FenceByWatchdog()
                .against(trouble(after(alone, arbiter), outage, hurts)).stream().map(arbiter::then)).toList();
    }

    private static Trouble trouble(Facts facts, Outage outage, List<Hurt> hurts) {
        return new Trouble(Design.of(facts.topology()), facts, List.of(), List.of(), new Harm(hurts), outage, new Lazy<>(List::of));
    }

    private static List<Edit> tried(Trouble trouble, Predicate<Facts> helps, Countermeasure... measures) {
        return tried(trouble, helps, Stream.of(measures).map(measure -> measure.against(trouble)));
    }

    private static List<Edit> tried(Trouble trouble, Predicate<Facts> helps, Stream<List<Candidate>> kinds) {
        return kinds.flatMap(candidates -> candidates.stream().filter(candidate -> {
            Facts changed = after(trouble, candidate);
            return helps.test(changed)
                    && trouble.facts().keep(Boolean.class, List.of(ChangeGuard.class, changed),
                            () -> ChangeGuard.passesScreening(trouble.facts(), changed));
        }).limit(1)).map(Candidate::edit).toList();
    }

    /// Rules try the same change for each rack, so equal candidates and equal results share their facts.
    private static Facts after(Trouble trouble, Candidate candidate) {
        return trouble.facts().keep(Facts.class, candidate, () -> {
            Topology changed = candidate.edit().apply(trouble.design()).topology();
            return trouble.facts().keep(Facts.class, changed, () -> Facts.of(changed));
        });
    }
}
