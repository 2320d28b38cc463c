package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellLines;
import org.quorate.importing.source.PrintedTexts.Printed;
import org.quorate.importing.source.Transcript.Entry;
import org.quorate.importing.source.Transcript.Kind;

/// Chooses which parts of a pasted text describe the cluster: its commands, or the listings that they printed. Each part keeps its line
/// numbers and goes to a reader; all other lines are listed as skipped.
final class PastedText {

    private static final Pattern FILTER = Pattern.compile("\\|\\s*(?:[ef]?grep|head|tail)\\b");

    private final String name;
    private final List<String> lines;
    private final List<Entry> entries;
    private final List<Entry> changes;
    private final LineLedger ledger = new LineLedger();
    private final List<FileProblem> warnings = new ArrayList<>();
    private final List<NamedText> files = new ArrayList<>();
    /// For each form, its lines at their original positions. Several outputs of one tool are read together.
    private final Map<Form, String[]> listings = new EnumMap<>(Form.class);
    private boolean hasUnappliedChanges;

    private PastedText(String name, Transcript transcript) {
        this.name = name;
        lines = transcript.lines();
        entries = transcript.entries();
        changes = entries.stream().filter(entry -> entry.kind() == Kind.CONFIGURING).toList();
    }

    /// @return empty if the text has no configuration
    static Optional<Source> read(String name, List<String> original) {
        List<Integer> ofPager = Prompts.ofPager(original);
        List<String> content = new ArrayList<>(original);
        ofPager.forEach(index -> content.set(index, ""));
        PastedText text = new PastedText(name, Transcript.of(content));
        LineLedger pager = new LineLedger();
        ofPager.forEach(index -> pager.skipped(index + 1, index + 1, SkipReason.PAGER));
        text.choose(text.printed());
        text.listings.values().forEach(kept -> text.files.add(new NamedText(name, String.join("\n", kept))));
        List<FileProblem> told = new ArrayList<>(text.warnings);
        Stream.concat(text.ledger.skippedLines(content, 0).stream(), pager.skippedLines(original, 0).stream())
                .forEach(skipped -> told.add(skipped.in(name)));
        return text.files.isEmpty() ? Optional.empty() : Optional.of(new Source(text.files, told));
    }

    private List<Printed> printed() {
        List<Printed> printed = new ArrayList<>();
        String command = "";
        for (Entry entry : entries) {
            if (isText(entry)) {
                printed.addAll(PrintedTexts.find(lines, entry.from(), entry.to(), command));
            }
            command = isText(entry) ? "" : lines.get(entry.from()).strip().replaceFirst("^sudo ", "");
        }
        return printed;
    }

    private static boolean isText(Entry entry) {
        return entry.kind() == Kind.TEXT || entry.kind() == Kind.OUTPUT;
    }

    private void choose(List<Printed> printed) {
        List<Printed> latest = withoutSuperseded(printed);
        List<Printed> configurations =
                latest.stream().filter(each -> each.form().isConfiguration() && each.form() != Form.PCS_STATUS).toList();
        boolean usesCommands = commandsShowMore(configurations);
        Set<Printed> kept = Set.copyOf(latest);
        for (Printed each : printed) {
            if (kept.contains(each) && (!usesCommands || each.form() == Form.COROSYNC && !isExcerptOrOutdated(each))) {
                use(each);
            } else {
                ledger.skipped(each.from() + 1, each.to(), usesCommands ? SkipReason.COMMAND_OUTPUT : SkipReason.SUPERSEDED);
            }
        }
        // a listing shows only the changes that were made before it
        int listed = configurations.stream().filter(Printed::isComplete).mapToInt(Printed::to).max()
                .orElseGet(() -> configurations.stream().mapToInt(Printed::to).min().orElse(lines.size()));
        for (Entry entry : entries) {
            if (isText(entry) || entry.kind() == Kind.FAILED) {
                skipRest(entry, entry.kind() == Kind.FAILED ? SkipReason.FAILED_COMMAND
                        : entry.kind() == Kind.OUTPUT ? SkipReason.COMMAND_OUTPUT : SkipReason.TEXT);
            } else if (usesCommands) {
                useCommand(entry);
            } else if (entry.kind() == Kind.CONFIGURING && entry.from() >= listed) {
                useChangeAfterListing(entry, configurations.getLast().form());
            } else {
                skipRest(entry, SkipReason.COMMAND_BESIDE_LISTING);
            }
        }
    }

