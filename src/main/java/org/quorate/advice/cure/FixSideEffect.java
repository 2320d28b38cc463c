package org.quorate.advice.cure;

import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;

/// Applies the automatic fix of an error that a change would add, such as an option that does not suit the new quorum device.
public record FixSideEffect(Finding error) implements Cure {

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Fix> automatic = error.fixes().stream().limit(1).filter(fix -> !fix.choice()).toList();
        return automatic.stream().flatMap(fix -> FixFinding.candidate(trouble, error, fix).stream()).toList();
    }
}
