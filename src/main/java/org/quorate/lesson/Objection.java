package org.quorate.lesson;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.quorum.NodeVotes;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Count;

/// Says what would follow from a wrong answer, and keeps the right one to itself: the learner tries again.
public final class Objection {

    private final Fact fact;
    private final Question question;
    private final Prediction prediction;
    private final Facts facts;
    private final Outcome outcome;

    public Objection(Fact fact, Prediction prediction) {
        this.fact = fact;
        this.prediction = prediction;
        question = Question.of(fact, prediction);
        facts = prediction.facts();
        outcome = prediction.outcome();
    }

    /// @param answer a complete one that is wrong
    public String to(List<String> answer) {
        String first = answer.getFirst();
        Optional<String> extra = answer.stream().filter(each -> question.choice(each).isPresent() && !question.right().contains(each))
                .findFirst();
        return switch (fact.kind()) {
            case QUORATE -> first.equals(Fact.YES) ? "The remaining nodes would need enough votes for quorum. Count their votes."
                    : "Healthy nodes would then stop all their resources. That happens only if they have too few votes. Count their votes.";
            case VOTES -> votes(Integer.parseInt(first));
            case NEEDED -> needed(Integer.parseInt(first));
            case GOES_ON -> extra.map(this::goesOn).orElse(
                    "A healthy node would then stop all its resources. How many votes does each node have, and how many does it need?");
            case FENCED -> extra.map(this::fenced).orElse(
                    "A failed node would then not be fenced. It might still be running, so its resources could not start elsewhere.");
            case UNFENCEABLE -> extra.map(this::unfenceable).orElse(
                    "Fencing would then succeed for every other failed node. Does each of them have a working fence device?");
            case RUNS -> extra.map(this::runsOn).orElse(
                    "%s would then stay stopped although a node could run it. What would prevent the cluster from starting it?"
                            .formatted(fact.resource()));
            case ORDER -> order(answer);
            case NOTICED -> isLess(first)
                    ? "The other nodes would then react before their timeouts expire. Did you add up all the timeouts?"
                    : "The other nodes would then keep waiting after their timeouts have expired.";
            case SETTLED -> isLess(first) ? "That is too short for all the steps. Detection, fencing and starting each take time."
                    : "That is longer than the steps take. The cluster starts each step as soon as the previous step is complete.";
        };
    }

    private boolean isLess(String number) {
        return Integer.parseInt(number) < Integer.parseInt(question.right().getFirst());
    }

    /// of the whole cluster, before anything fails
    private int allVotes() {
        return VoteState.running(VoteRules.of(facts)).partitions().stream().flatMap(partition -> partition.members().stream())
                .mapToInt(NodeVotes::total).max().orElse(0);
    }

    private String votes(int left) {
        int all = allVotes();
        if (left > all) {
            return "That is more votes than the cluster had before the failure. Which objects have a vote?";
        }
        return left == all ? "The failure would then cost no votes. Does any of the failed objects have a vote?"
                : "The failure would then cost %s. Which objects fail, and which of them have a vote?"
                        .formatted(Count.of(all - left, "vote"));
    }

    private String needed(int votes) {
        int all = allVotes();
        if (!isLess(Integer.toString(votes))) {
            return votes > all ? "The cluster would then never have quorum: it has only %s.".formatted(Count.of(all, "vote"))
                    : "A partition with %d of the %d votes would then lose quorum, although it has the majority.".formatted(votes - 1,
                            all);
        }
        return 2 * votes <= all
                ? "Two partitions with %s each could then both have quorum and run the same service.".formatted(Count.of(votes, "vote"))
                : "Quorum would then be %s. This cluster is configured to require more.".formatted(Count.of(votes, "vote"));
    }

    private String goesOn(String node) {
        return outcome.partitions().stream().filter(partition -> partition.nodes().contains(node)).findFirst()
                .map(partition -> "%s would need %s in its partition. Count the votes.".formatted(node,
                        Count.of(partition.quorum(), "vote")))
                .orElse("%s has failed, so it cannot have quorum.".formatted(node));
    }

    private Optional<FencingOutcome> fencing(String node) {
        return outcome.fenced().stream().filter(each -> each.node().equals(node)).findFirst();
    }

    private String fenced(String node) {
        return fencing(node).isPresent()
                ? "A fence device would have to confirm that %s is off. Which device can still do that?".formatted(node)
                : "%s would then be powered off. Only a partition with quorum fences, and only nodes that it has lost.".formatted(node);
    }

    private String unfenceable(String node) {
        return fencing(node).isPresent()
                ? "The resources of %s would then wait for an administrator. Do all of its fencing levels really fail?".formatted(node)
                : "No node has a reason to fence %s, so fencing is never attempted.".formatted(node);
    }

    private String runsOn(String place) {
        String resource = fact.resource();
        Optional<Node> node = facts.nodes().find(place);
        if (node.isEmpty()) {
            return "The cluster would have to start %s inside %s. It starts resources only on nodes. Is %s a node?"
                    .formatted(resource, place, place);
        }
        if (Snapshot.of(facts, List.of(outcome), outcome.settled()).isGone(place)) {
            return "%s would have to be online afterwards. Does it survive this failure?"
                    .formatted(place);
        }
        if (!prediction.places(resource).isEmpty()) {
            return ("%s would have to be the best node for %s. That depends on constraints, node load and stickiness"
                    + " (a resource's preference for its current node).")
                    .formatted(place, resource);
        }
        return prediction.fates(resource).flatMap(fate -> fate.reason().stream()).flatMap(reason -> heldBack(reason, place).stream())
                .findFirst().orElse("%s would have to be allowed on %s. Does a constraint prevent that?".formatted(resource, place));
    }

    private Optional<String> heldBack(FateReason reason, String place) {
        String resource = fact.resource();
        return Optional.ofNullable(switch (reason) {
            case FateReason.MayStillRun(String lost, boolean _) ->
                    "If %s started on %s while %s is still running, it would run twice. What confirms that %s is off?"
                            .formatted(resource, place, lost, lost);
            case FateReason.StartsWait _ ->
                    "%s would then start on %s while a failed node may still be running. What confirms that the node is off?"
                            .formatted(resource, place);
            case FateReason.QuorumLost _, FateReason.NobodyMayFence _, FateReason.NoClusterNode _ ->
                    "The remaining nodes need quorum to start resources. Count their votes.";
            default -> null;
        });
    }

    /// The first step that comes too early, and what it cannot do without.
    private String order(List<String> answer) {
        int at = IntStream.range(0, answer.size()).filter(i -> !answer.get(i).equals(question.right().get(i))).findFirst().orElse(0);
        String needed = question.right().get(at);
        return "In your order, %s before %s. %s".formatted(answer.get(at), needed, without(Fact.step(needed)));
    }

    private static String without(TimelineStep.Kind step) {
        return switch (step) {
            case EVENT, DETECTION -> "The other nodes cannot react to a failure that they have not detected.";
            case QUORUM -> "A partition must know that it has quorum before it acts. Otherwise two partitions could both act.";
            case PLAN -> "The DC must plan an action before the cluster performs it.";
            case FENCING -> "If the failed node is still running, its services would then run twice.";
            case MACHINES, CONNECTION -> "The cluster cannot start resources in a VM until it is connected to that VM.";
            case SERVICES, STOP, LOSS, CLIENTS, RECONNECTION -> "That step must wait for the services that it depends on.";
        };
    }
}
