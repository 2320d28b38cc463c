package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.importing.Omissions;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellLines;
import org.quorate.importing.source.PrintedTexts.Printed;
import org.quorate.importing.source.Transcript.Entry;
import org.quorate.importing.source.Transcript.Kind;
import org.quorate.importing.survey.MachineText;

/// Chooses which parts of a pasted text describe the cluster: its commands, or the listings that they printed. Each part keeps its line
/// numbers and goes to a reader; all other lines are listed as skipped.
final class PastedText {

    private static final Pattern FILTER = Pattern.compile("\\|\\s*(?:[ef]?grep|head|tail)\\b");

    private final String name;
    private final List<String> prompted;
    private final List<String> lines;
    /// the indexes of the lines that belong to a listing or file
    private final BitSet read = new BitSet();
    private final List<Entry> entries;
    private final List<Entry> changes;
    private final LineLedger ledger = new LineLedger();
    private final List<FileProblem> warnings = new ArrayList<>();
    private final List<NamedText> files = new ArrayList<>();
    /// For each form, its lines at their original positions. Several outputs of one tool are read together.
    private final Map<Form, String[]> listings = new EnumMap<>(Form.class);
    private boolean hasUnappliedChanges;

    private PastedText(String name, List<String> prompted) {
        Transcript transcript = Transcript.of(prompted);
        this.name = name;
        this.prompted = prompted;
        lines = transcript.lines();
        entries = transcript.entries();
        changes = entries.stream().filter(entry -> entry.kind() == Kind.CONFIGURING).toList();
    }

    /// @return the file itself if it has no configuration
    static Source read(NamedText file) {
        CleanText clean = new CleanText(file.text(), NamedText.isCorosyncFile(file.name()));
        PastedText text = new PastedText(file.name(), clean.lines());
        List<NamedText> hosts = text.cutHosts();
        text.choose(text.printed());
        text.listings.values().forEach(kept -> text.files.add(new NamedText(file.name(), String.join("\n", kept))));
        text.files.addAll(hosts);
        List<FileProblem> doubts = DoubtfulLines.skipped(text.lines, text.entries, text.read, text.files.isEmpty());
        List<FileProblem> told = Stream.of(doubts, text.warnings, clean.problems(), text.ledger.skippedLines(clean.lines(), 0))
                .flatMap(List::stream).map(problem -> problem.in(file.name())).toList();
        return new Source(text.files.isEmpty() ? List.of(file) : text.files, told);
    }

    /// Takes the entries of `/etc/hosts` out of the text, as one file for each host that a prompt names.
    private List<NamedText> cutHosts() {
        Map<String, StringBuilder> byHost = new LinkedHashMap<>();
        String host = "";
        for (Entry entry : entries) {
            host = isText(entry) ? host : lines.get(entry.from()).contains("ssh ") ? "" : Prompts.host(prompted.get(entry.from()));
            if (isText(entry) || lines.get(entry.from()).contains("/etc/hosts")) {
                for (int index = entry.from(); index < entry.to(); index++) {
                    String line = lines.get(index).replaceFirst("^(?: {4}|\\t)", "");
                    if (MachineText.isHostsEntry(line)) {
                        byHost.computeIfAbsent(host, _ -> new StringBuilder()).append(line).append('\n');
                        lines.set(index, "");
                        ledger.applied(index + 1, index + 1);
                    }
                }
            }
        }
        return byHost.entrySet().stream().map(hosts -> new NamedText(name, hosts.getValue().toString(), hosts.getKey())).toList();
    }

    private List<Printed> printed() {
        if (NamedText.isCorosyncFile(name) && entries.size() == 1 && Form.of(String.join("\n", lines)) == Form.COROSYNC) {
            return List.of(new Printed(Form.COROSYNC, 0, lines, ""));
        }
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
        boolean hasRicherForm = configurations.stream().anyMatch(each -> each.form() != Form.SECTIONS);
        boolean usesCommands = commandsShowMore(configurations);
        Set<Printed> kept = Set.copyOf(latest);
        List<String> sections = latest.stream().flatMap(Printed::sections).toList();
        boolean isOneFileInPieces = latest.stream().filter(each -> each.form() == Form.COROSYNC).count() > 1
                && Set.copyOf(sections).size() == sections.size() && sections.size() > 1;
        for (Printed each : printed) {
            if (each.form() == Form.SECTIONS && (usesCommands || hasRicherForm || !kept.contains(each))) {
                // DoubtfulLines names the XML that is not read
                continue;
            }
            IntStream.range(0, each.lines().size()).filter(i -> !each.lines().get(i).isBlank()).forEach(i -> read.set(each.from() + i));
            if (kept.contains(each) && (!usesCommands || each.form() == Form.COROSYNC && !isExcerptOrOutdated(each))) {
                use(each, each.form().isListing() || (each.form() == Form.COROSYNC && isOneFileInPieces));
            } else {
                if (each.form() == Form.COROSYNC && each.command().isEmpty()) {
                    warnings.add(new FileProblem(Severity.WARNING, each.from() + 1, 0,
                            "This part of corosync.conf is not imported. Import the complete file as it is after the commands."));
                }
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
            } else if (entry.kind() == Kind.REPEATED) {
                skipRest(entry, SkipReason.REPEATED);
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
                || file.lines().stream().anyMatch(Omissions::areIn)
                || changes.stream().anyMatch(entry -> entry.from() > file.from()
                        && KnownCommands.CHANGES_COROSYNC.has(ShellLines.outline(lines.get(entry.from()))));
    }

    /// @param isPart whether it is read together with the other blocks of its form
    private void use(Printed printed, boolean isPart) {
        if (FILTER.matcher(printed.command()).find()) {
            warnings.add(new FileProblem(Severity.WARNING, printed.from() + 1, 0,
                    "This output is filtered, so findings about missing settings can be false. Import the complete output.", name));
        }
        warnings.addAll(DoubtfulLines.joined(printed));
        if (isPart) {
            keep(printed.form(), printed.from(), printed.lines());
        } else {
            markApplied(printed.from(), printed.lines());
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
        markApplied(from, kept);
    }

    private void markApplied(int from, List<String> kept) {
        IntStream.range(0, kept.size()).filter(i -> !kept.get(i).isBlank()).forEach(i -> ledger.applied(from + i + 1, from + i + 1));
    }

    private void skipRest(Entry entry, SkipReason reason) {
        ledger.skipped(entry.from() + 1, entry.to(), reason);
    }
}
