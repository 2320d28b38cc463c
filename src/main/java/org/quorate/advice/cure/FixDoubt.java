package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.Fix;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.text.Names;

/// Applies the automatic fixes of the findings that keep a verdict unknown.
///
/// @param cured the design in which no simulation misses the goal any more
public record FixDoubt(CheckedDesign cured) implements Cure {

    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        Set<String> rules = cured.goals().cells().stream().flatMap(cell -> cell.finding().stream()).map(each -> each.id().rule())
                .collect(Collectors.toSet());
        List<Fix> fixes = cured.findings().stream().filter(finding -> rules.contains(finding.rule()))
                .flatMap(finding -> finding.fixes().stream().limit(1)).filter(fix -> !fix.choice()).toList();
        String label = Names.listed(fixes.stream().map(Fix::label).distinct().toList(), NAMED);
        return fixes.stream().map(Fix::edit).reduce(Edit::then).stream()
                .map(edit -> new Candidate(Edit.of(label, edit::apply).assuming(edit.assumed()), Optional.empty(), Candidate.Effort.OPTION))
                .toList();
    }
}
