package org.quorate.rules;

import java.net.URI;
import java.net.URL;
import org.jspecify.annotations.Nullable;

/// A jar with rules of others cannot be used. The message says why and what to do, in a sentence for the user.
public final class UnusableRulesException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private UnusableRulesException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public static UnusableRulesException notLoaded(Throwable cause) {
        return new UnusableRulesException("cannot load a jar with custom rules (%s). Fix the jar, or remove it from Quorate's lib folder"
                .formatted(cause.getMessage()), cause);
    }

    /// @param fault follows the name of the rule
    public static UnusableRulesException of(Rule rule, String fault, @Nullable Throwable cause) {
        URL location = rule.getClass().getProtectionDomain().getCodeSource().getLocation();
        String jar = URI.create(location.toString()).getPath();
        return new UnusableRulesException("custom rule %s in %s %s. Correct the rule and build the jar again, or remove the jar"
                .formatted(rule.id(), jar, fault), cause);
    }
}
