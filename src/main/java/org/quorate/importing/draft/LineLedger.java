package org.quorate.importing.draft;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.agents.Disclosure;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;

/// Records what a reader did with each line of a text: applied, skipped or rejected. A line that the reader did not record is an error,
/// so no reader can drop input silently.
///
/// Lines count from 1, and ranges include both ends. If a line is recorded twice, rejected wins over applied, and applied over skipped.
public final class LineLedger {

    /// For a line whose effect cannot be narrowed down.
    public static final Set<ClusterPart> ALL_PARTS = Set.of(ClusterPart.values());

    private static final int MAX_QUOTED_LENGTH = 80;

    private final BitSet applied = new BitSet();
    private final BitSet rejected = new BitSet();
    private final BitSet rejectedWithoutEffect = new BitSet();
    /// Rejected lines that can change only the cluster itself, with the parts that they affect.
    private final NavigableMap<Integer, Set<ClusterPart>> untilSetup = new TreeMap<>();
    private final Map<SkipReason, BitSet> skipped = new EnumMap<>(SkipReason.class);
    private final List<FileProblem> errors = new ArrayList<>();
    private final List<FileProblem> warnings = new ArrayList<>();
    private final Set<ClusterPart> affected = EnumSet.noneOf(ClusterPart.class);

    public void applied(int first, int last) {
        applied.set(first, last + 1);
    }

    public void skipped(int first, int last, SkipReason reason) {
        skipped.computeIfAbsent(reason, _ -> new BitSet()).set(first, last + 1);
    }

    /// @param first 0 if the line is unknown
    /// @param parts the parts that become unknown if the text is read without these lines
    public void rejected(int first, int last, String message, Set<ClusterPart> parts) {
        rejected.set(first, last + 1);
        error(first, message);
        affected.addAll(parts);
    }

    /// Reports an error for lines that [#omit] records.
    public void error(int line, String message) {
        errors.add(new FileProblem(Severity.ERROR, line, 0, message));
    }

    /// Names a line that is [#skipped] although its effect is not certain.
    public void warning(int line, String message) {
        warnings.add(new FileProblem(Severity.WARNING, line, 0, message));
    }

    List<FileProblem> warnings() {
        return List.copyOf(warnings);
    }

    /// Rejects lines that an [#error] covers. If they cannot change the cluster, no part of it becomes unknown.
    public void omit(int first, int last, boolean mayChangeCluster) {
        if (mayChangeCluster) {
            rejected.set(first, last + 1);
            affected.addAll(ALL_PARTS);
        } else {
            rejectedWithoutEffect.set(first, last + 1);
        }
    }

    /// Rejects lines that an [#error] covers, and that set no variable and write no file. A later [#setsUpCluster] ends their effect.
    public void omitUntilSetup(int first, int last, Set<ClusterPart> parts) {
        rejectedWithoutEffect.set(first, last + 1);
        for (int line = first; line <= last; line++) {
            untilSetup.computeIfAbsent(line, _ -> EnumSet.noneOf(ClusterPart.class)).addAll(parts);
        }
    }

    /// Records that a line creates the cluster from nothing, whatever the earlier lines did to a cluster.
    public void setsUpCluster(int line) {
        untilSetup.headMap(line).clear();
    }

    /// Rejects lines that the previous error also covers, such as the body of a loop.
    public void rejectedWithPrevious(int first, int last) {
        rejected.set(first, last + 1);
    }

    /// Rejects lines with a message that quotes their text, up to the first secret.
    public void notUnderstood(int first, int last, String text, Set<ClusterPart> parts) {
        String shown = Disclosure.ofUnparsedLine(text.strip());
        rejected(first, last, "Cannot parse this text: %s.".formatted(
                shown.length() > MAX_QUOTED_LENGTH ? shown.substring(0, MAX_QUOTED_LENGTH - 3) + "..." : shown), parts);
    }

    /// Rejects each line of the text that is neither blank nor recorded.
    public void close(List<String> lines) {
        BitSet recorded = used();
        skipped.values().forEach(recorded::or);
        for (int line = recorded.nextClearBit(1); line <= lines.size(); line = recorded.nextClearBit(line + 1)) {
            if (!lines.get(line - 1).isBlank()) {
                notUnderstood(line, line, lines.get(line - 1), ALL_PARTS);
            }
        }
    }

    /// The errors, ordered by line.
    public List<FileProblem> errors() {
        return errors.stream().sorted(Comparator.comparingInt(FileProblem::line)).toList();
    }

    /// The parts that the rejected lines might have changed.
    public Set<ClusterPart> affected() {
        Set<ClusterPart> all = new HashSet<>(affected);
        untilSetup.values().forEach(all::addAll);
        return Set.copyOf(all);
    }

    /// An error without a line counts as one line.
    public OmittedLines omitted() {
        BitSet all = new BitSet();
        all.or(rejected);
        all.or(rejectedWithoutEffect);
        return new OmittedLines(all.cardinality(), !rejected.isEmpty() || !untilSetup.isEmpty());
    }

    /// The text of the rejected lines.
    public String rejectedText(List<String> lines) {
        BitSet all = new BitSet();
        all.or(rejected);
        untilSetup.keySet().forEach(all::set);
        return all.stream().filter(line -> line > 0 && line <= lines.size()).mapToObj(line -> lines.get(line - 1))
                .collect(Collectors.joining("\n"));
    }

    public boolean hasSkipped(SkipReason reason) {
        return skipped.containsKey(reason);
    }

    /// Lists the skipped lines of one file, in one message per reason.
    ///
    /// @param lines  the lines of the file
    /// @param offset the number of lines that precede the file in the text that was read
    public List<FileProblem> skippedLines(List<String> lines, int offset) {
        List<FileProblem> messages = new ArrayList<>();
        BitSet used = used();
        skipped.forEach((reason, all) -> {
            BitSet own = new BitSet();
            all.get(offset + 1, offset + lines.size() + 1).stream()
                    .filter(index -> !used.get(offset + index + 1) && !lines.get(index).isBlank()).forEach(index -> own.set(index + 1));
            used.or(all);
            if (!own.isEmpty()) {
                messages.add(new FileProblem(Severity.INFO, 0, 0,
                        "Skipped %s %s: %s.".formatted(own.cardinality() == 1 ? "line" : "lines", ranges(own), reason.description())));
            }
        });
        return messages;
    }

    private BitSet used() {
        BitSet used = new BitSet();
        used.or(applied);
        used.or(rejected);
        used.or(rejectedWithoutEffect);
        return used;
    }

    /// `3, 7-9`
    private static String ranges(BitSet numbers) {
        StringJoiner ranges = new StringJoiner(", ");
        for (int first = numbers.nextSetBit(0); first >= 0;) {
            int last = numbers.nextClearBit(first) - 1;
            ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
            first = numbers.nextSetBit(last + 1);
        }
        return ranges.toString();
    }
}
