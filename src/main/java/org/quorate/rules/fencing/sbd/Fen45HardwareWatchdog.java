package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

final class Fen45HardwareWatchdog extends BuiltInRule {

    Fen45HardwareWatchdog() {
        super(declare("FEN-45").missingData(MissingData.WATCHDOGS));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.sbd().isRunning() && facts.platform().isEmpty() && hosts(facts).allMatch(host -> host.watchdog().isEmpty())
                ? Optional.of("The design does not specify the watchdog devices of the hosts.") : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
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
