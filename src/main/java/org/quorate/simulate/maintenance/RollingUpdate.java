package org.quorate.simulate.maintenance;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Ranges;

/// Cluster and remote nodes are taken out, one at a time, updated, and taken back. Guest nodes are virtual machines that the cluster runs:
/// whoever updates one stops what is in it.
///
/// Cluster nodes come first, since a remote node's daemon must not be newer than theirs; of each kind the one on which least runs, so that
/// what moves finds updated nodes.
///
/// @param cautions what the steps do not show, a sentence each
///
/// Source: ClusterLabs/pacemaker commit 6424a647 (the API version of a remote node is at most that of the cluster)
public record RollingUpdate(List<Step> steps, List<String> cautions) {

    /// What is said with every order: nobody knows where the services of a cluster stand on the day of its update.
    public static final String ORDER =
            "Check the cluster status before you start. If resources run on other nodes, start with the node that runs the fewest.";

    public RollingUpdate {
        steps = List.copyOf(steps);
        cautions = List.copyOf(cautions);
    }

    /// One node is away. Fence devices, which move at no cost, are not told.
    ///
    /// @param out         what follows when it goes
    /// @param back        what follows when it returns
    /// @param moved       what is started elsewhere when it goes, or migrates there
    /// @param promoted    instances that run on, and take over from those of the node when it goes
    /// @param stopped     what runs nowhere while it is away, or is blocked
    /// @param movedBack   what moves once more when it returns
    /// @param endsQuorum  nodes whose failure in the meantime costs the quorum
    /// @param unfenceable nodes that could not be fenced in the meantime, should they fail
    /// @param unusable    services that run in the meantime, but hang or have no promoted instance
    public record Step(Node node, Outcome out, Outcome back, List<Fate> moved, List<Fate> promoted, List<Fate> stopped,
            List<Fate> movedBack,
            List<String> endsQuorum, List<String> unfenceable, List<String> unusable) {

        public Step {
            moved = List.copyOf(moved);
            promoted = List.copyOf(promoted);
            stopped = List.copyOf(stopped);
            movedBack = List.copyOf(movedBack);
            endsQuorum = List.copyOf(endsQuorum);
            unfenceable = List.copyOf(unfenceable);
        }

        /// What holds while the node is away, in words.
        public String meanwhile() {
            String quorum = !out.isQuorate() ? "quorum is lost" + (goesOn() ? ", but resources continue (no-quorum-policy=ignore)" : "")
                    : endsQuorum.isEmpty() ? "quorum is kept, even if another node fails"
                    : "quorum is kept unless %s also fails"
                            .formatted(endsQuorum.size() == 1 ? endsQuorum.getFirst() : "one of " + Ranges.of(endsQuorum));
            return quorum + (unfenceable.isEmpty() ? "" : "; %s cannot be fenced".formatted(Ranges.of(unfenceable)))
                    + (unusable.isEmpty() ? "" : "; %s cannot serve clients".formatted(Ranges.of(unusable)));
        }

        /// Whether everything goes on.
        public boolean isHarmless() {
            return goesOn() && stopped.isEmpty() && unusable.isEmpty();
        }

        private List<?> pattern() {
            return List.of(node.kind(), out.isQuorate(), out.settled(), endsQuorum, unfenceable, unusable,
                    Stream.of(moved, promoted, stopped, movedBack).map(fates -> fates.stream().map(Fate::turn).toList()).toList());
        }

        private boolean goesOn() {
            return out.partitions().stream().anyMatch(PartitionOutcome::acts);
        }
    }

    public static RollingUpdate of(Facts facts, WhatIf whatIf) {
        return without(Set.of(), facts, whatIf);
    }

    /// Plans the upgrade of all nodes but some.
    public static RollingUpdate without(Set<String> omitted, Facts facts, WhatIf whatIf) {
        Set<String> aids = facts.topology().all(Primitive.class).filter(each -> facts.isFenceDevice(each) || facts.isRemoteConnection(each))
                .map(Primitive::name).collect(Collectors.toSet());
        List<Node> left = Stream.of(Node.Kind.CLUSTER, Node.Kind.REMOTE).flatMap(facts.nodes()::of)
                .filter(node -> !omitted.contains(node.name())).collect(Collectors.toCollection(ArrayList::new));
        AtomicReference<ClusterCondition> condition = new AtomicReference<>(whatIf.running());
        List<Step> steps = LongWork.map("planning the rolling upgrade", List.copyOf(left), _ -> {
            ClusterCondition now = Objects.requireNonNull(condition.get());
            Node next = Collections.min(left, Comparator.comparing((Node node) -> !node.isClusterNode())
                    .thenComparing(byLoad(now, aids)).thenComparing(byLoad(now, Set.of())));
            left.remove(next);
            Step step = step(facts, whatIf, next, now);
            condition.set(step.back().after());
            return step;
        });
        return new RollingUpdate(steps, cautions(facts));
    }

    /// Groups consecutive steps of remote nodes that differ only in names.
    public List<List<Step>> runs() {
        List<List<Step>> runs = new ArrayList<>();
        for (Step step : steps) {
            if (runs.isEmpty() || step.node().isClusterNode() || !runs.getLast().getFirst().pattern().equals(step.pattern())) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(step);
        }
        return runs;
    }

