package org.quorate.simulate.trial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Changes;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.trial.TrialCluster.Absence;

/// Confirms the statements of one rule by simulating them. Not safe for several threads.
///
/// Ask only about what the rule would otherwise report. The number of trials falls with the size of the design, so that a check
/// stays quick.
public final class PlacementTrials {

    /// The work of all trials of a rule, as the number of trials times primitives times nodes.
    private static final long WORK = 50_000;
    private static final int FEWEST_TRIALS = 4;
    private static final int MOST_TRIALS = 100;

    private final Facts facts;
    private final boolean heedsCapacity;
    private final Lazy<TrialCluster> cluster;
    private final Lazy<Set<String>> colocated = new Lazy<>(this::colocated);
    private final Map<String, Optional<Absence>> absences = new HashMap<>();
    private int remaining;

    private PlacementTrials(Facts facts, boolean heedsCapacity, Supplier<Facts> simulated) {
        this.facts = facts;
        this.heedsCapacity = heedsCapacity;
        cluster = new Lazy<>(() -> new TrialCluster(simulated.get()));
        long size = facts.topology().all(Primitive.class).count() * facts.nodes().all().size();
        remaining = Math.clamp(WORK / Math.max(1, size), FEWEST_TRIALS, MOST_TRIALS);
    }

    public static PlacementTrials of(Facts facts) {
        return new PlacementTrials(facts, Capacity.of(facts).isHeeded(), () -> facts);
    }

    /// Returns trials in which every node has enough capacity.
    public static PlacementTrials ignoringCapacity(Facts facts) {
        return new PlacementTrials(facts, false, () -> facts.keep(Facts.class, "ignoring capacity",
                () -> Facts.of(Changes.property(Design.of(facts.topology()), "placement-strategy", Optional.of("default")).topology())));
    }

    /// Returns the nodes where a resource runs after a fresh start.
    public Set<String> startNodes(Resource resource) {
        return cluster.get().nodes(cluster.get().start(), resource, false);
    }

    /// Whether a node is online, and neither in standby nor in maintenance, after a fresh start.
    public boolean isInService(Node node) {
        return cluster.get().isInService(node.name());
    }

    /// Whether a resource can run on a node, if need be without those that compete with it. Without a trial, its constraints decide.
    public boolean mayRunOn(Resource resource, Node node) {
        return mayRunOnAny(resource, List.of(node));
    }

    /// The same for at least one of some nodes.
    public boolean mayRunOnAny(Resource resource, List<Node> nodes) {
        Resource whole = facts.resources().outermost(resource);
        List<Resource> needed = new ArrayList<>(List.of(whole));
        needed.addAll(facts.colocations().followed(whole));
        List<Node> allowed =
                nodes.stream().filter(node -> needed.stream().allMatch(each -> facts.locations().allows(each, node))).toList();
        if (allowed.isEmpty() || !(colocated.get().contains(whole.name()) || needsCapacity(whole))) {
            return !allowed.isEmpty();
        }
        Set<String> targets = allowed.stream().filter(this::isInService).map(Node::name).collect(Collectors.toSet());
        Set<String> present = startNodes(resource);
        if (targets.isEmpty() || present.isEmpty() || !Collections.disjoint(present, targets) || !spendTrial()) {
            return true;
        }
        return !Collections.disjoint(cluster.get().assigned(resource, bansFavouring(needed, targets)), targets);
    }

    /// Bans some resources from all other nodes, and their competitors from the targets. A clone does not make room.
    private Map<Resource, Set<String>> bansFavouring(List<Resource> needed, Set<String> targets) {
        Map<Resource, Set<String>> bans = new HashMap<>();
        List<Resource> competitors = new ArrayList<>(facts.resources().topLevel().filter(this::needsCapacity).toList());
        for (Resource each : needed) {
            facts.colocations().bonds(each).stream().filter(bond -> !bond.together()).forEach(bond -> competitors.add(bond.with()));
        }
        competitors.stream().filter(each -> !(each instanceof Clone)).forEach(each -> bans.put(each, targets));
        Set<String> others = Set.copyOf(otherNodes(targets));
        needed.forEach(each -> bans.put(each, others));
        return bans;
    }

