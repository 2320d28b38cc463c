package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;

/// Something that is true of one of two designs only.
///
/// @param key      what identifies it among the consequences of other designs
/// @param topic    what it is about, a heading
/// @param severity how bad it is that it came; empty: it is a gain that something bad is gone
/// @param before   in words; empty: nothing was to be said
/// @param now      the same of the later design
/// @param subjects the elements that it speaks of
/// @param wasUnfenced whether it tells of a failure after which a node of the earlier design cannot be fenced
/// @param pattern  equal for consequences of failures or fencing that differ only in names
/// @param earlierFinding the finding of the earlier design that it concerns
/// @param isUnchecked whether a problem of the earlier design is unknown in the later one, which omits a fact or asks for less
public record Consequence(String key, String topic, Optional<Severity> severity, String before, String now, List<ElementId> subjects,
        boolean wasUnfenced, Optional<FindingId> earlierFinding, String pattern, boolean isUnchecked) {

    /// how the keys of those begin that tell of two failures at once
    static final String OF_PAIRS = "pairs ";
    /// the same for a single failure; the name of the part follows
    static final String OF_SINGLE = "failure ";

    static final String OMITS_DATA = "unknown, because the new design omits data";
    static final String ASKS_FOR_LESS = "not confirmed, because the new design lowers a goal or intention";

    public Consequence {
        subjects = List.copyOf(subjects);
    }

    public Consequence(String key, String topic, Optional<Severity> severity, String before, String now, List<ElementId> subjects,
            boolean wasUnfenced, Optional<FindingId> earlierFinding, String pattern) {
        this(key, topic, severity, before, now, subjects, wasUnfenced, earlierFinding, pattern, false);
    }

    Consequence(String key, String topic, Optional<Severity> severity, String before, String now, List<ElementId> subjects) {
        this(key, topic, severity, before, now, subjects, false, Optional.empty(), key);
    }

    /// Whether the later design is better in it.
    public boolean isGain() {
        return severity.isEmpty();
    }

    /// Whether the later design is worse in it.
    public boolean isRegression() {
        return !isGain() && !isUnchecked;
    }

    /// Returns what takes the place of a gain that is only apparent.
    Consequence unchecked(String reason) {
        return new Consequence(key, topic, Optional.of(Severity.INFO), before, reason, subjects,
                wasUnfenced, earlierFinding, pattern, true);
    }

    /// Whether a consequence of a variant of the later design is the same, and of the same extent.
    boolean isSameClaim(Consequence other) {
        return key.equals(other.key) && isGain() == other.isGain() && pattern.equals(other.pattern);
    }

    Consequence withBefore(String text) {
        return new Consequence(key, topic, severity, text, now, subjects, wasUnfenced, earlierFinding, pattern, isUnchecked);
    }

    /// Whether it concerns a goal or a saved scenario.
    public boolean isOfGoals() {
        return key.startsWith(GoalChanges.KEY);
    }

    boolean isOfResults() {
        return key.startsWith(WorseResults.KEY);
    }

    /// Whether it tells of two failures at once.
    public boolean isOfPairs() {
        return key.startsWith(OF_PAIRS);
    }

    /// A sentence that says it, or where there is something to be said of both designs what it is about.
    public String headline() {
        if (isUnchecked) {
            return "No longer checked: " + (earlierFinding.isPresent() ? before : topic);
        }
        return before.isEmpty() ? now : now.isEmpty() ? "Resolved: " + before : topic;
    }

    /// The worst first, then what is no longer checked, gains last.
    int rank() {
        return isUnchecked ? Severity.values().length : severity.map(Severity::ordinal).orElse(Severity.values().length + 1);
    }
}
