package org.quorate.rules;

import java.util.Arrays;
import java.util.Optional;
import org.quorate.text.Identifiers;

/// What follows for the cluster when a rule is not kept, the worst first.
public enum Harm {
    DATA_DAMAGED("Data can be corrupted."),
    RECOVERY_HANGS("Recovery is blocked or delayed."),
    NEEDLESS_FENCING("A node is fenced unnecessarily."),
    WRONG_PLACE("A resource runs on the wrong node or stays stopped.");

    private final String sentence;

    Harm(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }

    /// The word for programs: `data-damaged`.
    public String word() {
        return Identifiers.of(this);
    }

    public static Optional<Harm> parse(String word) {
        return Arrays.stream(values()).filter(harm -> harm.word().equals(word)).findFirst();
    }
}
