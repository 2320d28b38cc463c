package org.quorate.report;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Settings;
import org.quorate.rules.Checker;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What is wrong with a cluster before the changes. What its files give does not depend on what a reviewer draws later.
///
/// @param inFiles by its files alone
/// @param all     with what the design knows besides: machines, places, power
/// @param sources the names of the files
record AsFound(List<Finding> inFiles, List<Finding> all, List<String> sources) {

    private static final int NAMED = 3;

    static AsFound of(Design before, Design alone, Checker checker, List<String> sources) {
        // what was accepted later was found all the same
        Settings unwaived = before.settings().withWaivers(List.of());
        List<Finding> all = checker.check(before.withSettings(unwaived)).findings();
        return new AsFound(alone == before ? all : checker.check(alone.withSettings(unwaived)).findings(), all, sources);
    }

    /// The errors and warnings that no change of the cluster takes away, but a word of the design on its machines.
    List<Finding> refuted() {
        return without(inFiles, all);
    }

    private static List<Finding> without(List<Finding> these, List<Finding> those) {
        return FindingChanges.between(these, those).removed().stream().filter(each -> each.severity() != Severity.INFO)
                .filter(each -> those.stream()
                        .noneMatch(other -> other.rule().equals(each.rule()) && other.subjects().equals(each.subjects())))
                .toList();
    }

    String sentences() {
        List<Finding> refuted = refuted();
        int more = without(all, inFiles).size();
        return "As found%s, the cluster has %s and %s%s.".formatted(sources.isEmpty() ? "" : " in " + Names.listed(sources, NAMED),
                count(Severity.ERROR, "error"), count(Severity.WARNING, "warning"),
                more == 0 ? "" : ". Additional data in the design reveals %d more".formatted(more))
                + (refuted.isEmpty() ? ""
                        : " The design assumes that you fix the following manually on the hosts: %s%s".formatted(
                                refuted.stream().limit(NAMED).map(Finding::message).collect(Collectors.joining(" ")),
                                refuted.size() <= NAMED ? "" : " (%d more not shown.)".formatted(refuted.size() - NAMED)));
    }

    private String count(Severity severity, String word) {
        return Count.of(inFiles.stream().filter(each -> each.severity() == severity).count(), word);
    }
}
