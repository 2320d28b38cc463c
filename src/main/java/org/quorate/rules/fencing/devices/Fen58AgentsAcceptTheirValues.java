package org.quorate.rules.fencing.devices;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgentTimes;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceValues;
import org.quorate.analysis.fencing.availability.WatchdogWait.ShortTimeout;
import org.quorate.model.ClusterPart;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Fen58AgentsAcceptTheirValues extends BuiltInRule {

    private static final long USUAL_TIMEOUT_MILLIS = 60_000;

    Fen58AgentsAcceptTheirValues() {
        super(declare("FEN-58").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().filter(FenceDevice::enabled)
                .flatMap(device -> Stream.concat(refused(facts, device), longWait(facts, device).stream()))
                .map(problem -> problem.because("The device cannot fence any node."));
    }

    private static Stream<Problem> refused(Facts facts, FenceDevice device) {
        return FenceValues.refused(facts.fenceTimeouts(), device)
                .map(refusal -> Problem.of(refusal.text() + ".", device.primitive().id()).at(refusal.parameter())
                        .withCase(switch (refusal.kind()) {
                            case NOT_A_NUMBER -> "not-a-number";
                            case UNKNOWN_WORD -> "unknown-word";
                            case URL -> "url";
                            case UNUSABLE -> "unusable";
                        }));
    }

    /// FEN-40 reports an SBD device that times out without such a parameter.
    private static Optional<Problem> longWait(Facts facts, FenceDevice device) {
        FenceAgentTimes times = facts.fenceTimeouts().times(device);
        return times.waitParameter().filter(_ -> times.step().timesOut())
                .map(parameter -> Problem.of("%s %s.".formatted(device.name(), times.step().comparison()), device.primitive().id())
                        .at(parameter).withCase("long-wait"))
                .map(problem -> longerTimeout(facts, device, times).map(problem::choice).orElse(problem));
    }

    /// Leaves the usual time for the fencing itself, besides the waits.
    private static Optional<Edit> longerTimeout(Facts facts, FenceDevice device, FenceAgentTimes times) {
        ShortTimeout timeout = ShortTimeout.of(facts, device, times.step().duration() + USUAL_TIMEOUT_MILLIS);
        return timeout.limit().option().equals(times.step().option()) ? Optional.of(timeout.raising()) : Optional.empty();
    }
}
