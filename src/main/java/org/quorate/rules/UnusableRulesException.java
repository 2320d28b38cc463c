package org.quorate.rules;

/// A jar with rules of others cannot be used. The message says why and what to do, in a sentence for the user.
public final class UnusableRulesException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    UnusableRulesException(Throwable cause) {
        super("cannot load a jar with custom rules (%s). Fix the jar, or remove it from Quorate's lib folder"
                .formatted(cause.getMessage()), cause);
    }
}
