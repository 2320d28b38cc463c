package org.quorate.lesson;

import java.util.ArrayList;
import java.util.Comparator;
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
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// Says which goals of a lesson a design meets. Goals say what has to happen, so any design in which it does is right.
public final class Judge {

    /// the goal of every lesson, for intentions are always locked
    static final String UNFOUND = "a mistake from the starting design is not fixed yet";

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

    /// Returns the failure that shows the repair: one that the starting design does not survive, and preferably one that a question
    /// has shown. Empty if the lesson has no scenario that fits the design.
    public Optional<Replay> replay(Design repaired) {
        List<Scenario> missed = atStart.stream().filter(goal -> !goal.isMet()).flatMap(goal -> goal.scenario().stream()).toList();
        List<Scenario> candidates = new ArrayList<>();
        lesson.questions().reversed().forEach(question -> lesson.scenario(question.play()).ifPresent(candidates::add));
        candidates.addAll(lesson.scenarios());
        candidates.sort(Comparator.comparing(scenario -> !missed.contains(scenario)));
        WhatIf whatIf = WhatIf.of(Facts.of(repaired.topology()), Engine.BUILT_IN);
        for (Scenario scenario : candidates) {
            try {
                return Optional.of(new Replay(scenario, new PlayedScenario(whatIf, scenario).verdict()));
            } catch (UnclearEventException removed) {
                // A repair may remove an object that only a question names.
            }
        }
        return Optional.empty();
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
                findings.stream().filter(finding -> finding.severity().compareTo(lesson.goals().clean()) <= 0).toList(), checked, changed));
        lesson.goals().gone().forEach(rule -> {
            List<Finding> found = findings.stream().filter(finding -> keepsOpen(finding, rule)).toList();
            Optional<Finding> fault = Optional.ofNullable(planted.get(rule));
            goals.add(without(rule + " is fixed", found, checked, changed).of(rule, fault.map(Judge::message)));
        });
        lesson.goals().found().forEach(rule -> goals.add(
                Goal.of(rule + " is reported", findings.stream().anyMatch(finding -> finding.rule().equals(rule)),
                        "the rule reports nothing").of(rule, Optional.empty())
                        .risking(Consequence.ofTask("the task requires a finding of %s, and the design has none".formatted(rule)))));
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
            String names = Names.first(unplugged, MOST_NAMES);
            goals.add(Goal.of("every power supply is connected", unplugged.isEmpty(), "no power source is specified for " + names).asGuard()
                    .risking(new Consequence(Consequence.Rank.NEW_FINDING,
                            "any power failure may affect %s, because a power supply has no source".formatted(names))));
        }
        List<String> locked = locked(changed);
        String touched = Names.first(locked, MOST_NAMES);
        goals.add(Goal.of("locked objects are unchanged", locked.isEmpty(), touched + " changed").asGuard()
                .risking(Consequence.ofTask("the design changes %s, which the lesson locks".formatted(touched))));
        lesson.goals().changes().ifPresent(most -> goals.add(fewChanges(changed, most)));
        return goals;
    }

    private static Goal fewChanges(List<Thing> changed, int most) {
        String count = Count.of(changed.size(), "change");
        String names = Names.first(changed.stream().map(Thing::toString).toList(), MOST_NAMES);
        return Goal.of("at most " + Count.of(most, "change"), changed.size() <= most, count + ": " + names)
                .risking(Consequence.ofTask("the design has %s, and the task allows %d".formatted(count, most)));
    }

    /// Returns a goal that is met if there are no such findings.
    private Goal without(String text, List<Finding> findings, Checked checked, List<Thing> changed) {
        Set<String> told = new LinkedHashSet<>();
        List<Goal.Cause> causes = new ArrayList<>();
        List<Consequence> consequences = new ArrayList<>();
        for (Finding finding : findings) {
            // a learner who has touched a mistake has found it, and is told why it is still one
            boolean isHidden = lesson.areMistakesSought() && planted.containsKey(finding.rule())
                    && !(lesson.goals().gone().contains(finding.rule()) && isTouched(finding, checked.design(), changed));
            causes.add(new Goal.Cause(finding.id(), isHidden));
            told.add(isHidden ? UNFOUND : finding.rule() + " " + message(finding));
            consequences.add(isHidden ? Consequence.ofHiddenFinding(harm(finding.rule()))
                    : Consequence.ofFinding(finding, checker.rules().page(finding.rule()), !planted.containsKey(finding.rule()), checked
                            .facts()));
        }
        Goal goal = Goal.of(text, findings.isEmpty(), Names.first(List.copyOf(told), MOST_NAMES)).causedBy(causes);
        return consequences.stream().min(Comparator.comparing(Consequence::rank)).map(goal::risking).orElse(goal);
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
            String required = Count.of(count, kind.label());
            return Goal.of(required, present.size() == count, "the design has " + present.size())
                    .risking(Consequence.ofTask("the task requires %s, and the design has %d".formatted(required, present.size())));
        }
        List<String> missing = wanted.names().stream().filter(name -> !present.contains(name)).toList();
        String actual = "the design has no %s named %s".formatted(kind.label(), Names.first(missing, MOST_NAMES));
        return Goal.of("%s: %s".formatted(kind.label(), String.join(", ", wanted.names())), missing.isEmpty(), actual)
                .risking(Consequence.ofTask(actual));
    }

    private static Goal goal(Time time, int seconds, long millis) {
        String actual = millis < 0 ? "another node has the head start; a delay protects the target of the fence device"
                : "it is " + (millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms");
        String risk = "%s. %s must be at least %d s".formatted(time.risk(), Sentence.capitalised(time.subject()), seconds);
        return Goal.of("%s is at least %d s".formatted(time.subject(), seconds), millis >= seconds * 1000L, actual)
                .risking(new Consequence(Consequence.Rank.TIME, risk));
    }

    /// A design on which a scenario cannot be played misses all that it expects, so that a class has the same goals.
    private List<Goal> played(Scenario scenario, WhatIf whatIf, List<Goal> known) {
        if (scenario.expected().equals(Scenario.Expectation.NONE)) {
            return List.of();
        }
        try {
            PlayedScenario played = new PlayedScenario(whatIf, scenario);
            List<Goal> goals = new ArrayList<>();
            played.checks().forEach(check -> goals.add(Goal.of(scenario, check)));
            if (scenario.expected().within().isPresent() && !goals.stream().allMatch(Goal::isMet)) {
                // the time is the last check, and a cluster that recovers nothing is done soon
                goals.add(goals.removeLast().missed("the scenario's other goals must be met first"));
            }
            played.consequence(!lesson.areMistakesSought()).ifPresent(consequence -> goals.replaceAll(goal -> goal.risking(consequence)));
            return goals;
        } catch (UnclearEventException unclear) {
            String why = String.valueOf(unclear.getMessage());
            Consequence untested = new Consequence(Consequence.Rank.FAILURE,
                    "the scenario “%s” cannot be simulated. %s".formatted(scenario.name(), Sentence.withoutStop(why)));
            List<String> expected = known.stream().filter(goal -> goal.scenario().equals(Optional.of(scenario))).map(Goal::text).toList();
            return (expected.isEmpty() ? List.of(scenario.name() + ": the scenario can be simulated") : expected).stream()
                    .map(text -> Goal.of(text, false, why).risking(untested)).toList();
        }
    }
}
