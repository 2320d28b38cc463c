package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.votes.QdeviceTimes;
import org.quorate.finding.Severity;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.fencing.SbdSetup;

final class Fen44WatchdogOutlastsQdevice extends BuiltInRule {

    private static final String TIMEOUT = "timeout";

    Fen44WatchdogOutlastsQdevice() {
        super(declare("FEN-44").inputs(RequiredInputs.CIB.andCorosync()).goalImpact(GoalImpact.FENCING));
    }

    @Override
    public MissingData missingData(Facts facts) {
        return SbdGap.lacksHeader(facts) ? MissingData.SBD_HEADER : MissingData.SBD_WATCHDOG_TIMEOUT;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.topology().quorumDevice().isPresent() ? SbdGap.watchdogTimeout(facts) : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.sbd().isRunning() ? facts.topology().quorumDevice().flatMap(device -> problem(facts, device)).stream() : Stream.empty();
    }

    private static Optional<Problem> problem(Facts facts, QuorumDevice device) {
        long sync = QdeviceTimes.of(device).syncTimeout();
        long watchdog = facts.sbd().watchdogTimeout();
        if (watchdog > sync) {
            return facts.sbd().hasDisks() ? Optional.empty() : lateVote(facts, device, sync + watchdog);
        }
        Problem problem = Problem.of("The SBD watchdog timeout is %s; expected more than the %s sync_timeout of the quorum device."
                .formatted(Durations.seconds(watchdog), Durations.seconds(sync)), device.id()).withCase("short-watchdog");
        if (facts.sbd().hasDisks()) {
            return Optional.of(problem.withCase("disks")
                    .because("sbd then relies only on its disks: a node that loses them is reset even if it has quorum.")
                    .as(Severity.INFO));
        }
        String label = "Set SBD_WATCHDOG_TIMEOUT=%d and raise the timeouts that depend on it".formatted(SbdSetup.outlastingTimeout(facts));
        return Optional.of((facts.sbd().outlasts(device) ? problem.as(Severity.WARNING) : problem
                .withCase(facts.sbd().trustsSlowDevices() ? "old-sbd" : "no-start").because(facts.sbd().trustsSlowDevices()
                ? "With sbd before 1.4.2, an isolated node can keep running after it is assumed fenced."
                : "sbd 1.4.2 and later does not finish starting with this timeout, so Pacemaker does not start."))
                .fix(Edit.of(label, SbdSetup::outlastingQuorumDevice)));
    }

    /// @param untilReset the time from a new membership until a node without the vote is reset, in ms
    private static Optional<Problem> lateVote(Facts facts, QuorumDevice device, long untilReset) {
        long limit = facts.totem().detection() + untilReset;
        return Optional.of(QdeviceTimes.of(device).longestSilence())
                .filter(silence -> silence > limit && device.options().containsKey(TIMEOUT))
                .map(silence -> Problem.of("With the timeout of %s, qnetd notices a lost node after up to %s; expected at most %s."
                        .formatted(device.name(), Durations.seconds(silence), Durations.seconds(limit)), device.id())
                        .withCase("late-vote").at(TIMEOUT)
                        .because("Nodes that need the vote of the quorum device lose quorum, and their watchdogs reset them.")
                        .fix(withDefaultTimeout(device)));
    }

    private static Edit withDefaultTimeout(QuorumDevice device) {
        return Edit.of("Use the default timeout for " + device.name(), design -> Changes.element(design, device.id(), QuorumDevice.class,
                each -> each.withOptions(Changes.option(each.options(), TIMEOUT, Optional.empty()))));
    }
}
