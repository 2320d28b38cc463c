package org.quorate.rules.fencing.delays;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Node;
import org.quorate.analysis.Platform;
import org.quorate.analysis.Release;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

/// The fix that lets one of two nodes win.
final class DelayRemedy {

    private static final String DELAY = "10s";
    private static final String RANDOM = "15s";

    private DelayRemedy() {
    }

    /// Who is to win is for a person to say.
    static Problem choice(Facts facts, Problem problem, Node first, Node second) {
        List<FenceDevice> shared = facts.fencing().covering(first.name()).filter(device -> device.reach(second.name()) != FenceDevice.Reach.NO).toList();
        if (!shared.isEmpty() && Release.isBefore(facts.topology(), "2.1.2")) {
            // one delay for each node came with that version
            return problem.because("This Pacemaker version supports only one delay per device, not one per node.")
                    .fix(random(facts, shared));
        }
        Problem one = favour(facts, first, second).map(problem::choice).orElse(problem);
        return favour(facts, second, first).map(one::choice).orElse(one);
    }

    /// Fencing either waits for a time that nobody can foresee.
    private static Edit random(Facts facts, List<FenceDevice> shared) {
        String delay = facts.platform().map(Platform::delay).filter(millis -> millis > 0).map(Durations::seconds).orElse(RANDOM);
        return Edit.of("Add a random fencing delay of up to " + delay, shared.stream()
                .map(device -> ResourceRemedy.setParameter(device.primitive(), "pcmk_delay_max", delay)).reduce(Edit::then).orElseThrow()::apply);
    }

    /// Fencing one node waits and fencing the other does not.
    ///
    /// @return empty when no device names them
    private static Optional<Edit> favour(Facts facts, Node survivor, Node other) {
        List<FenceDevice> slow = facts.fencing().covering(survivor.name()).toList();
        List<FenceDevice> quick = facts.fencing().covering(other.name()).filter(device -> !slow.contains(device)).toList();
        Optional<Edit> delayed = slow.stream()
                .map(device -> ResourceRemedy.setParameter(device.primitive(), "pcmk_delay_base", value(device, survivor, other)))
                .reduce(Edit::then);
        Optional<Edit> prompt = quick.stream().map(device -> ResourceRemedy.removeParameter(device.primitive(), "pcmk_delay_base"))
                .reduce(Edit::then);
        return delayed.map(edit -> prompt.map(edit::then).orElse(edit))
                .map(edit -> Edit.of("Let " + survivor.name() + " win a fence race: delay its fencing by " + DELAY, edit::apply));
    }

    private static String value(FenceDevice device, Node survivor, Node other) {
        return device.reach(other.name()) == FenceDevice.Reach.NO ? DELAY : survivor.name() + ":" + DELAY + ";" + other.name() + ":0s";
    }
}