    /// Returns the outermost resources at either end of a mandatory colocation.
    private Set<String> colocated() {
        Set<String> names = new HashSet<>();
        for (ColocationConstraint each : facts.colocations().all()) {
            if (Math.abs(each.weight()) >= Score.LIMIT) {
                Stream.of(each.resource(), each.with()).flatMap(name -> facts.resources().find(name).stream())
                        .forEach(end -> names.add(facts.resources().outermost(end).name()));
            }
        }
        return names;
    }

    private boolean needsCapacity(Resource resource) {
        return heedsCapacity && facts.resources().primitives(resource).anyMatch(each -> !each.utilization().isEmpty());
    }

    /// Whether an outermost resource, or its promoted role, leaves another node when a node returns.
    public TrialResult failsBack(Resource resource, Node home, boolean isPromoted) {
        TrialCluster running = cluster.get();
        if (running.waits(resource)) {
            return TrialResult.UNKNOWN;
        }
        if (!absences.containsKey(home.name()) && !spendTrial()) {
            return TrialResult.UNKNOWN;
        }
        return absences.computeIfAbsent(home.name(), node -> running.absence(List.of(node))).map(absence -> {
            Set<String> refuges = running.nodes(absence.during(), resource, isPromoted);
            Set<String> after = running.nodes(absence.after(), resource, isPromoted);
            return TrialResult.of(after.contains(home.name()) && !after.containsAll(refuges));
        }).orElse(TrialResult.UNKNOWN);
    }

    /// Whether a resource runs apart from its primary, at the latest after the primary has failed on its node.
    public TrialResult staysBehind(Resource follower, Resource primary, boolean isPromoted) {
        TrialCluster running = cluster.get();
        Set<String> before = running.nodes(running.start(), primary, isPromoted);
        if (before.isEmpty() || startNodes(follower).isEmpty()) {
            return TrialResult.UNKNOWN;
        }
        if (!before.containsAll(startNodes(follower))) {
            return TrialResult.CONFIRMED;
        }
        if (!spendTrial()) {
            return TrialResult.UNKNOWN;
        }
        return running.failing(primary, before).map(moved -> {
            Set<String> after = running.nodes(moved, primary, isPromoted);
            return TrialResult.of(!after.isEmpty() && !after.containsAll(running.nodes(moved, follower, false)));
        }).orElse(TrialResult.UNKNOWN);
    }

    /// Whether a primary, or its promoted role, leaves the node on which its dependent fails to start.
    public TrialResult leavesWith(Resource dependent, Resource primary, boolean isPromoted) {
        TrialCluster running = cluster.get();
        Set<String> failing = startNodes(dependent);
        if (failing.isEmpty() || !spendTrial()) {
            return TrialResult.UNKNOWN;
        }
        return running.failing(dependent, failing)
                .map(after -> TrialResult.of(Collections.disjoint(failing, running.nodes(after, primary, isPromoted))))
                .orElse(TrialResult.UNKNOWN);
    }

    /// Whether two resources stay on the node that was the last one in service, when the other nodes return.
    public TrialResult stayTogether(Resource one, Resource other) {
        if (startNodes(one).isEmpty() || startNodes(other).isEmpty()) {
            return TrialResult.UNKNOWN;
        }
        for (Node last : facts.locations().allowed(one)) {
            if (!facts.locations().allows(other, last)) {
                continue;
            }
            // A remote or guest node needs the cluster nodes.
            List<String> absent = facts.nodes().all().stream()
                    .filter(node -> !node.equals(last) && (last.isClusterNode() || !node.isClusterNode())).map(Node::name).toList();
            Optional<Absence> absence = spendTrial() ? cluster.get().absence(absent) : Optional.empty();
            if (absence.isEmpty()) {
                return TrialResult.UNKNOWN;
            }
            ClusterState after = absence.get().after();
            if (!Collections.disjoint(cluster.get().nodes(after, one, false), cluster.get().nodes(after, other, false))) {
                return TrialResult.CONFIRMED;
            }
        }
        return TrialResult.REFUTED;
    }

    private List<String> otherNodes(Set<String> excluded) {
        return facts.nodes().all().stream().map(Node::name).filter(name -> !excluded.contains(name)).toList();
    }

    private boolean spendTrial() {
        if (remaining == 0) {
            return false;
        }
        remaining--;
        return true;
    }
}
