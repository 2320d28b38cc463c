package org.quorate.cli.output;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.rules.Assessment;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.MissingData;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.GoalMatrix;

/// A design and what was found about it.
///
/// @param name     as the user gave it
/// @param places   where findings stand in its files
/// @param causes   the findings, by what is to be corrected
/// @param verdicts what the real tools said, if they were asked
/// @param ifNothingElse where the files give a part of a cluster: what more is found if that part is all of it
/// @param condition under which those further findings apply
/// @param replay   returns the `simulate` command for this design with some arguments, if the shell can quote them
public record Checked(String name, Assessment assessment, Location.Finder places, List<Cause> causes, List<ToolVerdict> verdicts,
                      Optional<Checked> ifNothingElse, Condition condition, Function<List<String>, Optional<String>> replay) {

    public enum Condition {
        /// The files show the whole cluster.
        SHOWS_ALL,
        /// The files build the whole cluster. Only such files fail by what they leave out.
        BUILDS_ALL,
        /// The lines that `--partly` skipped change nothing, and the cluster has nothing else.
        SKIPPED_LINES
    }

    public Design design() {
        return assessment.check().design();
    }

    public CheckResult result() {
        return assessment.result();
    }

    Facts facts() {
        return assessment.check().facts();
    }

    Rules rules() {
        return assessment.check().checker().rules();
    }

    GoalMatrix goals() {
        return assessment.goals();
    }

    /// Whether it was read from the files of a cluster, and not from a design file.
    public boolean isImported() {
        return places instanceof ImportedLines;
    }

    /// The findings that decide the exit code, each with the condition on which it holds.
    List<Finding> deciding() {
        return Stream.concat(result().findings().stream(), ifNothingElse.filter(_ -> condition == Condition.BUILDS_ALL).stream()
                .flatMap(whole -> whole.result().findings().stream()).filter(each -> !isExpectedOfFragment(each))
                .map(each -> each.withMessage(each.message() + " (Applies if the cluster has nothing else.)")))
                .toList();
    }

    /// Commands that name no cluster node add to an existing cluster, which usually has its fence devices already.
    private boolean isExpectedOfFragment(Finding finding) {
        return finding.traits().contains(Trait.NO_FENCE_DEVICE) && design().topology().all(ClusterNode.class).findAny().isEmpty();
    }

    /// Whether the worst finding that decides the exit code is among those that need the assumption, and others do not need it.
    boolean isWorseIfNothingElse() {
        return !result().findings().isEmpty()
                && deciding().stream().anyMatch(each -> each.severity().compareTo(result().findings().getFirst().severity()) < 0);
    }

    public boolean reaches(Severity limit) {
        return deciding().stream().anyMatch(finding -> finding.severity().compareTo(limit) <= 0)
                || verdicts.stream().anyMatch(verdict -> verdict.severity().compareTo(limit) <= 0)
                || (limit != Severity.ERROR && !unknownGoals().isEmpty());
    }

    /// Returns the reasons why entries of `goals` have no verdict. They fail a check as warnings do.
    List<CheckResult.Unjudged> unknownGoals() {
        return result().unjudged().stream().filter(each -> each.missing() == MissingData.GOAL_DATA).toList();
    }

    /// Which of the corrections settles each finding, from 1.
    Map<Finding, Integer> corrections() {
        Map<Finding, Integer> numbers = new IdentityHashMap<>();
        IntStream.range(0, causes.size()).forEach(index -> causes.get(index).findings().forEach(finding -> numbers.put(finding, index + 1)));
        return numbers;
    }

    long count(Severity severity) {
        return result().count(severity) + verdicts.stream().filter(verdict -> verdict.severity() == severity).count();
    }

    long countDeciding(Severity severity) {
        return Stream.concat(deciding().stream().map(Finding::severity), verdicts.stream().map(ToolVerdict::severity))
                .filter(severity::equals).count();
    }

    /// Counts the findings that apply only if the cluster has nothing else, and that do not decide the exit code.
    long possible() {
        return ifNothingElse.map(whole -> result().findings().size() + whole.result().findings().size() - deciding().size()).orElse(0);
    }
}
