package org.quorate.simulate.comparison;

/// The results of one failure in two designs.
///
/// @param old all that it does, also to services that only one design has; so is `now`
/// @param own for a pair of failures: what it does in only one design, and neither of its parts does alone
public record HarmChange(Harm old, Harm now, Harm own, boolean isWorse) {

    /// Returns what the failure does only in the later design.
    public Harm added() {
        return now.without(old);
    }

    /// It is no gain that a new service is lost instead of an old one.
    boolean counts() {
        return isWorse || Harm.ORDER.compare(now, old) < 0;
    }
}
