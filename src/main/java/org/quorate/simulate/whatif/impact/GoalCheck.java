package org.quorate.simulate.whatif.impact;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.model.Intentions;
import org.quorate.model.Primitive;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.RecoveryCaveats;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.impact.ServiceImpact.Goal;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Compares an outcome with the availability goals of its design. Goals other than the failover time are reported only if missed.
record GoalCheck(Facts facts, Outcome outcome, ServiceImpact impact) {

    List<Goal> goals() {
        Intentions goals = facts.topology().intentions();
        return Stream.of(goals.failOver().flatMap(this::failover), goals.survive().flatMap(this::nodeFailures),
                goals.siteFailOver() ? siteFailover() : Optional.<Goal>empty(),
                goals.liveMigration() ? liveMigration() : Optional.<Goal>empty()).flatMap(Optional::stream).toList();
    }

    /// The limit applies to each recovery that succeeds. It is never shown as met while a service stays down.
    private Optional<Goal> failover(int seconds) {
        String goal = "Failover within %d s".formatted(seconds);
        return impact.longest().map(time -> compared(goal, seconds, time)).filter(result -> !result.isMet() || impact.down().isEmpty());
    }

    /// A partial time is a lower bound: it can miss the goal, but cannot meet it.
    private Goal compared(String goal, int seconds, Downtime time) {
        if (time.seconds() > seconds) {
            return missed(goal, "failover takes about %d s".formatted(time.seconds()));
        }
        if (time.isPartial()) {
            return new Goal(Goal.Result.UNKNOWN, goal + " cannot be checked. Specify the database's typical start and promote times.");
        }
        int grace = RecoveryCaveats.longestGrace(facts, outcome);
        return new Goal(Goal.Result.MET, "%s is met (about %d s)%s.%s".formatted(goal, time.seconds(),
                time.worstSeconds() > seconds ? ", but not in the worst case (%d s)".formatted(time.worstSeconds()) : "",
                grace > 0 ? " Clients may wait up to %d s longer.".formatted(grace) : ""));
    }

    /// A split, the failure of other hardware, or the loss of more nodes than the design must tolerate, is outside this goal.
    private Optional<Goal> nodeFailures(int tolerated) {
        int down = facts.nodes().clusterNodes().size() - outcome.partitions().stream().mapToInt(each -> each.nodes().size()).sum();
        if (down == 0 || down > tolerated || !failed().allMatch(this::isClusterNode)) {
            return Optional.empty();
        }
        String goal = "Tolerance of " + Count.of(tolerated, "node failure");
        if (outcome.isQuorate()) {
            boolean isLossAlone = outcome.events().stream().allMatch(Event.Fail.class::isInstance);
            return isLossAlone && impact.stopsServices() ? Optional.of(missed(goal, impact.endState())) : Optional.empty();
        }
        String device = facts.topology().quorumDevice().filter(each -> outcome.isDown(Part.of(each.id())))
                .map(_ -> " and the quorum device").orElse("");
        return outcome.partitions().size() > 1 ? Optional.empty()
                : Optional.of(missed(goal, "the cluster has no quorum with %s%s down".formatted(Count.of(down, "node"), device)));
    }

    private Stream<Part> failed() {
        return outcome.dead().stream().filter(death -> death.cause().isEmpty()).map(Death::part);
    }

    private boolean isClusterNode(Part part) {
        return part.aspect() == Part.Aspect.WHOLE && facts.nodes().clusterNodes().stream()
                .anyMatch(node -> node.element().equals(part.element()) || node.machine().equals(Optional.of(part.element())));
    }

    private Optional<Goal> siteFailover() {
        long sites = failed().flatMap(part -> facts.topology().find(part.element()).stream())
                .filter(each -> each instanceof Site || each instanceof SiteLink).count();
        return sites != 1 || impact.isRecovered() ? Optional.empty() : Optional.of(missed("Automatic site failover", impact.endState()));
    }

    /// Only a planned move can be live.
    private Optional<Goal> liveMigration() {
        boolean isPlanned = outcome.events().stream().allMatch(event -> event instanceof Event.Standby || event instanceof Event.Shutdown);
        List<String> restarted = outcome.fates(Turn.MOVED).map(Fate::resource)
                .filter(name -> isPlanned && facts.resources().find(name).orElse(null) instanceof Primitive vm && vm.machine().isPresent()
                        && !vm.isRemoteConnection())
                .toList();
        return restarted.isEmpty() ? Optional.empty() : Optional.of(missed("Live migration of VMs",
                "%s %s on another node".formatted(Names.listed(restarted, Prose.MOST),
                        Count.form(restarted.size(), "restarts", "restart"))));
    }

    private static Goal missed(String goal, String actual) {
        return new Goal(Goal.Result.MISSED, "%s is not met: %s.".formatted(goal, actual));
    }
}
