package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.values.Durations;
import org.quorate.fencing.SbdDefaults;
import org.quorate.finding.Severity;
import org.quorate.model.Sbd;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.fencing.SbdSetup;

final class Fen60NodesReturnInTime extends BuiltInRule {

    private static final String DELAY = SbdDefaults.DELAY_START;
    /// The shortest boot of a host, in ms.
    private static final long BOOT = 60_000;

    Fen60NodesReturnInTime() {
        super(declare("FEN-60").inputs(RequiredInputs.CIB.andNodes()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().cluster().sbd().filter(_ -> facts.fencing().isEnabled()).stream()
                .flatMap(sbd -> Stream.of(early(facts, sbd), clean(facts, sbd)).flatMap(Optional::stream));
    }

    /// Source: sbd(8) and src/sbd.sysconfig (`SBD_DELAY_START`)
    private static Optional<Problem> early(Facts facts, Sbd sbd) {
        SbdFacts known = facts.sbd();
        boolean isVirtual = facts.platform().isPresent() || facts.nodes().clusterNodes().stream()
                .anyMatch(node -> facts.topology().find(node.machine(), VirtualMachine.class).isPresent());
        // a CIB does not say what its nodes are
        boolean mayBeVirtual = isVirtual || facts.topology().cluster().importedCib();
        Optional<Long> waited = known.hasDisks() ? known.messageWait() : Optional.of(known.waitMillis()).filter(_ -> known.waits());
        String written = sbd.options().getOrDefault(DELAY, "no");
        // of a cluster's sbd somebody may have told one value only
        String said = sbd.options().containsKey(DELAY) || !facts.topology().cluster().importedCib()
                ? " and %s is %s, so".formatted(DELAY, written) : ". Unless %s is set,".formatted(DELAY);
        return waited.flatMap(wait -> {
            long fenced = facts.totem().detection() + FenceDelays.of(facts).longest() + wait;
            long delay = known.startDelay();
            return fenced - delay <= (mayBeVirtual ? SbdSetup.VIRTUAL_BOOT : BOOT) ? Optional.empty() : Optional.of(Problem
                    .of("SBD fencing takes %s%s a node that boots in less than %s rejoins before fencing completes."
                            .formatted(Durations.seconds(fenced), said, Durations.seconds(fenced - delay)))
                    .withCase("early-return").at(DELAY)
                    .because("The node then learns of its own fencing, and Pacemaker exits on it.")
                    .as(isVirtual ? Severity.WARNING : Severity.INFO));
        });
    }

    private static Optional<Problem> clean(Facts facts, Sbd sbd) {
        return Optional.ofNullable(sbd.options().get("SBD_STARTMODE")).filter(mode -> mode.equals("clean") && facts.sbd().hasDisks())
                .map(_ -> Problem.of("SBD_STARTMODE is clean, so a fenced node cannot rejoin until an administrator clears its SBD slot.")
                        .withCase("start-mode").at("SBD_STARTMODE")
                        .as(Severity.INFO));
    }
}
