package org.quorate.lesson;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.Severity;
import org.quorate.lesson.Contents.Thing;
import org.quorate.lesson.Goals.Wanted;
import org.quorate.model.Design;
import org.quorate.model.Equipment;
import org.quorate.model.Scenario;
import org.quorate.profile.Profiles;
import org.quorate.rules.Checker;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// Says which goals of a lesson a design meets. Goals say what has to happen, so any design in which it does is right.
public final class Judge {

    /// the goal of every lesson, for intentions are always locked
    static final String UNTOUCHED = "locked objects are unchanged";
    static final String PLUGGED = "every power supply is connected";
    private static final String UNFOUND = "a mistake from the starting design is not fixed yet";

    private static final int POINTS = 10;
    private static final int MOST_NAMES = 4;

    private final Lesson lesson;
    private final Design start;
    private final Contents contents;
    private final Checker checker = Profiles.forLessons();
    /// what each rule finds in the start, at first
    private final Map<String, Finding> planted;
    /// of all findings of the start
    private final Set<FindingId> startIds;
    private final List<Goal> atStart;

    /// @param start the design that learners begin with
    public Judge(Lesson lesson, Design start) {
        this.lesson = lesson;
        this.start = start;
        contents = Contents.of(start);
        Checked first = checked(start);
        planted = first.findings().stream().collect(Collectors.toMap(Finding::rule, finding -> finding, (one, _) -> one));
        startIds = first.findings().stream().map(Finding::id).collect(Collectors.toSet());
        atStart = goals(first, List.of());
    }

    private record Checked(Design design, Facts facts, List<Finding> findings) {}

    private Checked checked(Design learners) {
        // nobody is right because of a finding that was waived
        Design design = learners.withSettings(start.settings());
        Facts facts = Facts.of(design.topology());
        return new Checked(design, facts, checker.check(design, facts).findings());
    }

    public Score score(Design design) {
        Checked checked = checked(design);
        List<Goal> goals = goals(checked, atStart);
        Set<String> met = goals.stream().filter(Goal::isMet).map(Goal::text).collect(Collectors.toSet());
        Set<String> open = open();
        Set<String> broken = new HashSet<>();
        atStart.forEach(goal -> {
            if (goal.isMet() && !met.contains(goal.text())) {
                broken.add(goal.text());
            }
        });
        if (checked.findings().stream().anyMatch(this::isNewError)) {
            broken.add(lesson.goals().cleanly());
        }
        long reached = open.stream().filter(met::contains).count();
        boolean solved = goals.stream().allMatch(Goal::isMet);
        // all points are for those who are done
        long net = Math.min(reached - broken.size(), solved ? open.size() : open.size() - 1);
        return new Score(goals, (int) Math.max(0, POINTS * net), worth(),
                contents.changedTo(Contents.of(design)).size());
    }

    /// A clean design is a condition and brings no points of its own.
    private Set<String> open() {
        return atStart.stream().skip(1).filter(goal -> !goal.isMet()).map(Goal::text).collect(Collectors.toSet());
    }

    /// The points of a design that solves the lesson.
    public int worth() {
        return POINTS * open().size();
    }

    /// What was changed although the lesson wants it as it is.
    public List<String> locked(Design design) {
        return locked(contents.changedTo(Contents.of(design)));
    }

    private List<String> locked(List<Thing> changed) {
        return changed.stream().filter(thing -> thing.isLocked(lesson.lock())).map(Thing::toString).toList();
    }

    private boolean isNewError(Finding finding) {
        return finding.severity() == Severity.ERROR && !planted.containsKey(finding.rule());
    }

    /// A fault that has only become another error of its concern, or a warning of the same harm, is not mended. Mistakes that are counted
    /// stand each for itself.
    private boolean keepsOpen(Finding finding, String rule) {
        return finding.rule().equals(rule)
                || !lesson.areMistakesSought() && (isNewError(finding) || isNewWarningLike(finding, rule))
                        && finding.rule().startsWith(rule.substring(0, rule.indexOf('-') + 1));
    }

    private boolean isNewWarningLike(Finding finding, String rule) {
        return finding.severity() == Severity.WARNING && !planted.containsKey(finding.rule()) && harm(finding.rule()).equals(harm(rule));
    }

    private Optional<Harm> harm(String rule) {
        return checker.rules().page(rule).flatMap(RulePage::harm);
    }

