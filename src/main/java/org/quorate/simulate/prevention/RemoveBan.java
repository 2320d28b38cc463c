package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import org.quorate.model.LocationConstraint;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.cause.CauseChain;

/// Removes a ban of the promoted role, such as one that `pcs resource ban` has left.
final class RemoveBan implements GoalCountermeasure {

    @Override
    public String kind() {
        return "another node for the promoted role";
    }

    @Override
    public List<Candidate> against(Trouble trouble, CauseChain cause) {
        if (cause.root().kind() != CauseChain.Kind.BAN) {
            return List.of();
        }
        return cause.root().names().stream().flatMap(name -> trouble.topology().named(LocationConstraint.class, name).stream())
                .map(RemoveBan::removing).toList();
    }

    private static Candidate removing(LocationConstraint ban) {
        return new Candidate(Edit.remove("Remove the location constraint " + ban.name(), List.of(ban.id())), Optional.of(ban.id()),
                Candidate.Effort.CONFIGURATION).withCaveat("Check that the reason for the ban no longer applies.");
    }
}
