package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.text.Count;

final class Fen38DiskCount extends BuiltInRule {

    Fen38DiskCount() {
        super(declare("FEN-38").missingData(MissingData.SBD_DEVICE));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return SbdGap.disks(facts);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.sbd().isRunning()) {
            return Stream.empty();
        }
        int disks = facts.sbd().disks().value().map(List::size).orElse(0);
        boolean byDisk = facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.SBD);
        return (!byDisk && facts.fencing().isKnown() && disks > 0 && disks <= 3 ? Optional.of(unused(disks)) : problem(disks, byDisk))
                .stream();
    }

    private static Problem unused(int disks) {
        Problem problem = Problem.of("SBD has %s, but no fence_sbd device is configured.".formatted(Count.of(disks, "disk")))
                .withCase("unused").at("SBD_DEVICE")
                .because("Without a fence_sbd device, the cluster cannot fence nodes through the disks.");
        return disks == 2 ? problem.because("Even with such a device, fencing would fail as soon as one of the two disks is lost.")
                : problem.as(Severity.INFO);
    }

    private static Optional<Problem> problem(int disks, boolean byDisk) {
        return switch (disks) {
            case 0 -> byDisk ? Optional.of(Problem.of("A fence_sbd device is configured, but SBD has no disk.")
                    .withCase("no-disk").at("SBD_DEVICE").as(Severity.ERROR)
                    .because("The device cannot fence any node."))
                    : Optional.empty();
            case 1, 3 -> Optional.empty();
            case 2 -> Optional.of(Problem.of("SBD has 2 disks; expected 1 or 3.")
                    .withCase("two-disks").at("SBD_DEVICE")
                    .because("If one disk fails, SBD cannot fence any node."));
            default -> Optional.of(Problem.of("SBD has " + disks + " disks, but supports at most 3.")
                    .withCase("too-many").at("SBD_DEVICE").as(Severity.ERROR));
        };
    }
}
