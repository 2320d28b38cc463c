package org.quorate.rules;

/// A jar with rules of others cannot be used. The message says why and what to do, in a sentence for the user.
public final class UnusableRulesException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private UnusableRulesException(String message, Throwable cause) {
        super(message, cause);
    }

    public static UnusableRulesException notLoaded(Throwable cause) {
        return new UnusableRulesException("cannot load a jar with custom rules (%s). Fix the jar, or remove it from Quorate's lib folder"
                .formatted(cause.getMessage()), cause);
    }

    static UnusableRulesException notLinked(Rule rule, LinkageError cause) {
        return new UnusableRulesException(("custom rule %s uses a class or method that this release does not have (%s). "
                + "Build its jar again, or remove it from Quorate's lib folder").formatted(rule.id(), cause.getMessage()), cause);
    }
}