    /// A complete listing replaces the other listings of its form, and an output replaces the earlier output of the same command. CIBs
    /// are compared by their epochs later.
    private static List<Printed> withoutSuperseded(List<Printed> printed) {
        List<Printed> kept = new ArrayList<>();
        for (Printed next : printed) {
            if (next.form() == Form.CIB) {
                kept.add(next);
                continue;
            }
            kept.removeIf(earlier -> earlier.form() == next.form()
                    && (next.isComplete() || !next.command().isEmpty() && earlier.command().equals(next.command())));
            if (kept.stream().noneMatch(earlier -> earlier.form() == next.form() && earlier.isComplete())) {
                kept.add(next);
            }
        }
        return kept;
    }

    /// The commands count unless the listings show more resources, or a complete listing follows the last command.
    private boolean commandsShowMore(List<Printed> configurations) {
        if (changes.isEmpty() || configurations.isEmpty()) {
            return !changes.isEmpty();
        }
        long created = changes.stream().flatMap(entry -> lines.subList(entry.from(), entry.to()).stream())
                .filter(line -> line.contains("primitive ") || KnownCommands.CREATES.has(ShellLines.outline(line))).count();
        long listed = configurations.stream().filter(Printed::isComplete).mapToLong(Printed::resources).max()
                .orElseGet(() -> configurations.stream().mapToLong(Printed::resources).sum());
        return created > 0 && created >= listed
                && configurations.stream().noneMatch(each -> each.isComplete() && each.from() >= changes.getLast().to());
    }

    /// Guides show a few lines of a corosync.conf, and a later command may change the file.
    private boolean isExcerptOrOutdated(Printed file) {
        return file.lines().stream().noneMatch(line -> line.matches("\\s*(?:nodelist\\b.*|Nodes:)"))
                || file.lines().stream().anyMatch(line -> line.matches("\\s*\\[?\\.\\.\\.\\]?\\s*"))
                || changes.stream().anyMatch(entry -> entry.from() > file.from()
                        && KnownCommands.CHANGES_COROSYNC.has(ShellLines.outline(lines.get(entry.from()))));
    }

    private void use(Printed printed) {
        if (FILTER.matcher(printed.command()).find()) {
            warnings.add(new FileProblem(Severity.WARNING, printed.from() + 1, 0,
                    "This output is filtered, so findings about missing settings can be false. Import the complete output.", name));
        }
        if (printed.form().isListing()) {
            keep(printed.form(), printed.from(), printed.lines());
        } else {
            ledger.applied(printed.from() + 1, printed.to());
            String text = "\n".repeat(printed.from()) + String.join("\n", printed.lines()) + (printed.to() == lines.size() ? "" : "\n");
            files.add(new NamedText(name, PastedTextExtractor.withoutBlanksBefore(text)));
        }
    }

    private void useCommand(Entry entry) {
        if (Prompts.isCommentedCommand(lines.get(entry.from()))) {
            skipRest(entry, SkipReason.COMMENTED_COMMAND);
        } else {
            keep(Form.PCS_COMMANDS, entry.from(), lines.subList(entry.from(), entry.to()));
        }
    }

    /// The readers of crmsh and pcs listings apply the command, and other readers reject it. A CIB has no such reader.
    private void useChangeAfterListing(Entry entry, Form form) {
        if (form.isListing()) {
            keep(form, entry.from(), lines.subList(entry.from(), entry.to()));
        } else {
            skipRest(entry, SkipReason.COMMAND_BESIDE_LISTING);
        }
        if (form != Form.CRMSH && form != Form.PCS && !hasUnappliedChanges) {
            hasUnappliedChanges = true;
            warnings.add(new FileProblem(Severity.WARNING, entry.from() + 1, 0, "From here on, commands change the configuration that the "
                    + "text has printed, and cannot be applied to it. Print the configuration again, and import only that.", name));
        }
    }

    private void keep(Form form, int from, List<String> kept) {
        String[] text = listings.computeIfAbsent(form, _ -> {
            String[] blank = new String[lines.size()];
            Arrays.fill(blank, "");
            return blank;
        });
        System.arraycopy(kept.toArray(String[]::new), 0, text, from, kept.size());
        ledger.applied(from + 1, from + kept.size());
    }

    private void skipRest(Entry entry, SkipReason reason) {
        ledger.skipped(entry.from() + 1, entry.to(), reason);
    }
}
