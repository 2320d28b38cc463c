package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.model.edit.Changes;

/// Enables fencing in a draft that has no fence device yet. The cures of fencing then add one.
final class EnableFencing implements Cure {

    @Override
    public boolean enablesOthers() {
        return true;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        if (trouble.facts().fencing().isEnabled() || trouble.facts().fencing().hasMeans()) {
            return List.of();
        }
        return List.of(Candidate.of("Enable fencing", Optional.empty(), Candidate.Effort.OPTION,
                design -> Changes.property(design, "stonith-enabled", Optional.of("true"))));
    }
}
