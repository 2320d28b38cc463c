package org.quorate.rules;

import java.util.List;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Applies the automatic fixes of the built-in rules, as `quorate fix` does.
public final class Fixes {

    private Fixes() {
    }

    /// @param only the ids of the rules whose findings are fixed; empty: all
    public static Fixer.Fixed apply(Design design, List<String> only) {
        Checker checker = new Checker(RuleCatalogue.standard());
        return new Fixer(checker).fix(DesignCheck.of(checker, design), only);
    }
}
