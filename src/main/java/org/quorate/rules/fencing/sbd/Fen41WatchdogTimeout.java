package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.SbdFacts;
import org.quorate.finding.Severity;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Fen41WatchdogTimeout implements Rule {

    @Override
    public String id() {
        return "FEN-41";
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
            return Stream.of(Problem.of("%s is %s, and sbd does not run.".formatted(sbd.option(), sbd.wanted().orElseThrow()))
                    .withCase("no-sbd").at(sbd.option())
                    .because("have-watchdog is false. Pacemaker stops on every node.").fix(Remedy.removeProperty(sbd.option())));
        }
        if (!sbd.waits() || !sbd.isRunning()) {
            return Stream.empty();
        }
        String option = sbd.option();
        if (sbd.hasDisks()) {
            return Stream.of(Problem.of("%s is set, and SBD has disks.".formatted(option)).withCase("disks").at(option)
                    .because("A lost node that still reads its disks is not reset, and counts as dead after that time when its fence devices fail.")
                    .as(Severity.WARNING).fix(Remedy.removeProperty(option)));
        }
        long watchdog = sbd.watchdogTimeout();
        return sbd.wanted().flatMap(Durations::millis)
                .filter(timeout -> timeout > 0 && timeout < 2 * watchdog).stream()
                .map(timeout -> timeout > watchdog ? Problem.of("%s is %s, less than twice the watchdog's %s."
                        .formatted(option, Durations.seconds(timeout), Durations.seconds(watchdog)))
                        .withCase("short").at(option).as(Severity.WARNING) : Problem.of("%s is %s, not longer than the watchdog's %s."
                        .formatted(option, Durations.seconds(timeout), Durations.seconds(watchdog))).withCase("too-short").at(option)
                        .fix(Remedy.setProperty(option, Durations.seconds(2 * watchdog))));
    }
}
