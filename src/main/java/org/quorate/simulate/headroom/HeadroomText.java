package org.quorate.simulate.headroom;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.simulate.headroom.Headroom.Row;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// The wording of headroom, shared by the window, the report and the command.
public record HeadroomText(Headroom headroom) {

    private static final int SMALLEST_IN_GIB = 256;
    private static final int NAMED = 3;

    /// The answer, without a full stop. Every second part is a figure to emphasise.
    public List<String> headline() {
        if (headroom.rows().isEmpty()) {
            return List.of("Room for more guests: ", "Unknown");
        }
        Row normal = headroom.rows().getFirst();
        List<String> parts = new ArrayList<>(List.of("Room for ", more(normal), size()));
        headroom.leading().ifPresent(row -> {
            parts.set(2, size() + "; ");
            parts.add(row.room() == 0 ? "none" : qualifier(row) + row.room());
            parts.add(" after the " + title(row.loss().kind(), row.loss().count()).toLowerCase(Locale.ROOT));
        });
        return parts;
    }

    private String size() {
        return counts(GuestSize.MEMORY) ? " of " + new MemorySize(headroom.size().memory())
                : counts(GuestSize.CPU) ? " of " + Count.of(headroom.size().cpus(), "CPU") : " of the most common size";
    }

    private boolean counts(List<String> attributes) {
        return attributes.stream().anyMatch(headroom.demand()::containsKey);
    }

    /// The limit and the assumptions, or the data that is missing.
    public String basis() {
        if (headroom.rows().isEmpty()) {
            return headroom.unsizedNodes().isEmpty() ? "The design has no cluster node that can run guests."
                    : "The capacity of %s is unknown. %s".formatted(Names.listed(headroom.unsizedNodes(), NAMED), headroom.byUtilization()
                            ? "Give the nodes and the guests the same utilization attributes." : "Specify the memory of each host.");
        }
        List<String> notes = new ArrayList<>(List.of(limit() + " is the limit."));
        if (!counts(GuestSize.CPU)) {
            notes.add("Guests share CPUs.");
        }
        if (headroom.byUtilization() && counts(GuestSize.MEMORY)) {
            notes.add("Memory utilization is read as MiB.");
        }
        headroom.reserved().ifPresent(amount -> notes.add(new MemorySize(amount) + " per node is reserved for the host."));
        if (!headroom.unsizedGuests().isEmpty()) {
            notes.add("The size of %s is unknown.".formatted(Names.listed(headroom.unsizedGuests(), NAMED)));
        } else if (headroom.guests().size() > 1) {
            notes.add("All %d guests have a known size.".formatted(headroom.guests().size()));
        }
        if (!headroom.excluded().isEmpty()) {
            notes.add("New guests cannot run on %s.".formatted(Names.listed(headroom.excluded(), NAMED)));
        }
        if (headroom.rows().stream().anyMatch(row -> row.accuracy() == Headroom.Accuracy.ABOUT)) {
            notes.add("Figures with \"about\" count free places; so many guests are not simulated.");
        }
        if (headroom.rows().stream().anyMatch(row -> !row.loss().complete())) {
            notes.add("Only the largest combinations of failures were tried.");
        }
        return String.join(" ", notes);
    }

    public Optional<String> warning() {
        if (headroom.rows().isEmpty() || (headroom.heeded() && headroom.byUtilization())) {
            return Optional.empty();
        }
        return Optional.of(headroom.heeded() ? "No guest has utilization attributes, so Pacemaker can overcommit a host. Add them."
                : "With placement-strategy=default, Pacemaker ignores utilization and can overcommit a host. Set it to balanced"
                        + (headroom.byUtilization() ? "." : " and add utilization attributes."));
    }

    public List<String> header() {
        return List.of("Situation", "Worst case", limit() + " needed", "Room for");
    }

    public List<String> cells(Row row) {
        return List.of(title(row.loss().kind(), row.loss().count()),
                row.worst().failed().isEmpty() ? "-" : String.join(", ", row.worst().failed()),
                (headroom.unsizedGuests().isEmpty() ? "" : "At least ") + number(row.needed()) + " of " + amount(row.offered()), room(row));
    }

    public static String title(Loss.Kind kind, int count) {
        return switch (kind) {
            case NONE -> "Normal operation";
            case SCENARIO -> "Current scenario";
            case NODE, RACK, SITE -> "Loss of any " + (count == 1 ? kind.id() : Count.of(count, kind.id()));
        };
    }

    private String room(Row row) {
        List<String> parts = new ArrayList<>();
        if (row.room() > 0 && !headroom.unsizedGuests().isEmpty()) {
            parts.add(
                    "at most %d; %s no size".formatted(row.room(), Count.of(headroom.unsizedGuests().size(), "guest has", "guests have")));
        } else if (row.room() > 0 || row.stopped().isEmpty()) {
            parts.add(more(row));
        }
        if (!row.stopped().isEmpty()) {
            parts.add(
                    Count.of(row.stopped().size(), headroom.guests().containsAll(row.stopped()) ? "guest" : "resource") + " cannot start");
        }
        String text = String.join("; ", parts)
                + row.obstacle().map(each -> each == Headroom.Obstacle.QUORUM ? " (no quorum)" : " (fencing fails)").orElse("");
        return Sentence.capitalised(text);
    }

    private static String more(Row row) {
        return row.room() == 0 ? "no more guests" : qualifier(row) + Count.of(row.room(), "more guest");
    }

    private static String qualifier(Row row) {
        return switch (row.accuracy()) {
            case EXACT -> "";
            case AT_MOST -> "at most ";
            case ABOUT -> "about ";
        };
    }

    public String limit() {
        return isMemory() ? "Memory" : GuestSize.CPU.contains(headroom.limit()) ? "CPU" : headroom.limit();
    }

    /// An amount of the limiting attribute, with its unit.
    public String amount(long amount) {
        return number(amount) + (!isMemory() ? "" : isInGib() ? " GiB" : " MiB");
    }

    public String number(long amount) {
        return isMemory() && isInGib() ? new MemorySize(amount).gibibytes() : Long.toString(amount);
    }

    private boolean isMemory() {
        return GuestSize.MEMORY.contains(headroom.limit());
    }

    private boolean isInGib() {
        return headroom.size().memory() >= SMALLEST_IN_GIB;
    }
}
