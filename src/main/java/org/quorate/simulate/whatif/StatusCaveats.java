package org.quorate.simulate.whatif;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.unknown.Gap;
import org.quorate.simulate.quorum.Tally;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.StoppedByFailure;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.UtcTime;

/// States what a prediction assumes about the nodes and resources that are down in the cluster status.
final class StatusCaveats {

    private static final int NAMED = 3;

    private StatusCaveats() {
    }

    static List<Gap> of(LiveClusterState status, VoteState votes) {
        List<Gap> gaps = new ArrayList<>();
        Tally.best(votes).flatMap(tally -> status.reportedQuorum().flatMap(reported -> quorum(reported, tally.votes().quorate())))
                .ifPresent(gaps::add);
        for (boolean expires : List.of(true, false)) {
            List<StoppedByFailure> stopped = status.stopped().stream().filter(each -> each.expires() == expires).toList();
            nodesDown(stopped.stream().filter(each -> each.node().isPresent()).toList()).ifPresent(gaps::add);
            if (expires) {
                resourcesStopped(stopped.stream().filter(each -> each.node().isEmpty()).toList()).ifPresent(gaps::add);
            }
        }
        if (!status.connecting().isEmpty()) {
            gaps.add(connecting(status.connecting()));
        }
        if (!status.blocked().isEmpty()) {
            gaps.add(blocked(status.blocked()));
        }
        return gaps;
    }

    private static Optional<Gap> quorum(boolean isReported, boolean hasVotes) {
        if (isReported == hasVotes) {
            return Optional.empty();
        }
        return Optional.of(new Gap("whether the cluster has quorum", hasVotes ? "yes" : "no", hasVotes
                ? "The status reports no quorum, but the online nodes have enough votes: assuming that they gain quorum"
                : "The status reports quorum, but the online nodes have too few votes: assuming that they lose quorum"));
    }

    private static Gap blocked(List<String> resources) {
        return new Gap("whether %s works".formatted(String.join(", ", resources)), "yes",
                "%s %s blocked in the status. This prediction assumes a repair and a cleanup first, and does not hold before them"
                        .formatted(Names.listed(resources, NAMED), Count.form(resources.size(), "is", "are")));
    }

    private static Optional<Gap> nodesDown(List<StoppedByFailure> stopped) {
        if (stopped.isEmpty()) {
            return Optional.empty();
        }
        List<String> nodes = stopped.stream().map(each -> each.node().orElseThrow()).toList();
        String retry = stopped.getFirst().expires() ? "Pacemaker tries to reconnect "
                + firstRetry(stopped).orElse("once the node is fenced and the failure has expired")
                : "Pacemaker may need a cleanup of %s to reconnect".formatted(resources(stopped));
        return Optional.of(new Gap("when %s will return".formatted(String.join(", ", nodes)), "not by itself",
                "%s %s down. %s: assuming that %s".formatted(Names.listed(nodes, NAMED), Count.form(nodes.size(), "is", "are"), retry,
                        Count.form(nodes.size(), "the node does not return by itself", "the nodes do not return by themselves"))));
    }

    private static Optional<Gap> resourcesStopped(List<StoppedByFailure> stopped) {
        if (stopped.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Gap("whether failed resources start again", "no",
                "%s %s stopped after a failure. Pacemaker tries again %s: assuming no restart".formatted(resources(stopped),
                        Count.form(stopped.size(), "is", "are"), firstRetry(stopped).orElse("when the failure expires"))));
    }

    private static String resources(List<StoppedByFailure> stopped) {
        return Names.listed(stopped.stream().map(StoppedByFailure::resource).toList(), NAMED);
    }

    private static Optional<String> firstRetry(List<StoppedByFailure> stopped) {
        Optional<Instant> first = stopped.stream().flatMap(each -> each.retryAt().stream()).min(Instant::compareTo);
        return first.map(time -> Count.form(stopped.size(), "at ", "from ") + UtcTime.of(time));
    }

    private static Gap connecting(List<String> nodes) {
        return new Gap("whether %s will connect".formatted(String.join(", ", nodes)), "yes",
                "%s %s not connected in the status: assuming that Pacemaker's next attempt succeeds".formatted(Names.listed(nodes, NAMED),
                        Count.form(nodes.size(), "is", "are")));
    }
}
