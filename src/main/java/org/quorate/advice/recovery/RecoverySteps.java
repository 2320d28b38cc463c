package org.quorate.advice.recovery;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.advice.recovery.Interventions.Intervention;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Elements;
import org.quorate.simulate.Status;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.RecoveryOutlook;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.schedule.FenceTarget;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Tells the administrator how to recover a cluster from its status, the gentlest step first. An intervention is advised only if its
/// simulation ends some trouble and causes none.
public final class RecoverySteps {

    /// What is still wrong after the pending recovery.
    ///
    /// @param unclean  the nodes whose fencing fails
    /// @param stranded the remote nodes that must be fenced only because no node can connect to them
    /// @param down     the nodes and resources that do not work
    private record Trouble(boolean lacksQuorum, List<String> unclean, List<String> stranded, Set<String> down) {

        static Trouble in(FoundState state) {
            RecoveryOutlook outlook = state.recovery();
            Set<String> down = new HashSet<>(state.stopped());
            outlook.started().forEach(down::remove);
            Stream.of(outlook.stopped(), outlook.lastStopped().keySet(), outlook.blocked(), outlook.waiting(), outlook.down(),
                    outlook.disconnected(), outlook.unpromoted()).forEach(down::addAll);
            return new Trouble(!state.hasQuorum(), nodes(state, each -> !each.canSucceed()),
                    nodes(state, each -> each.target().cause() == FenceTarget.Cause.STRANDED), down);
        }

        boolean isWithin(Trouble other) {
            return (!lacksQuorum || other.lacksQuorum) && other.unclean.containsAll(unclean) && other.stranded.containsAll(stranded)
                    && other.down.containsAll(down);
        }

        boolean needsHelp() {
            return lacksQuorum || !names().isEmpty();
        }

        Set<String> names() {
            Set<String> names = new HashSet<>(down);
            Stream.of(unclean, stranded).forEach(names::addAll);
            return names;
        }
    }

    private final Facts facts;
    private final FoundState found;
    private final ClusterCommands commands;
    private final Interventions possible;
    private final Optional<Intervention> cleanUp;
    private final List<Intervention> returns;
    private final Trouble trouble;
    private final List<String> steps = new ArrayList<>();

    private RecoverySteps(Facts facts) {
        this.facts = facts;
        found = FoundState.of(facts).orElseThrow();
        commands = ClusterCommands.of(facts);
        possible = new Interventions(facts, found, commands);
        cleanUp = possible.cleanUp();
        returns = possible.returns();
        trouble = Trouble.in(found);
    }

    /// Returns the steps in order; none for a cluster that needs no help.
    ///
    /// @param facts with a status
    public static List<String> of(Facts facts) {
        return List.copyOf(facts.keep(RecoverySteps.class, () -> new RecoverySteps(facts).withAllSteps()).steps);
    }

    private RecoverySteps withAllSteps() {
        List<Intervention> settings = addSettings();
        FoundState afterSettings = simulated(settings, List.of());
        List<Intervention> repairs = addRepairs(settings, afterSettings);
        if (!trouble.unclean().isEmpty()) {
            advise("For a node that stays unclean: ", settings, possible.fenceDevices());
        }
        addLastResort(nodes(afterSettings, each -> each.canSucceed() && each.target().kind() != Node.Kind.GUEST));
        addLateCleanUp(repairs);
        addReturnOfVotes(repairs);
        addMissingPrimaries();
        if (steps.isEmpty() && found.hasFailure()) {
            steps.add("Check with '%s' whether Pacemaker has recovered.".formatted(commands.status()));
        }
        return this;
    }

    /// Returns the settings that help. Without any, the administrator waits for the fencing that can succeed.
    private List<Intervention> addSettings() {
        List<Intervention> settings = trouble.needsHelp() ? advise("", List.of(), possible.settings(trouble.names())) : List.of();
        if (settings.isEmpty() && trouble.unclean().isEmpty() && !found.recovery().fenced().isEmpty()) {
            steps.add("Let Pacemaker fence %s, and check '%s'.".formatted(Ranges.of(found.recovery().fenced()), commands.status()));
        }
        return settings;
    }

    /// Returns the nodes' returns that help, and the cleanup if it helps and cancels no fencing.
    private List<Intervention> addRepairs(List<Intervention> settings, FoundState afterSettings) {
        if (!trouble.needsHelp()) {
            return List.of();
        }
        Stream<Intervention> earlyCleanUp = cleanUp.stream()
                .filter(each -> needFencing(simulated(settings, List.of(each))).containsAll(needFencing(afterSettings)));
        return advise("", settings, Stream.concat(earlyCleanUp, returns.stream()).toList());
    }

    private void addLateCleanUp(List<Intervention> repairs) {
        String condition = needFencing(found).isEmpty() ? "" : "Only when no node is unclean, because a cleanup can cancel fencing: ";
        cleanUp.filter(Predicate.not(repairs::contains)).ifPresent(unproven -> steps.add(condition + instructions(List.of(unproven))));
    }

    private void addReturnOfVotes(List<Intervention> repairs) {
        boolean lacksSpareVote = QuorumState.of(facts).kind() == QuorumState.Kind.NO_SPARE;
        if (lacksSpareVote && !returns.isEmpty() && returns.stream().noneMatch(repairs::contains)) {
            steps.add(instructions(returns) + " Until then, one more failure can stop the cluster.");
        }
    }

