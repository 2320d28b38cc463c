package org.quorate.simulate.safety;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.simulate.goal.GoalMatrix;

/// A design with its findings and verdicts, each computed once on demand. The rules implement it, because simulations cannot use them.
public interface CheckedDesign {

    Design design();

    /// They include the user's own agents, and the cluster status if there is one.
    Facts facts();

    /// Returns the open findings, without those about goals.
    List<Finding> findings();

    /// Returns the open findings of one rule without running the others, so none of them is suppressed by another rule.
    List<Finding> findingsOf(String rule);

    /// Returns all findings, including those that are accepted or disabled.
    List<Finding> allFindings();

    String titleOf(String rule);

    /// Returns the required verdicts as `check` shows them: unknown where a finding casts doubt on the simulation.
    GoalMatrix goals();

    /// Returns cells with the same misses as [#goals], in less time. Their verdicts and conditions do not count.
    GoalMatrix misses();

    /// Whether a finding of a changed design could not be reported for this one, even if its cause was already present.
    boolean masks(Finding later);

    /// Whether the fixes of the finding's rule are meant to change where resources can run.
    boolean isExempt(Finding finding);

    EditPath editPath();

    /// Returns an edit of this design with its consequences. It changes nothing if they are refused.
    Edit completed(Edit edit);

    /// Says why the path refuses an edit of this design.
    Optional<Price> refusal(Edit edit);

    /// Returns the whole result of an edit.
    default CheckedDesign after(Edit edit) {
        return after(completed(edit).apply(design()));
    }

    /// Returns another design, checked by the same rules.
    CheckedDesign after(Design changed, Facts itsFacts);

    /// The same with this design's agents and cluster status.
    default CheckedDesign after(Design changed) {
        return after(changed, Facts.of(changed.topology().withOwnAgents(facts().topology().ownAgents()), facts().observed()));
    }
}
