package org.quorate.app.dialog.cabling;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.compose.cabling.SwitchFailures;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Checker;

/// The consequences of a cabling that take time to compute.
///
/// @param added the errors and warnings of rules that reported none of that severity before
record CablingForecast(SwitchFailures failures, List<Finding> added) {

    static CablingForecast of(Design cabled, Checker checker, Supplier<List<Finding>> before) {
        Facts facts = Facts.withoutFixes(checker.described(cabled).topology(), Optional.empty());
        SwitchFailures failures = SwitchFailures.of(facts);
        List<Finding> old = before.get();
        List<Finding> added = checker.check(cabled, facts).findings().stream().filter(finding -> finding.severity() != Severity.INFO)
                .filter(finding -> old.stream()
                        .noneMatch(each -> each.rule().equals(finding.rule()) && each.severity() == finding.severity()))
                .toList();
        return new CablingForecast(failures, added);
    }
}
