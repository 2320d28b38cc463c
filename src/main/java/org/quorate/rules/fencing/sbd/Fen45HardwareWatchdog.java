package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.model.Sbd;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

final class Fen45HardwareWatchdog extends BuiltInRule {

    private static final String DEVICE = "SBD_WATCHDOG_DEV";

    Fen45HardwareWatchdog() {
        super(declare("FEN-45").missingData(MissingData.WATCHDOGS));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.sbd().isRunning() && facts.platform().isEmpty() && hosts(facts).allMatch(host -> host.watchdog().isEmpty())
                && check(facts).findAny().isEmpty()
                ? Optional.of("The design does not specify the watchdog devices of the hosts.") : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(facts.topology().cluster().sbd().flatMap(sbd -> unusable(facts, sbd)).stream(), softdogs(facts));
    }

    private static Optional<Problem> unusable(Facts facts, Sbd sbd) {
        if ("/dev/null".equals(sbd.options().get(DEVICE))) {
            return Optional.of(Problem.of(DEVICE + " is /dev/null, so sbd uses no watchdog.").withCase("none").at(DEVICE).as(Severity.ERROR)
                    .because("A node that hangs is assumed fenced but is not reset, so its resources can run twice."));
        }
        long loop = 1000L * sbd.header().getOrDefault("loop", 1);
        long timeout = facts.sbd().watchdogTimeout();
        // With disks, the timeout is in their header.
        boolean isKnown = !facts.sbd().hasDisks() || sbd.header().containsKey("watchdog");
        return !isKnown || timeout > loop ? Optional.empty()
                : Optional.of(Problem.of("The SBD watchdog timeout is %s; expected more than the %s after which sbd feeds the watchdog."
                        .formatted(Durations.seconds(timeout), Durations.seconds(loop))).withCase("too-short").as(Severity.ERROR)
                        .because("sbd does not start, or the watchdog resets healthy nodes."));
    }

    private static Stream<Problem> softdogs(Facts facts) {
        return !facts.sbd().isRunning() || facts.platform().isPresent() ? Stream.empty() : hosts(facts)
                .filter(host -> host.watchdog().filter("softdog"::equals).isPresent())
                .map(host -> Problem.of(host.name() + " uses softdog; expected a hardware watchdog.", host.id()).at("watchdog")
                        .because("softdog cannot reset a kernel that hangs, so the node may not be fenced."));
    }

    private static Stream<Host> hosts(Facts facts) {
        return facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .flatMap(node -> facts.topology().find(node.machine(), Host.class).stream());
    }
}
