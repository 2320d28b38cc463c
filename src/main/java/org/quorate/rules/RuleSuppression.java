package org.quorate.rules;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.quorate.finding.Finding;

/// Suppresses findings that a more serious finding makes irrelevant. A suppressed finding does not count as fixed.
public final class RuleSuppression {

    /// rules on how a node is fenced
    static final String HOW = "DOM-02|DOM-10|FEN-2[3-8]|FEN-51";

    /// by a rule, those that are silent where it finds something
    private static final Map<String, String> SILENCED = Map.of("FEN-01", "FEN-0[2346]|" + HOW, "FEN-02", "FEN-0[346]|" + HOW,
            "FEN-03", HOW, "FEN-04", HOW);

    private RuleSuppression() {
    }

    /// Whether a finding of this rule can silence others.
    public static boolean canHide(String rule) {
        return SILENCED.containsKey(rule);
    }

    /// @param gone  a finding that a change took away
    /// @param fresh those that it brought
    public static boolean hides(List<Finding> fresh, Finding gone) {
        return fresh.stream().anyMatch(worse -> gone.rule().matches(SILENCED.getOrDefault(worse.rule(), ""))
                && (worse.subjects().isEmpty() || !Collections.disjoint(worse.subjects(), gone.subjects())));
    }
}
