package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.finding.Severity;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Count;

final class Fen38DiskCount implements Rule {

    @Override
    public String id() {
        return "FEN-38";
    }

    @Override
    public MissingData missingData(Facts facts) {
        return MissingData.SBD_DEVICE;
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
        Problem problem = Problem.of("SBD has %s, which no fence device uses.".formatted(Count.of(disks, "disk")))
                .withCase("unused").at("SBD_DEVICE")
                .because("Without a fence_sbd device, sbd fences no node for the others.");
        return disks == 2 ? problem.because("With such a device, it would stop doing so as soon as one of two disks is lost.")
                : problem.as(Severity.INFO);
    }

    private static Optional<Problem> problem(int disks, boolean byDisk) {
        return switch (disks) {
            case 0 -> byDisk ? Optional.of(Problem.of("A fence_sbd device is configured and SBD has no disk.")
                    .withCase("no-disk").at("SBD_DEVICE").as(Severity.ERROR))
                    : Optional.empty();
            case 1, 3 -> Optional.empty();
            case 2 -> Optional.of(Problem.of("SBD has 2 disks: when one is lost, no node can be fenced by way of them.")
                    .withCase("two-disks").at("SBD_DEVICE"));
            default -> Optional.of(Problem.of("SBD has " + disks + " disks, and takes 3 at most.")
                    .withCase("too-many").at("SBD_DEVICE").as(Severity.ERROR));
        };
    }
}
