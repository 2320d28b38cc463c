package org.quorate;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// The share of its cases that a long proof runs. `.ci/full` reduces it, except for a release.
///
/// @param divisor 1 for the full size, 4 for a quarter
public record ProofSize(int divisor) {

    public static final ProofSize CURRENT = new ProofSize(Integer.getInteger("quorate.divisor", 1));

    /// Returns how many of the cases run, rounded up.
    public int of(int cases) {
        return Math.ceilDiv(cases, divisor);
    }

    public boolean isFull() {
        return divisor == 1;
    }

    /// Returns the cases that run: the first, and others at equal distances.
    public <T> List<T> sample(List<T> cases) {
        return IntStream.range(0, of(cases.size())).mapToObj(index -> cases.get(index * divisor)).toList();
    }

    /// Selects the seeds of a property, whose number of tries is a constant. The seed is mixed first, because tests choose their sample
    /// by its remainder.
    public boolean includes(long seed) {
        return new SplittableRandom(seed).nextInt(divisor) == 0;
    }
}
