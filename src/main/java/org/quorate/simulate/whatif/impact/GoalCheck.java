package org.quorate.simulate.whatif.impact;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.model.Intentions;
import org.quorate.model.Primitive;
import org.quorate.model.Site;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.RecoveryCaveats;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.impact.ServiceImpact.Goal;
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

    private Optional<Goal> failover(int seconds) {
        String goal = "Failover within %d s".formatted(seconds);
        if (!impact.down().isEmpty()) {
            return Optional.of(missed(goal, impact.endState()));
        }
        return impact.longest().map(time -> compared(goal, seconds, time));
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

    /// A split, or the loss of more nodes than the design must tolerate, is outside this goal.
    private Optional<Goal> nodeFailures(int tolerated) {
        int down = facts.nodes().clusterNodes().size() - outcome.partitions().stream().mapToInt(each -> each.nodes().size()).sum();
        String device = facts.topology().quorumDevice().filter(each -> outcome.isDown(Part.of(each.id())))
                .map(_ -> " and the quorum device").orElse("");
        return outcome.isQuorate() || outcome.partitions().size() > 1 || down == 0 || down > tolerated ? Optional.empty()
                : Optional.of(missed("Tolerance of " + Count.of(tolerated, "node failure"),
                        "the cluster has no quorum with %s%s down".formatted(Count.of(down, "node"), device)));
    }

    private Optional<Goal> siteFailover() {
        long sites = outcome.dead().stream().filter(death -> facts.topology().find(death.part().element(), Site.class).isPresent()).count();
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
