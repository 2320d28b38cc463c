package org.quorate.lesson;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.simulate.quorum.NodeVotes;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.whatif.FateReason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Outcome.Fencing;
import org.quorate.simulate.whatif.Snapshot;
import org.quorate.simulate.whatif.TimelineStep;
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
            case QUORATE -> first.equals("Yes") ? "Then the nodes that are left would need enough votes for quorum. Count them."
                    : "Then healthy nodes would stop all that they run. They do that only when they lack votes. Count them.";
            case VOTES -> votes(Integer.parseInt(first));
            case NEEDED -> needed(Integer.parseInt(first));
            case GOES_ON -> extra.map(this::goesOn).orElse(
                    "Then a healthy node would stop all that it runs. How many votes does each have, and how many does it need?");
            case FENCED -> extra.map(this::fenced).orElse(
                    "Then a lost node would be left as it is. It might still be running, so its services could start nowhere else.");
            case UNFENCEABLE -> extra.map(this::unfenceable).orElse(
                    "Then every other node that is lost would be switched off for certain. Is there a way that works, for each of them?");
            case RUNS -> extra.map(this::runsOn).orElse(
                    "Then %s would stay down on a node that is ready for it. What would keep the cluster from starting it?"
                            .formatted(fact.resource()));
            case ORDER -> order(answer);
            case NOTICED -> isLess(first)
                    ? "Then the others would give up before their timeouts have run out. Have you counted all that they wait for?"
                    : "Then the others would go on waiting although their timeouts have run out.";
            case SETTLED -> isLess(first) ? "Then a step would have to be left out. Noticing, fencing and starting each take their time."
                    : "Then the cluster would stand idle for a while. It begins each step as soon as the one before is done.";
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
            return "Then the cluster would have gained a vote by the failure. What has a vote, and what has none?";
        }
        return left == all ? "Then the failure would cost no vote at all. Did anything that it took along have one?"
                : "Then the failure would cost %s. What has it taken along, and which of that had a vote?"
                        .formatted(Count.of(all - left, "vote"));
    }

    private String needed(int votes) {
        int all = allVotes();
        if (!isLess(Integer.toString(votes))) {
            return votes > all ? "Then the cluster would never run: it has %s.".formatted(Count.of(all, "vote"))
                    : "Then a group with %d of the %d votes would stop, although no other group could have as many.".formatted(votes - 1,
                            all);
        }
        return 2 * votes <= all
                ? "Then two groups with %s each could both go on, and run the same service twice.".formatted(Count.of(votes, "vote"))
                : "Then %s would make a quorum. This cluster is set up to ask for more.".formatted(Count.of(votes, "vote"));
    }

    private String goesOn(String node) {
        return outcome.partitions().stream().filter(partition -> partition.nodes().contains(node)).findFirst()
                .map(partition -> "Then %s would need %s on its side. Count them.".formatted(node, Count.of(partition.quorum(), "vote")))
                .orElse("Then %s would have to be up. It has failed.".formatted(node));
    }

    private Optional<Fencing> fencing(String node) {
        return outcome.fenced().stream().filter(each -> each.node().equals(node)).findFirst();
    }

    private String fenced(String node) {
        return fencing(node).isPresent() ? "Then something would have to confirm that %s is off. What could do that now?".formatted(node)
                : "Then %s would be switched off. Only a node that is lost to those who go on is, and only by them.".formatted(node);
    }

    private String unfenceable(String node) {
        return fencing(node).isPresent()
                ? "Then all that ran on %s would wait for a person. Is every way to switch it off really gone?".formatted(node)
                : "Then somebody would have to try it first. Nobody has a reason to fence %s.".formatted(node);
    }

    private String runsOn(String place) {
        String resource = fact.resource();
        Optional<Node> node = facts.nodes().find(place);
        if (node.isEmpty()) {
            return "Then the cluster would have to start %s inside of %s. It starts services on its nodes only. Is %s one?"
                    .formatted(resource, place, place);
        }
        if (Snapshot.of(facts, List.of(outcome), outcome.settled()).isGone(place)) {
            return "Then %s would have to be in the cluster afterwards. Does it come through this failure?"
                    .formatted(place);
        }
        if (!prediction.places(resource).isEmpty()) {
            return "Then %s would have to be the best place for %s. Constraints, stickiness and the load of the nodes decide that."
                    .formatted(place, resource);
        }
        return prediction.fates(resource).flatMap(fate -> fate.reason().stream()).flatMap(reason -> heldBack(reason, place).stream())
                .findFirst().orElse("Then %s would have to be allowed on %s. Does a constraint keep it away?".formatted(resource, place));
    }

    private Optional<String> heldBack(FateReason reason, String place) {
        String resource = fact.resource();
        return Optional.ofNullable(switch (reason) {
            case FateReason.MayStillRun(String lost, boolean _) ->
                    "Then %s would start on %s. Should %s be alive after all, it would run twice. What makes sure that %s is off?"
                            .formatted(resource, place, lost, lost);
            case FateReason.StartsWait _ ->
                    "Then %s would start on %s while a lost node may be alive. What makes sure that it is off?".formatted(resource, place);
            case FateReason.QuorumLost _, FateReason.NobodyMayFence _, FateReason.NoClusterNode _ ->
                    "Then the nodes that are left would need quorum, or they start nothing. Count their votes.";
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
            case EVENT, DETECTION -> "Then the others would act on a loss of which they know nothing yet.";
            case QUORUM -> "Then a group would act without knowing that it is the majority, and so might another one.";
            case PLAN -> "Then something would be done that nobody has decided.";
            case FENCING -> "Should the lost node be alive after all, its services would then run twice.";
            case MACHINES, CONNECTION -> "Then the cluster would work inside of a machine that it does not reach yet.";
            case SERVICES, STOP, LOSS -> "Then it would not wait for the services that it needs.";
        };
    }
}
