package org.quorate.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// What a rule found, before it is known how bad that is for this design.
///
/// @param message  one sentence that names the objects and the fact
/// @param subjects the elements it is about, the most important one first; empty: the design as a whole
/// @param because  the facts that it follows from, a sentence each
/// @param fixes    what would remove it, the best one first
/// @param severity where the rule itself departs from its page's severity
/// @param meant    what its author probably meant, where that is no remedy
/// @param part     the same for some of the subjects; empty: they belong together
/// @param caseId   which of the rule's cases it is
/// @param target   the object and option that it concerns
/// @param shared   its link to other problems with the same cause
public record Problem(String message, List<ElementId> subjects, List<String> because, List<Fix> fixes,
                      Optional<Severity> severity, Optional<Edit> meant, Optional<Function<Predicate<ElementId>, Optional<Problem>>> part,
                      Optional<String> caseId, FindingTarget target, Optional<SharedCause> shared) {

    /// What is wrong with several elements alike, in one sentence.
    ///
    /// @param words says it of some of them
    public static <T extends Element> Problem alike(List<T> elements, Function<List<T>, Problem> words) {
        Problem problem = words.apply(elements);
        Function<Predicate<ElementId>, Optional<Problem>> part = which -> {
            List<T> some = elements.stream().filter(element -> which.test(element.id())).toList();
            return some.isEmpty() ? Optional.empty() : Optional.of(alike(some, words));
        };
        return new Problem(problem.message(), problem.subjects(), problem.because(), problem.fixes(), problem.severity(), problem.meant(),
                Optional.of(part), problem.caseId(), problem.target(), Optional.empty());
    }

    /// Returns one problem for each item, so that each can be accepted. A check reports the open ones with the same cause as one finding.
    ///
    /// @param cause returns equal values for items with the same cause
    /// @param words describes one or more items with the same cause
    public static <T> Stream<Problem> byCause(List<T> items, Function<T, ?> cause, Function<List<T>, Problem> words) {
        return items.stream().collect(Collectors.groupingBy(cause, LinkedHashMap::new, Collectors.toList())).values().stream()
                .flatMap(same -> {
                    Function<List<Integer>, Problem> some = positions -> words.apply(positions.stream().map(same::get).toList());
                    return IntStream.range(0, same.size()).mapToObj(i -> some.apply(List.of(i)).sharing(new SharedCause(i, some)));
                });
    }

    private Problem sharing(SharedCause cause) {
        return new Problem(message, subjects, because, fixes, severity, meant, part, caseId, target, Optional.of(cause));
    }

    public Problem {
        subjects = List.copyOf(subjects);
        because = List.copyOf(because);
        fixes = List.copyOf(fixes);
    }

    public static Problem of(String message, List<ElementId> subjects) {
        return new Problem(message, subjects, List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                FindingTarget.of(subjects), Optional.empty());
    }

    public static Problem of(String message, ElementId... subjects) {
        return of(message, List.of(subjects));
    }

    /// With one more fact that it follows from.
    public Problem because(String fact) {
        return with(appended(because, fact), fixes, severity, meant);
    }

    /// With more facts that it follows from.
    public Problem because(List<String> facts) {
        return with(Stream.concat(because.stream(), facts.stream()).toList(), fixes, severity, meant);
    }

    /// With one more remedy.
    ///
    /// @param label a verb and its object
    public Problem fix(String label, Edit edit) {
        return with(because, appended(fixes, new Fix(label, edit, false)), severity, meant);
    }

    /// With a remedy whose edit names it.
    public Problem fix(Edit edit) {
        return fix(edit.label(), edit);
    }

    /// With one more of the answers between which a person has to choose: nothing says which node is to survive, an administrator may
    /// have meant what is there, or the remedy needs work outside of the files.
    public Problem choice(String label, Edit edit) {
        return with(because, appended(fixes, new Fix(label, edit, true)), severity, meant);
    }

    /// With an answer whose edit names it.
    public Problem choice(Edit edit) {
        return choice(edit.label(), edit);
    }

    /// With what was probably meant and cannot be offered. It shows which other findings have the same cause.
    public Problem meant(Edit edit) {
        return with(because, fixes, severity, Optional.of(edit));
    }

    public Problem as(Severity other) {
        return with(because, fixes, Optional.of(other), meant);
    }

    /// With the id of its case, which selects the items of *Why* and *Remedy* on the rule's page.
    public Problem withCase(String id) {
        return new Problem(message, subjects, because, fixes, severity, meant, mapped(each -> each.withCase(id)), Optional.of(id), target,
                shared);
    }

    /// Concerning an option of the first subject, or of the cluster if there is no subject.
    public Problem at(String option) {
        return concerning(subjects.stream().findFirst(), Optional.of(option), Optional.empty());
    }

    /// The same for an option that can occur several times, such as the timeout of an operation.
    public Problem at(String option, String value) {
        return concerning(subjects.stream().findFirst(), Optional.of(option), Optional.of(value));
    }

    /// Concerning a name or an address in the first subject, whichever option contains it.
    public Problem atValue(String value) {
        return concerning(subjects.stream().findFirst(), Optional.empty(), Optional.of(value));
    }

    /// Concerning an operation of the first subject.
    public Problem atOperation(String name) {
        return at(FindingTarget.OPERATION, name);
    }

    /// Concerning an option of the cluster, although it has subjects.
    public Problem atCluster(String option) {
        return concerning(Optional.empty(), Optional.of(option), Optional.empty());
    }

    /// Concerning a [FindingTarget#GOAL], [FindingTarget#SCENARIO] or [FindingTarget#INTENTION].
    public Problem atRequirement(String section, String entry) {
        return concerning(Optional.empty(), Optional.of(section), Optional.of(entry));
    }

    private Problem concerning(Optional<ElementId> object, Optional<String> option, Optional<String> value) {
        return new Problem(message, subjects, because, fixes, severity, meant,
                mapped(each -> each.concerning(object.flatMap(_ -> each.subjects.stream().findFirst()), option, value)), caseId,
                new FindingTarget(object, option, value), shared);
    }

    private Optional<Function<Predicate<ElementId>, Optional<Problem>>> mapped(UnaryOperator<Problem> change) {
        return part.map(split -> which -> split.apply(which).map(change));
    }

    private Problem with(List<String> facts, List<Fix> answers, Optional<Severity> judged, Optional<Edit> intended) {
        return new Problem(message, subjects, facts, answers, judged, intended, Optional.empty(), caseId, target, shared);
    }

    Finding finding(Rule rule, Severity judged) {
        return new Finding(rule.id(), judged, message, subjects, because, fixes, meant, part.isPresent(), caseId, target,
                rule.traits(this), List.of(), Optional.empty());
    }

    private static <T> List<T> appended(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
