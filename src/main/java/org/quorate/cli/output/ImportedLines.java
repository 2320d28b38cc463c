package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.Severity;
import org.quorate.finding.SourceEntry;
import org.quorate.importing.SourcePositions;
import org.quorate.rules.CheckResult;
import org.quorate.text.Names;

/// Locates findings in the files of a cluster.
public record ImportedLines(SourcePositions positions) implements Location.Finder {

    private static final int MOST_LINES = 5;

    @Override
    public Optional<Location> of(Finding finding) {
        return positions.of(finding).map(entry -> new Location(entry.file(), entry.line(), 0));
    }

    @Override
    public CheckResult withLines(CheckResult result) {
        Stream<Finding> findings = result.findings().stream().map(this::withLines).map(this::withVerdictOfPcs);
        return new CheckResult(findings.sorted(Comparator.comparing(Finding::severity)).toList(), result.muted(), result.unjudged());
    }

    private Finding withVerdictOfPcs(Finding finding) {
        if (finding.severity() != Severity.WARNING || !positions.isRefusedByPcs(finding)) {
            return finding;
        }
        return finding.withSeverity(Severity.ERROR).withMessage(finding.message() + " pcs refuses the command.");
    }

    private Finding withLines(Finding finding) {
        if (finding.target().value().isEmpty() || finding.target().option().equals(Optional.of(FindingTarget.OPERATION))) {
            return finding;
        }
        List<String> because = new ArrayList<>(finding.because());
        positions.occurrences(finding).stream()
                .collect(Collectors.groupingBy(SourceEntry::file, LinkedHashMap::new,
                        Collectors.mapping(SourceEntry::line, Collectors.toList())))
                .forEach((file, all) -> {
                    List<String> lines = all.stream().distinct().sorted().map(String::valueOf).toList();
                    if (lines.size() > 1) {
                        because.add("Lines %s of %s.".formatted(Names.listed(lines, MOST_LINES), file));
                    }
                });
        return finding.withBecause(because);
    }
}
