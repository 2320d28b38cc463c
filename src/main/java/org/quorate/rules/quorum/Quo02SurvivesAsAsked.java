package org.quorate.rules.quorum;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RequirementRule;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.text.Count;

final class Quo02SurvivesAsAsked extends BuiltInRule implements RequirementRule {

    Quo02SurvivesAsAsked() {
        super(declare("QUO-02").missingData(MissingData.SURVIVAL_GOAL).coverage(Coverage.NOT_NEEDED).traits(Trait.TOO_FEW_VOTES));
    }

    @Override
    public Optional<String> missing(Facts facts, Requirements required) {
        return required.nodeLosses().isEmpty()
                ? Optional.of("The design does not specify how many cluster nodes may fail at once.") : Optional.empty();
    }

    @Override
    public boolean predicts(Facts facts, GoalCause missed) {
        FailureKind kind = missed.example().kind();
        OptionalInt tolerated = QuorumTable.tolerated(facts);
        boolean isNeverQuorate = tolerated.isEmpty();
        boolean isAffected = kind == FailureKind.NODES || (kind == FailureKind.HOST && (isNeverQuorate || tolerated.getAsInt() == 0));
        return isAffected && missed.chain().root().kind() == CauseChain.Kind.QUORUM;
    }

    @Override
    public boolean explains(Finding own, Finding other, Design design) {
        return other.has(Trait.TOO_FEW_VOTES) && !other.rule().equals(id());
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        int asked = required.nodeLosses().orElse(0);
        Votes votes = facts.votes();
        OptionalInt tolerated = QuorumTable.tolerated(facts);
        if (tolerated.isPresent() && tolerated.getAsInt() >= asked) {
            return Stream.empty();
        }
        String reached = tolerated.isEmpty() ? "has no quorum even with all nodes up" : "tolerates the loss of " + tolerated.getAsInt();
        return Stream.of(Problem.of("The cluster must survive the loss of %s, but %s.".formatted(Count.of(asked, "cluster node"), reached))
                .withCase(tolerated.isEmpty() ? "never-quorate" : "survival")
                .because("Quorum requires %d of %d expected votes.".formatted(votes.quorum(), votes.expected())));
    }
}
