package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.simulate.whatif.WhatIf;

/// Simulates failures on request. Unlike a [Sweep] it finds no cut sets, and so does not check after each failure whether every
/// surviving node could still be fenced. Safe for several threads.
public final class FailureTrials {

    private final Facts facts;
    private final Effects effects;

    public FailureTrials(Facts facts, WhatIf whatIf) {
        this.facts = facts;
        effects = new Effects(facts, whatIf, Effects.Detail.SERVICES);
    }

    /// The parts that a sweep would fail.
    public List<Part> candidates() {
        return Candidates.of(facts, false);
    }

    /// The services that run before any failure.
    public List<String> services() {
        return effects.services();
    }

    /// The result when these parts fail at the same time.
    public SweepResult.Failure failure(List<Part> failed) {
        BitSet set = new BitSet();
        failed.forEach(part -> set.set(facts.faultTree().number(part).orElseThrow()));
        return effects.described(failed, effects.of(set));
    }
}
