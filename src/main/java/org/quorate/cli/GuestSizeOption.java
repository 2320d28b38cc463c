package org.quorate.cli;

import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.CellValues;
import org.quorate.simulate.headroom.GuestSize;
import org.quorate.simulate.headroom.Headroom;
import picocli.CommandLine.Option;

/// The options for the size of a new guest.
final class GuestSizeOption {

    @Option(names = "--guest-memory", paramLabel = "SIZE",
            description = "Count how many more guests with this memory fit, such as 16G or 512M (default: from the design).")
    private String memory = "";

    @Option(names = "--guest-cpus", paramLabel = "COUNT", description = "CPUs of each of those guests (default: from the design).")
    private String cpus = "";

    /// Empty if neither the design nor an option mentions guests.
    Optional<GuestSize> in(Facts facts) throws Refusal {
        GuestSize usual = GuestSize.of(facts);
        GuestSize size = new GuestSize(read("--guest-memory", memory, CellValues::memory).orElse(usual.memory()),
                read("--guest-cpus", cpus, CellValues::cpus).orElse(usual.cpus()));
        return Optional.of(size).filter(_ -> Headroom.appliesTo(facts) || isSpecified());
    }

    boolean isSpecified() {
        return !memory.isEmpty() || !cpus.isEmpty();
    }

    private static Optional<Integer> read(String option, String text, Function<String, Optional<Integer>> parser) throws Refusal {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            throw new Refusal("Invalid value for %s: %s. %s".formatted(option, text, invalid.getMessage()));
        }
    }
}
