package org.quorate.app.panel.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.fencing.Coverage;
import org.quorate.compose.fencing.FencingResult;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.rules.Checker;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The consequences of a fencing setup that take time to compute.
///
/// @param fixed the findings that the setup removes
/// @param added the findings that it causes
record Forecast(FencingResult result, Coverage coverage, Fenceability verdict, List<Finding> fixed, List<Finding> added) {

    /// @param before the findings of the design as it was read
    static Forecast of(FencingSetup setup, Checker checker, Supplier<List<Finding>> before) {
        FencingResult result = setup.result();
        Facts facts = Facts.withoutFixes(checker.described(result.design()).topology(), Optional.empty());
        Coverage coverage = Coverage.of(result, facts);
        Fenceability verdict = Fenceability.of(facts);
        if (!result.changesDesign()) {
            return new Forecast(result, coverage, verdict, List.of(), List.of());
        }
        List<Finding> after = checker.check(result.design(), facts).findings();
        return new Forecast(result, coverage, verdict, surplus(before.get(), after), surplus(after, before.get()));
    }

    /// Compares by rule and severity, because a finding that only names fewer nodes is neither fixed nor new.
    private static List<Finding> surplus(List<Finding> findings, List<Finding> others) {
        List<String> unmatched = new ArrayList<>(others.stream().map(Forecast::kind).toList());
        return findings.stream().filter(finding -> !unmatched.remove(kind(finding))).toList();
    }

    private static String kind(Finding finding) {
        return finding.rule() + " " + finding.severity();
    }

    /// `Creates 15 fence devices and 22 fencing levels.`
    String changes() {
        FencingResult.Tally devices = result.deviceTally();
        FencingResult.Tally levels = result.levelTally();
        String text =
                Stream.of(objects("Creates", devices.created(), levels.created()), objects("Changes", devices.changed(), levels.changed()),
                        objects("Deletes", devices.removed(), levels.removed())).flatMap(Optional::stream).collect(Collectors.joining(" "));
        return !text.isEmpty() ? text : result.changesDesign() ? "Changes no fence device or fencing level." : "No changes.";
    }

    private static Optional<String> objects(String verb, long devices, long levels) {
        List<String> counts =
                Stream.of(devices == 0 ? "" : Count.of(devices, "fence device"), levels == 0 ? "" : Count.of(levels, "fencing level"))
                        .filter(count -> !count.isEmpty()).toList();
        return counts.isEmpty() ? Optional.empty() : Optional.of(verb + " " + Names.listed(counts) + ".");
    }

    /// `Fixes 1 error, adds 1 warning.`
    String findings() {
        String fixes = counted(fixed);
        String adds = counted(added);
        if (fixes.isEmpty()) {
            return adds.isEmpty() ? "" : "Adds " + adds + ".";
        }
        return "Fixes " + fixes + (adds.isEmpty() ? "" : ", adds " + adds) + ".";
    }

    /// The findings behind [#findings()], one per line.
    String details() {
        return Stream.concat(fixed.stream().map(finding -> "Fixes " + finding.rule() + ": " + finding.message()),
                added.stream().map(finding -> "Adds " + finding.rule() + ": " + finding.message())).limit(12)
                .collect(Collectors.joining("\n"));
    }

    private static String counted(List<Finding> findings) {
        return Stream.of(Severity.ERROR, Severity.WARNING)
                .filter(severity -> findings.stream().anyMatch(finding -> finding.severity() == severity))
                .map(severity -> severity.counted(findings.stream().filter(finding -> finding.severity() == severity).count()))
                .collect(Collectors.joining(" and "));
    }
}
