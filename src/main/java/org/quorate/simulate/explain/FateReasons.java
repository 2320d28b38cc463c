package org.quorate.simulate.explain;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Group;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.InstanceScores;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.RecordedRun;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.text.Names;

/// Adds the deciding constraints and scores to the reasons of a prediction. That takes a run of the scheduler, which a search omits.
public final class FateReasons {

    private static final Set<Reason> BY_CONSTRAINTS = Set.of(Reason.BANNED, Reason.COLOCATION, Reason.NO_NODE, Reason.ORDER, Reason.TICKET);
    private static final int NAMED = 2;

    private final Facts facts;
    private final Outcome outcome;
    private final Lazy<RecordedRun> run = new Lazy<>(this::record);

    private FateReasons(Facts facts, Outcome outcome) {
        this.facts = facts;
        this.outcome = outcome;
    }

    public static FateReasons of(Facts facts, Outcome outcome) {
        return new FateReasons(facts, outcome);
    }

    /// Returns a clause for use after a colon, or an empty text if the fate needs no reason.
    public String text(Fate fate) {
        return phrase(fate).map(Phrase::clause).orElse("");
    }

    public Optional<Phrase> phrase(Fate fate) {
        Optional<Phrase> cause = cause(fate);
        return new StartWaits(facts, outcome).of(fate).map(wait -> cause.map(first -> first.and(wait)).orElse(wait)).or(() -> cause);
    }

    private Optional<Phrase> cause(Fate fate) {
        Optional<Phrase> plain = fate.reason().map(FateReason::phrase);
        if (isOutscored(fate)) {
            return scores(fate).or(() -> plain);
        }
        return isStoppedByConstraints(fate) ? plain.map(phrase -> withConstraints(phrase, fate)) : plain;
    }

    private static boolean isOutscored(Fate fate) {
        return fate.reason().orElse(null) instanceof FateReason.Outscored;
    }

    private static boolean isStoppedByConstraints(Fate fate) {
        return fate.turn() == Turn.LOST && fate.reason().orElse(null) instanceof FateReason.Unplaced(Reason reason)
                && BY_CONSTRAINTS.contains(reason);
    }

    private RecordedRun record() {
        Set<String> resources = outcome.fates().stream().filter(fate -> isOutscored(fate) || isStoppedByConstraints(fate))
                .map(Fate::resource).collect(Collectors.toSet());
        return RecordedRun.of(outcome.decision().placedIn(), resources);
    }

    /// Returns the scores of the instance that the scheduler has assigned to the fate's node, or to no node. It renumbers instances.
    private Optional<InstanceScores> assigned(Fate fate, String subject) {
        RecordedRun recorded = run.get();
        for (InstanceScores scores : recorded.scores(recorded.leaders(subject))) {
            Placed placed = recorded.assignment().place(scores.instance());
            if (placed != null && placed.runsOn().equals(fate.to())) {
                return Optional.of(scores);
            }
        }
        return Optional.empty();
    }

    private Phrase withConstraints(Phrase reason, Fate fate) {
        Optional<InstanceScores> scores = assigned(fate, fate.resource());
        Set<String> constraints = new LinkedHashSet<>(scores.map(each -> Exclusions.constraints(each.nodes())).orElse(List.of()));
        if (constraints.isEmpty()) {
            scores.map(each -> run.get().assignment().place(each.instance()))
                    .ifPresent(placed -> constraints.addAll(placed.obstacle().constraints()));
        }
        if (constraints.isEmpty()) {
            return reason;
        }
        List<String> names = new ArrayList<>(reason.names());
        names.add(Names.listed(List.copyOf(constraints), NAMED));
        return new Phrase(reason.template() + " (%s)", names);
    }

    /// Compares the old and the new node. The first member of a group decides for the others.
    private Optional<Phrase> scores(Fate fate) {
        String subject = facts.resources().groupOf(fate.resource()).map(Group::name).orElse(fate.resource());
        List<NodeScore> nodes = assigned(fate, subject).map(InstanceScores::nodes).orElse(List.of());
        return on(nodes, fate.from()).flatMap(old -> on(nodes, fate.to()).map(chosen -> comparison(chosen, old)));
    }

    private static Optional<NodeScore> on(List<NodeScore> nodes, Optional<String> node) {
        return nodes.stream().filter(score -> node.equals(Optional.of(score.node()))).findFirst();
    }

    private static Phrase comparison(NodeScore chosen, NodeScore old) {
        if (Exclusions.isLeftOnRequest(old)) {
            return Phrase.of("the move to %s was requested", chosen.node());
        }
        Optional<String> exclusion = Exclusions.of(List.of(old));
        if (exclusion.isPresent()) {
            return Phrase.of("%s is not eligible: %s", old.node(), exclusion.get());
        }
        String score = Score.of(chosen.total().orElse(0)).text();
        if (chosen.total().equals(old.total())) {
            return Phrase.of("%s and %s both score %s, so Pacemaker balances the load", old.node(), chosen.node(), score);
        }
        return Phrase.of("%s scores %s%s; %s scores %s%s", chosen.node(), score, new Advantage(chosen, old).because(), old.node(),
                Score.of(old.total().orElse(0)).text(), new Advantage(old, chosen).because());
    }
}
