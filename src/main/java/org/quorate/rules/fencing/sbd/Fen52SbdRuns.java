package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Fen52SbdRuns extends BuiltInRule {

    Fen52SbdRuns() {
        super(declare("FEN-52").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (isForgotten(facts) && facts.sbd().waits()) {
            return Stream.of(Problem.of("%s is set, but the design has no SBD configuration.".formatted(facts.sbd().option()))
                    .withCase("not-configured").at(facts.sbd().option())
                    .because("With this setting, Pacemaker exits on every node that does not run sbd.")
                    .choice(Edit.of("Add diskless SBD", design -> Changes.cluster(design,
                            cluster -> cluster.withSbd(Optional.of(SbdDefaults.initial()))))));
        }
        return !facts.sbd().isAbsent() && !isForgotten(facts) ? Stream.empty()
                : facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.SBD && device.enabled())
                        .map(device -> isForgotten(facts) ? unconfigured(device) : problem(device));
    }

    /// A drawn design says everything that its cluster has; of an imported one FEN-41 speaks.
    private static boolean isForgotten(Facts facts) {
        return facts.topology().cluster().sbd().isEmpty() && facts.origins().sbd()
                && facts.topology().cluster().property("have-watchdog").isEmpty();
    }

    private static Problem unconfigured(FenceDevice device) {
        return Problem.of("%s fences through SBD disks, but the design has no SBD configuration.".formatted(device.name()),
                device.primitive().id()).withCase("not-configured")
                .because("Without sbd, the target never reads its fencing message and is not reset.");
    }

    private static Problem problem(FenceDevice device) {
        return Problem.of("%s fences through SBD disks, but sbd is not running.".formatted(device.name()), device.primitive().id())
                .withCase("not-running")
                .because("have-watchdog is false. Without sbd, the target never reads its fencing message and is not reset.");
    }
}