    /// @param known the goals of the start
    private List<Goal> goals(Checked checked, List<Goal> known) {
        Design design = checked.design();
        Facts facts = checked.facts();
        List<Finding> findings = checked.findings();
        List<Goal> goals = new ArrayList<>();
        List<Thing> changed = contents.changedTo(Contents.of(design));
        goals.add(without(lesson.goals().cleanly(),
                findings.stream().filter(finding -> finding.severity().compareTo(lesson.goals().clean()) <= 0).toList(), design, changed));
        lesson.goals().gone().forEach(rule -> {
            List<Finding> found = findings.stream().filter(finding -> keepsOpen(finding, rule)).toList();
            // a fault that remains is shown with its present numbers
            Optional<Finding> fault = found.stream().filter(finding -> finding.rule().equals(rule) && isFault(finding)).findFirst()
                    .or(() -> Optional.ofNullable(planted.get(rule)));
            goals.add(without(rule + " is fixed", found, design, changed).of(rule, fault.map(Judge::message)));
        });
        lesson.goals().found().forEach(rule -> goals.add(
                Goal.of(rule + " is reported", findings.stream().anyMatch(finding -> finding.rule().equals(rule)),
                        "the rule reports nothing").of(rule,
                                Optional.empty())));
        lesson.goals().have().forEach((kind, wanted) -> goals.add(goal(kind, wanted, kind.in(design.topology()))));
        lesson.goals().least().forEach((time, seconds) -> goals.add(goal(time, seconds, time.millis(facts))));
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        lesson.scenarios().forEach(scenario -> goals.addAll(played(scenario, whatIf, known)));
        List<Equipment> plugged = start.topology().all(Equipment.class).filter(Judge::isPlugged).toList();
        if (!plugged.isEmpty()) {
            // a supply that hangs on nothing never fails
            List<String> unplugged = plugged.stream().flatMap(thing -> design.topology().find(thing.id(), Equipment.class).stream())
                    .filter(thing -> !isPlugged(thing)).map(Equipment::name).toList();
            if (!unplugged.isEmpty()) {
                Set<String> open = known.stream().filter(goal -> !goal.isMet()).map(Goal::text).collect(Collectors.toSet());
                goals.replaceAll(
                        goal -> open.contains(goal.text()) ? goal.missed("connect every power supply to a PDU or power feed first") : goal);
            }
            goals.add(Goal.of(PLUGGED, unplugged.isEmpty(),
                    "no power source is specified for " + Names.first(unplugged, MOST_NAMES)));
        }
        List<String> locked = locked(changed);
        goals.add(Goal.of(UNTOUCHED, locked.isEmpty(), Names.first(locked, MOST_NAMES) + " changed"));
        lesson.goals().changes().ifPresent(most -> goals.add(Goal.of("at most " + Count.of(most, "change"), changed.size() <= most,
                "%s: %s".formatted(Count.of(changed.size(), "change"),
                        Names.first(changed.stream().map(Thing::toString).toList(), MOST_NAMES)))));
        return goals;
    }

    /// Returns a goal that is met if there are no such findings.
    private Goal without(String text, List<Finding> findings, Design design, List<Thing> changed) {
        Set<String> told = new LinkedHashSet<>();
        List<Goal.Cause> causes = new ArrayList<>();
        for (Finding finding : findings) {
            // a learner who has touched a mistake has found it, and is told why it is still one
            boolean isHidden = lesson.areMistakesSought() && planted.containsKey(finding.rule())
                    && !(lesson.goals().gone().contains(finding.rule()) && isTouched(finding, design, changed));
            causes.add(new Goal.Cause(finding.id(), isFault(finding), isHidden));
            told.add(isHidden ? UNFOUND : finding.rule() + " " + message(finding));
        }
        return Goal.of(text, findings.isEmpty(), Names.first(List.copyOf(told), MOST_NAMES)).causedBy(causes);
    }

    private boolean isFault(Finding finding) {
        return Optional.ofNullable(planted.get(finding.rule())).filter(first -> first.id().equals(finding.id())).isPresent();
    }

    /// Whether the finding is new, or the learner has changed the object or the cluster option that it concerns.
    private boolean isTouched(Finding finding, Design design, List<Thing> changed) {
        FindingTarget target = finding.target();
        return !startIds.contains(finding.id()) || target.object()
                .map(id -> !start.topology().elements().find(id).equals(design.topology().elements().find(id)))
                .orElseGet(() -> changed.stream().map(Thing::name).anyMatch(name -> target.option().equals(Optional.of(name))));
    }

    private static String message(Finding finding) {
        return Sentence.withoutStop(finding.message());
    }

    private static boolean isPlugged(Equipment thing) {
        return !thing.supplies().isEmpty() && thing.supplies().stream().allMatch(supply -> supply.source().isPresent());
    }

    private static Goal goal(Goals.Kind kind, Wanted wanted, List<String> present) {
        if (wanted.count().isPresent()) {
            int count = wanted.count().get();
            return Goal.of(Count.of(count, kind.label()), present.size() == count, "the design has " + present.size());
        }
        List<String> missing = wanted.names().stream().filter(name -> !present.contains(name)).toList();
        return Goal.of("%s: %s".formatted(kind.label(), String.join(", ", wanted.names())), missing.isEmpty(),
                "the design has no %s named %s".formatted(kind.label(), Names.first(missing, MOST_NAMES)));
    }

    private static Goal goal(Time time, int seconds, long millis) {
        return Goal.of("%s is at least %d s".formatted(time.subject(), seconds), millis >= seconds * 1000L,
                millis < 0 ? "another node has the head start; a delay protects the target of the fence device"
                        : "it is " + (millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms"));
    }

    /// A design on which a scenario cannot be played misses all that it expects, so that a class has the same goals.
    private static List<Goal> played(Scenario scenario, WhatIf whatIf, List<Goal> known) {
        if (scenario.expected().equals(Scenario.Expectation.NONE)) {
            return List.of();
        }
        try {
            List<Goal> goals = new ArrayList<>();
            for (ScenarioRun.Check check : ScenarioRun.of(whatIf, scenario).checks()) {
                goals.add(new Goal(scenario.name() + ": " + check.expected(), check.actual(), Optional.empty(), Optional.of(scenario),
                        Optional.empty()));
            }
            if (scenario.expected().within().isPresent() && !goals.stream().allMatch(Goal::isMet)) {
                // the time is the last check, and a cluster that recovers nothing is done soon
                goals.add(goals.removeLast().missed("the scenario's other goals must be met first"));
            }
            return goals;
        } catch (UnclearEventException unclear) {
            List<String> expected = known.stream().filter(goal -> goal.scenario().equals(Optional.of(scenario))).map(Goal::text).toList();
            return (expected.isEmpty() ? List.of(scenario.name() + ": the scenario can be simulated") : expected).stream()
                    .map(text -> Goal.of(text, false, String.valueOf(unclear.getMessage()))).toList();
        }
    }
}