    private static List<String> cautions(Facts facts) {
        return Stream.of(
                Optional.of("This plan assumes that the cluster has exactly this configuration. Apply pending changes first.")
                        .filter(_ -> facts.topology().cluster().importedCib()),
                Optional.of(Placement.estimate(facts).unmanaged()).filter(names -> !names.isEmpty())
                        .map(names -> "Stop or move unmanaged resources manually: %s.".formatted(Ranges.of(names))))
                .flatMap(Optional::stream).toList();
    }

    /// @param uncounted what moves without anybody feeling it
    private static Comparator<Node> byLoad(ClusterCondition condition, Set<String> uncounted) {
        Map<String, Long> loads = condition.placement().entrySet().stream().filter(each -> !uncounted.contains(each.getKey()))
                .collect(Collectors.groupingBy(Map.Entry::getValue, Collectors.counting()));
        return Comparator.comparingLong(node -> loads.getOrDefault(node.name(), 0L));
    }

    /// Whether everything goes on all the time.
    public boolean isHarmless() {
        return steps.stream().allMatch(Step::isHarmless);
    }

    /// The events of each instant, to be played one after the other.
    public List<List<Event>> events() {
        return steps.stream().flatMap(step -> Stream.of(step.out().events(), step.back().events())).toList();
    }

    private static Step step(Facts facts, WhatIf whatIf, Node node, ClusterCondition before) {
        Part part = Part.of(node.element());
        boolean isMember = node.isClusterNode();
        Outcome out = whatIf.next(before, List.of(isMember ? new Event.Shutdown(part) : new Event.Standby(node.name(), true)));
        Outcome back = whatIf.next(out.after(),
                List.of(isMember ? new Event.Return(part) : new Event.Standby(node.name(), before.standby().contains(node.name()))));
        Set<String> devices = facts.topology().fenceDevices().map(Primitive::name).collect(Collectors.toSet());
        List<String> endsQuorum = new ArrayList<>();
        List<String> unfenceable = new ArrayList<>();
        Predicate<Node> isSafe = safeRemotes(facts, whatIf, out.after());
        for (Node other : facts.nodes().all()) {
            OptionalInt number = FaultTree.of(facts).number(Part.of(other.element()));
            if (!other.equals(node) && other.kind() != Node.Kind.GUEST && number.isPresent() && !isSafe.test(other)) {
                BitSet failed = new BitSet();
                failed.set(number.getAsInt());
                FencingPlan plan = whatIf.plan(out.after(), FaultTree.of(facts).outage(failed));
                if (plan.winner().stream().noneMatch(winner -> plan.membership().votes().get(winner).quorate())) {
                    endsQuorum.add(other.name());
                }
                if (plan.isQuorate() && plan.duties().stream().anyMatch(duty -> duty.target().equals(other) && !duty.isPossible())) {
                    unfenceable.add(other.name());
                }
            }
        }
        List<String> unusable = ImpactStage.after(whatIf, out)
                .units(effect -> effect.isUnavailable() || effect.state() == ServiceEffect.State.UNPROMOTED).stream()
                .map(Services.Unit::name).toList();
        return new Step(node, out, back, changed(out, devices), out.fates(Turn.PROMOTED).toList(),
                stopped(whatIf, node, before, out).filter(fate -> !devices.contains(fate.resource())).toList(),
                changed(back, devices), endsQuorum, unfenceable, unusable);
    }

    /// A remote node has no vote. If it can be fenced and no other fencing is pending, its failure needs no simulation.
    private static Predicate<Node> safeRemotes(Facts facts, WhatIf whatIf, ClusterCondition condition) {
        FencingPlan plan = whatIf.plan(condition, FaultTree.of(facts).outage(List.of()));
        if (plan.winner().isEmpty() || !plan.duties().isEmpty() || !plan.membership().votes().get(plan.winner().getAsInt()).quorate()) {
            return _ -> false;
        }
        List<Node> executors = whatIf.fencingStage().nodes(plan.membership().partitions().get(plan.winner().getAsInt()));
        FenceAvailability fencing = FenceAvailability.of(facts).withPlacement(condition.placement());
        return node -> {
            if (node.kind() != Node.Kind.REMOTE) {
                return false;
            }
            Outage outage = FaultTree.of(facts).outage(List.of(Part.of(node.element())));
            return fencing.canFence(node, executors, outage)
                    && !FenceEffects.of(facts).misses(node, () -> fencing.outlook(node, executors, outage));
        };
    }

    /// A shutdown is planned as if the node were gone. What cannot stop on it shows in a standby, which has the same stops.
    private static Stream<Fate> stopped(WhatIf whatIf, Node node, ClusterCondition before, Outcome out) {
        List<Fate> blocked = out.lost().isEmpty() || !node.isClusterNode() ? List.of()
                : whatIf.next(before, List.of(new Event.Standby(node.name(), true))).fates(Turn.BLOCKED).toList();
        return out.lost().stream()
                .map(fate -> blocked.stream().filter(each -> each.instance().equals(fate.instance())).findFirst().orElse(fate));
    }

    private static List<Fate> changed(Outcome outcome, Set<String> devices) {
        return Stream.of(Turn.MIGRATED, Turn.MOVED, Turn.RESTARTED).flatMap(outcome::fates)
                .filter(fate -> !devices.contains(fate.resource())).toList();
    }
}