    private void addMissingPrimaries() {
        List<String> unpromoted = found.recovery().unpromoted().stream().filter(found.withoutPrimary()::contains).toList();
        if (!unpromoted.isEmpty()) {
            steps.add("Find out from the agent's log why %s has no primary. ".formatted(Ranges.of(unpromoted))
                    + "Do not force a promotion before you know which instance has the newest data.");
        }
    }

    /// Adds a step with those candidates that help after the earlier interventions, and returns them.
    private List<Intervention> advise(String condition, List<Intervention> earlier, List<Intervention> candidates) {
        if (candidates.isEmpty()) {
            return List.of();
        }
        FoundState before = simulated(earlier, List.of());
        FoundState after = simulated(earlier, candidates);
        List<Intervention> needed = candidates;
        for (Intervention candidate : candidates.reversed()) {
            if (Trouble.in(before).isWithin(Trouble.in(after))) {
                return List.of();
            }
            List<Intervention> others = needed.stream().filter(each -> !each.equals(candidate)).toList();
            FoundState without = simulated(earlier, others);
            if (Trouble.in(without).isWithin(Trouble.in(after))) {
                needed = others;
                after = without;
            }
        }
        boolean fencesMore = !nodes(before, _ -> true).containsAll(nodes(after, _ -> true));
        if (needed.isEmpty() || fencesMore || !Trouble.in(after).isWithin(Trouble.in(before))) {
            return List.of();
        }
        steps.add(condition + instructions(needed) + " Simulated result: " + result(before, after));
        return needed;
    }

    private FoundState simulated(List<Intervention> earlier, List<Intervention> later) {
        if (earlier.isEmpty() && later.isEmpty()) {
            return found;
        }
        Elements elements = facts.asWritten().elements();
        Status status = (Status) facts.observed().orElseThrow();
        for (Intervention each : Stream.concat(earlier.stream(), later.stream()).toList()) {
            elements = each.configuration().apply(elements);
            status = each.status().apply(status);
        }
        return FoundState.of(Facts.of(facts.asWritten().withElements(elements), Optional.of(status))).orElseThrow();
    }

    private static String instructions(List<Intervention> interventions) {
        List<String> sentences = new ArrayList<>();
        for (List<Intervention> alike : Groups.of(interventions, Intervention::instruction)) {
            sentences.add(alike.getFirst().instruction().replace("%s", Names.listed(alike.stream().map(Intervention::object).toList())));
        }
        return String.join(" ", sentences);
    }

    private String result(FoundState before, FoundState after) {
        List<String> sentences = new ArrayList<>();
        if (after.hasQuorum() && !before.hasQuorum()) {
            sentences.add("Quorum returns.");
        }
        List<String> spared = nodes(before, each -> after.fencing(each.node()).isEmpty());
        if (!spared.isEmpty()) {
            sentences.add("%s %s no fencing.".formatted(Ranges.of(spared), Count.form(spared.size(), "needs", "need")));
        }
        after.recovery().text(found.recovery().remarks()).ifPresent(sentences::add);
        return sentences.isEmpty() ? "Nothing stops or moves." : String.join(" ", sentences);
    }

    /// A guest node goes down with its host, and a node that is only queued is fenced once the others are confirmed.
    ///
    /// @param fenceable the nodes that Pacemaker is expected to fence, although a real device can fail
    private void addLastResort(List<String> fenceable) {
        Predicate<PendingFencing> isStuck = each -> !each.canSucceed() && !each.isQueued();
        List<String> hosts =
                nodes(found, each -> fenceable.contains(each.node()) || (isStuck.test(each) && each.target().kind() != Node.Kind.GUEST));
        List<String> stuck = hosts.isEmpty() ? nodes(found, isStuck) : hosts;
        if (!found.hasQuorum()) {
            steps.add("Restore quorum before you power off a node or confirm its fencing. "
                    + "The other nodes may have quorum and run the services.");
        } else if (!stuck.isEmpty()) {
            List<String> unfenceable = nodes(found, isStuck.and(each -> stuck.contains(each.node())));
            if (steps.isEmpty() && !trouble.unclean().isEmpty()) {
                steps.add("Find out what still runs on %s. No setting or repair that Quorate has simulated ends the unclean state safely."
                        .formatted(Ranges.all(unfenceable.isEmpty() ? trouble.unclean() : unfenceable)));
            }
            if (!fenceable.isEmpty()) {
                steps.add("If fencing %s fails, repair the fence device and run '%s'.".formatted(Ranges.of(fenceable),
                        commands.fence(argument(fenceable))));
            }
            String confirmation = " Only when a node is certainly off, run '%s'.".formatted(commands.confirmFencing(argument(stuck)));
            steps.add("Last resort, for a node that stays unclean: %s %s manually.%s".formatted(
                    hosts.isEmpty() ? "Stop the VM or container of" : "Power off", Ranges.all(stuck),
                    facts.fencing().isEnabled() ? confirmation : ""));
        }
    }

    private static String argument(List<String> nodes) {
        return nodes.size() == 1 ? nodes.getFirst() : "NODE";
    }

    /// Resources may still be active on these nodes. A cleanup deletes the failure for which Pacemaker would fence them. On a live node
    /// that cannot be fenced, the administrator can stop the resource instead, and Pacemaker probes it again.
    private List<String> needFencing(FoundState state) {
        return nodes(state, each -> each.canSucceed()
                || (facts.fencing().isEnabled() && each.target().cause() != FenceTarget.Cause.OPERATION));
    }

    private static List<String> nodes(FoundState state, Predicate<PendingFencing> which) {
        return state.fencing().stream().filter(which).map(PendingFencing::node).toList();
    }
}
