package org.quorate.importing.pcs;

import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.shell.ShellLines;
import org.quorate.model.ClusterPart;

/// Reads pcs listings and the pcs commands between and after them, in sequence.
public final class PcsSession {

    private PcsSession() {
    }

    public static CibDraft read(String text) {
        List<String> lines = text.lines().toList();
        BitSet commands = commandLines(lines);
        if (commands.isEmpty()) {
            return PcsConfig.read(text);
        }
        NavigableMap<Integer, CibDraft> listings = new TreeMap<>();
        for (int index = commands.nextClearBit(0); index < lines.size();) {
            int from = index;
            int to = commands.nextSetBit(from) < 0 ? lines.size() : commands.nextSetBit(from);
            listings.put(from + 1, PcsConfig.read("\n".repeat(from) + String.join("\n", lines.subList(from, to))));
            index = commands.nextClearBit(to);
        }
        // All listings together account for their lines, and determine which parts are known.
        CibDraft draft = PcsConfig.read(select(lines, index -> !commands.get(index)));
        List<ClusterPart> unlisted = draft.unknown();
        PcsCommands.read(select(lines, commands::get), draft, listings);
        unlisted.forEach(draft::lacks);
        return draft;
    }

    private static BitSet commandLines(List<String> lines) {
        BitSet commands = new BitSet();
        for (int index = 0; index < lines.size(); index++) {
            // pcs indents the values of a listing
            if (!commands.get(index) && !lines.get(index).startsWith("  ") && ShellLines.isClusterCommand(lines.get(index))) {
                commands.set(index, ShellLines.lastLine(lines, index));
            }
        }
        return commands;
    }

    /// Replaces all other lines with blank ones, so that line numbers stay the same.
    private static String select(List<String> lines, IntPredicate selected) {
        return IntStream.range(0, lines.size()).mapToObj(index -> selected.test(index) ? lines.get(index) : "")
                .collect(Collectors.joining("\n"));
    }
}
