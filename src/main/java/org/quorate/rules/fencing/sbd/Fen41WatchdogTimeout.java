package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Fen41WatchdogTimeout extends BuiltInRule {

    Fen41WatchdogTimeout() {
        super(declare("FEN-41").goalImpact(GoalImpact.FENCING).caseImpact(GoalImpact.SIMULATED, "no-sbd", "too-short")
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public MissingData missingData(Facts facts) {
        return SbdGap.lacksHeader(facts) ? MissingData.SBD_HEADER : MissingData.SBD_WATCHDOG_TIMEOUT;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.sbd().waits() && !facts.sbd().hasDisks() ? SbdGap.watchdogTimeout(facts) : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        SbdFacts sbd = facts.sbd();
        if (sbd.isMissed()) {
            return Stream.of(Problem.of("%s is %s, but sbd is not running.".formatted(sbd.option(), sbd.wanted().orElseThrow()))
                    .withCase("no-sbd").at(sbd.option())
                    .because("have-watchdog is false. Without sbd, this setting makes Pacemaker exit on every node.")
                    .fix(Remedy.removeProperty(sbd.option())));
        }
        if (!sbd.waits() || !sbd.isRunning()) {
            return Stream.empty();
        }
        String option = sbd.option();
        if (sbd.hasDisks()) {
            return Stream.of(Problem.of("%s is set, but SBD uses disks.".formatted(option)).withCase("disks").at(option)
                    .because(sbd.isWaitTooShort() ? "Pacemaker refuses to start with a value below SBD_WATCHDOG_TIMEOUT."
                            : "A node that still reads its disks keeps running, but is assumed fenced if its fence devices fail.")
                    .as(sbd.isWaitTooShort() ? Severity.ERROR : Severity.WARNING).fix(Remedy.removeProperty(option)));
        }
        long watchdog = sbd.watchdogTimeout();
        return sbd.wanted().flatMap(Durations::millis)
                .filter(timeout -> timeout > 0 && timeout < 2 * watchdog).stream()
                .map(timeout -> timeout > watchdog
                        ? problem(option, timeout, watchdog).withCase("short").as(Severity.WARNING)
                                .because("There is little margin: a node can be assumed fenced before its watchdog has reset it.")
                        : problem(option, timeout, watchdog).withCase("too-short")
                                .because(timeout < watchdog ? "Pacemaker refuses to start with a value below the watchdog timeout."
                                        : "There is no margin: a node can be assumed fenced before its watchdog has reset it.")
                        .fix(Remedy.setProperty(option, Durations.seconds(2 * watchdog))));
    }

    private static Problem problem(String option, long timeout, long watchdog) {
        return Problem.of("%s is %s; expected at least %s (2 × the %s watchdog timeout)."
                .formatted(option, Durations.seconds(timeout), Durations.seconds(2 * watchdog), Durations.seconds(watchdog))).at(option);
    }
}
