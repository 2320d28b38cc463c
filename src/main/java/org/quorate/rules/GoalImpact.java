package org.quorate.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.finding.Finding;
import org.quorate.text.DataFile;

/// Specifies how a finding affects the verdicts of goals. `goal-impact.txt` has the value for each rule.
public enum GoalImpact {
    /// Predictions show its impact.
    SIMULATED,
    /// The same, through [org.quorate.analysis.faults.KnownFaults]. If the finding is accepted, so are the misses that it causes.
    KNOWN_FAULT,
    /// Its resources never work, and neither do their dependents. Without a resource, no service does.
    NEVER_WORKS,
    HARMLESS,
    /// The outcome is unknown if one of its devices or nodes takes part in fencing.
    FENCING,
    /// The same if fencing outlasts the `reconnect_interval` of one of its remote nodes.
    SLOW_FENCING,
    /// The outcome of losing any node is unknown.
    NODE_LOSS,
    /// It is unknown whether its resources and their dependents work after an interruption.
    RESTART,
    /// It is unknown whether they work at all.
    ANY;

    /// By `RULE` or `RULE:CASE`.
    static final Map<String, GoalImpact> LISTED = read();

    private static Map<String, GoalImpact> read() {
        Map<String, GoalImpact> listed = new HashMap<>();
        for (String line : DataFile.lines(GoalImpact.class, "goal-impact.txt").toList()) {
            List<String> words = List.of(line.split(" +"));
            GoalImpact impact = valueOf(words.getFirst().replace('-', '_').toUpperCase(Locale.ROOT));
            words.stream().skip(1).forEach(key -> listed.put(key, impact));
        }
        return Map.copyOf(listed);
    }

    public static GoalImpact of(Finding finding) {
        GoalImpact ofRule = LISTED.getOrDefault(finding.rule(), finding.rule().startsWith("FEN-") ? FENCING : ANY);
        return finding.id().caseId().map(caseId -> LISTED.get(finding.rule() + ":" + caseId)).orElse(ofRule);
    }

    /// Whether the finding is the cause of a service that does not work.
    public boolean decides() {
        return this == KNOWN_FAULT || this == NEVER_WORKS;
    }

    /// Whether a prediction can be wrong because of the finding.
    boolean isDoubt() {
        return this != SIMULATED && this != KNOWN_FAULT && this != HARMLESS;
    }
}
