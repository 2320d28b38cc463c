package org.quorate.rules.fencing.delays;

import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.Problem;
import org.quorate.simulate.fencing.FenceRace;

/// The fix that lets one of two nodes win.
final class DelayRemedy {

    private DelayRemedy() {
    }

    /// Who is to win is for a person to say.
    static Problem choice(Facts facts, Problem problem, Node first, Node second) {
        FenceRace race = new FenceRace(facts);
        return race.canChooseWinner() ? problem.choice(race.wonBy(first)).choice(race.wonBy(second))
                : problem.because("This Pacemaker version supports only one delay per device, not one per node.").fix(race.randomDelay());
    }
}
