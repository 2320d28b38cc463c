package org.quorate;

import java.util.SplittableRandom;

/// The share of its cases that a long proof runs. `.ci/full` reduces it before a release, if the proof's guarded paths are unchanged.
///
/// @param divisor 1 for the full size, 4 for a quarter
public record ProofSize(int divisor) {

    public static final ProofSize CURRENT = new ProofSize(Integer.getInteger("quorate.divisor", 1));

    /// Returns how many of the cases run, rounded up.
    public int of(int cases) {
        return Math.ceilDiv(cases, divisor);
    }

    /// Selects the seeds of a property, whose number of tries is a constant. The seed is mixed first, because tests choose their sample
    /// by its remainder.
    public boolean includes(long seed) {
        return new SplittableRandom(seed).nextInt(divisor) == 0;
    }
}
