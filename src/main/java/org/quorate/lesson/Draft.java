package org.quorate.lesson;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Scenario;
import org.quorate.profile.Profiles;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.sweep.SweepResult.Failure;

/// What can be asked of those who mend a design: the goals that a design with a fault misses, and the same without it meets. The texts are
/// the author's.
///
/// @param scenarios single failures that end better without the fault
/// @param gone      rules that find something only with it, errors first
public record Draft(List<Scenario> scenarios, List<String> gone) {

    private static final int MOST_SCENARIOS = 3;
    private static final int MINUTES = 8;

    public Draft {
        scenarios = List.copyOf(scenarios);
        gone = List.copyOf(gone);
    }

    /// What the author writes.
    ///
    /// @param seen     what there is to see
    /// @param why      what is said after the answer to the question; may be empty
    /// @param task     what is to be reached
    /// @param hints    the last one says what to do
    /// @param remember what stays afterwards
    public record Texts(String title, String learn, String seen, String why, String task, List<String> hints, String remember) {

        /// to be replaced in the file
        private static final Texts BLANK = new Texts("TITLE", "ONE SENTENCE", "WHAT IS SEEN", "WHY IT IS SO", "WHAT TO REACH",
                List.of("WHERE TO LOOK", "WHAT TO DO"), "WHAT TO REMEMBER");

        public Texts {
            hints = List.copyOf(hints);
        }

        /// Whether a text is still as a draft has it.
        static boolean isUnwritten(String text) {
            return text.endsWith(BLANK.why) || BLANK.hints.contains(text)
                    || List.of(BLANK.title, BLANK.learn, BLANK.seen, BLANK.task, BLANK.remember).contains(text);
        }
    }

    /// @throws IllegalArgumentException if nothing tells the two apart that could be a goal
    public static Draft of(Design broken, Design good) {
        Facts facts = Facts.of(broken.topology());
        Map<String, Failure> better = failures(good);
        List<Scenario> scenarios = new ArrayList<>();
        failures(broken).forEach((name, failure) -> Optional.ofNullable(better.get(name)).flatMap(other -> scenario(name, failure, other))
                .ifPresent(scenarios::add));
        List<String> gone = new ArrayList<>(rules(broken, facts));
        gone.removeAll(rules(good, Facts.of(good.topology())));
        if (scenarios.isEmpty() && gone.isEmpty()) {
            throw new IllegalArgumentException(
                    "No goals found: the first design has no additional finding, and no single failure affects it more."
                            + " Specify the faulty design first, then its corrected version.");
        }
        return new Draft(scenarios, gone);
    }

    /// The text of `lesson.yaml` with all rules and a few scenarios, its texts still to be written.
    public String text() {
        return new Draft(scenarios.stream().limit(MOST_SCENARIOS).toList(), gone).text(Texts.BLANK);
    }

    /// The text of `lesson.yaml`.
    public String text(Texts texts) {
        List<Step> steps = new ArrayList<>(List.of(new Step.Read(texts.seen())));
        question(texts.why()).ifPresent(steps::add);
        steps.add(new Step.Solve(texts.task()));
        return LessonText.print(new Lesson(texts.title(), MINUTES, texts.learn(), Optional.empty(), scenarios, steps,
                new Goals(gone, List.of(), Severity.ERROR, Map.of(), Optional.empty(), Map.of()), List.of(), List.of(), texts.hints(),
                texts.remember()));
    }

    private static Set<String> rules(Design design, Facts facts) {
        return Profiles.forLessons().check(design, facts).findings().stream().filter(finding -> finding.severity() != Severity.INFO)
                .sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::rule)).map(Finding::rule)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Map<String, Failure> failures(Design design) {
        SingleFailures singles = SingleFailures.of(Facts.of(design.topology()));
        Map<String, Failure> byName = new LinkedHashMap<>();
        singles.all().forEach(failure -> byName.putIfAbsent(singles.whatIf().words().of(failure.events().getFirst()), failure));
        return byName;
    }

    private static Optional<Scenario> scenario(String failed, Failure failure, Failure better) {
        List<String> saved = failure.down().stream().filter(service -> !better.down().contains(service)).sorted().toList();
        boolean isKept = better.quorate() && !failure.quorate();
        Map<String, String> runs = new LinkedHashMap<>();
        saved.forEach(service -> runs.put(service, Scenario.Expectation.ANY));
        return saved.isEmpty() && !isKept ? Optional.empty()
                : Optional.of(new Scenario(failed.replaceFirst("^[a-z]+:", "") + " fails", "", List.of(List.of(failed)),
                        new Scenario.Expectation(isKept ? Optional.of(true) : Optional.empty(), runs, List.of(), List.of(),
                                List.of())));
    }

    /// What learners are asked about the first scenario.
    ///
    /// @param why is said after the answer
    public Optional<Step.Ask> question(String why) {
        return scenarios.stream().findFirst().map(scenario -> question(scenario, why));
    }

    private static Step.Ask question(Scenario scenario, String why) {
        Optional<String> service = scenario.expected().runs().keySet().stream().findFirst();
        String then = ("Answer: {answer}. " + why).strip();
        return new Step.Ask(
                scenario.name() + ". " + service.map("Where does %s run afterwards?"::formatted).orElse("Does the cluster keep quorum?"),
                scenario.name(),
                service.map(name -> new Fact(Fact.Kind.RUNS, name)).orElse(new Fact(Fact.Kind.QUORATE, "")), then);
    }
}
