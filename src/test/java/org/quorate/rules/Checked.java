package org.quorate.rules;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalVerdict;

/// Checks a design with the standard rules.
final class Checked {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private Checked() {
    }

    static List<Finding> findings(Design design, String rule) {
        return CHECKER.check(design, Facts.of(design.topology()), rule::equals).findings();
    }

    static boolean allGoalsAre(GoalVerdict verdict, Design design) {
        List<GoalCell> cells = DesignCheck.of(CHECKER, design).goals().cells();
        return !cells.isEmpty() && cells.stream().allMatch(cell -> cell.is(verdict));
    }
}
