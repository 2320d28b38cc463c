package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.model.LocationConstraint;
import org.quorate.model.edit.Edit;

/// Removes a ban of the promoted role, such as one that `pcs resource ban` has left.
final class RemoveBan implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.cause().root().names().stream().flatMap(name -> trouble.topology().named(LocationConstraint.class, name).stream())
                .map(RemoveBan::removing).toList();
    }

    private static Candidate removing(LocationConstraint ban) {
        return new Candidate(Edit.remove("Remove the location constraint " + ban.name(), List.of(ban.id())), Optional.of(ban.id()),
                Candidate.Effort.CONFIGURATION).needing("Check that the reason for the ban no longer applies.");
    }
}
