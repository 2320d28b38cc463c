package org.quorate.rules;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.analysis.work.LongWork;
import org.quorate.compose.consequences.Consequences;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Settings;
import org.quorate.model.Topology;
import org.quorate.model.edit.EditPath;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.search.SearchLimits;

/// Holds a design against the rules. How bad a problem is, is settled here: the design's settings, else the rule for this
/// problem, else the rule's page. What settings switch off or accept is muted, not hidden.
public final class Checker {

    private static final String OFF = "off";

    private static final class KeptChecks {
        private final Map<Rule, Lazy<CheckResult>> byRule = new ConcurrentHashMap<>();
    }

    private final Rules rules;
    private final Map<String, String> severities;
    private final Supplier<LocalDate> today;
    private final Map<String, String> agents;
    private final boolean isForCluster;
    private final SearchLimits limits;
    private final EditPath editPath;

    public Checker(Rules rules) {
        this(rules, Map.of(), LocalDate::now);
    }

    /// @param severities what counts where the design's settings say nothing of a rule: `error`, `warning`, `info` or `off`
    /// @param today      the day on which waivers are judged
    public Checker(Rules rules, Map<String, String> severities, Supplier<LocalDate> today) {
        this(rules, severities, today, Map.of(), false, SearchLimits.DEFAULT, Consequences.PLAIN);
    }

    private Checker(Rules rules, Map<String, String> severities, Supplier<LocalDate> today, Map<String, String> agents,
            boolean isForCluster, SearchLimits limits, EditPath editPath) {
        this.editPath = editPath;
        this.limits = limits;
        this.isForCluster = isForCluster;
        this.agents = agents;
        this.rules = rules;
        this.severities = Map.copyOf(severities);
        this.today = today;
    }

    /// The same with descriptions of the user's own agents, in the format of the agent catalogue.
    public Checker withAgents(Map<String, String> own) {
        return new Checker(rules, severities, today, own, isForCluster, limits, editPath);
    }

    /// The same for the files of a cluster, without the rules that apply only to designs.
    public Checker forCluster() {
        return new Checker(rules, severities, today, agents, true, limits, editPath);
    }

    /// The same without a limit on the search for failures.
    public Checker exhaustive() {
        return new Checker(rules, severities, today, agents, isForCluster, SearchLimits.EXHAUSTIVE, editPath);
    }

    /// The same with the path on which fixes and advice are tried and applied.
    public Checker withEditPath(EditPath path) {
        return new Checker(rules, severities, today, agents, isForCluster, limits, path);
    }

    public EditPath editPath() {
        return editPath;
    }

    /// Returns the descriptions of the user's own agents.
    public Map<String, String> agents() {
        return agents;
    }

    /// The design with the user's own agents, so that its facts and predictions know them too.
    public Design described(Design design) {
        return agents.isEmpty() ? design : design.withTopology(design.topology().withOwnAgents(agents));
    }

    /// Rules check the design, so their findings do not depend on the start state.
    private Facts described(Design design, Facts facts) {
        if (agents.isEmpty() || facts.topology().ownAgents().equals(agents)) {
            return facts.withoutStatus();
        }
        Topology topology = described(design).topology();
        return facts.keep(Facts.class, agents,
                () -> facts.wantsFixes() ? Facts.of(topology, Optional.empty()) : Facts.withoutFixes(topology, Optional.empty()));
    }

    /// Whether settings may give it to a rule.
    public static boolean isSeverity(String word) {
        return word.equals(OFF) || Severity.parse(word).isPresent();
    }

    /// What is judged by.
    public Rules rules() {
        return rules;
    }

    public CheckResult check(Design design) {
        return check(design, Facts.of(design.topology()));
    }

    /// @param facts of the design's topology, for callers that have them already
    public CheckResult check(Design design, Facts facts) {
        return check(design, facts, _ -> true);
    }

    /// The same with some of the rules, chosen by id.
    public CheckResult check(Design design, Facts facts, Predicate<String> only) {
        return together(LongWork.map("checking", rules.checks().stream().filter(rule -> only.test(rule.id())).toList(),
                keptChecks(design, facts)));
    }

    /// The same on all processors, for somebody who waits for it.
    public CheckResult checkInParallel(Design design, Facts facts) {
        return together(LongWork.mapInParallel("checking", rules.checks(), keptChecks(design, facts)));
    }

    /// The result of each rule is kept with the facts, so that the verdicts, the advisor and the report start from the window's findings.
    /// A profile creates its custom rules each time that it is read, so they run again. Rules that read no goals get a design without
    /// goals and scenarios, so their results also serve for other goals.
    private Function<Rule, CheckResult> keptChecks(Design written, Facts plain) {
        Design design = described(written);
        Facts facts = described(written, plain);
        Function<Rule, CheckResult> withGoals = keptFor(design, facts);
        Function<Rule, CheckResult> withoutGoals = keptFor(design.withGoals(List.of()).withScenarios(List.of()), facts);
        return rule -> rules.isCustom(rule) || isOmitted(rule) ? check(rule, design, facts)
                : marked((readsGoals(rule) ? withGoals : withoutGoals).apply(rule), rule, design, facts);
    }

    private Function<Rule, CheckResult> keptFor(Design design, Facts facts) {
        Map<Rule, Lazy<CheckResult>> kept = facts.keep(KeptChecks.class, inputs(design), KeptChecks::new).byRule;
        return rule -> kept.computeIfAbsent(rule, _ -> new Lazy<>(() -> apply(rule, design, facts))).get();
    }

    private static boolean readsGoals(Rule rule) {
        return rule instanceof RequirementRule || rule.declaration().readsGoals;
    }

    /// Returns all that a built-in rule reads, apart from the facts.
    private Object inputs(Design design) {
        return List.of(rules.ids(), severities, today.get(), design.info(), design.settings(), design.goals(), design.scenarios());
    }

    /// Returns a value that is equal only if the findings and verdicts for the same facts are.
    Object resultKey(Design design) {
        return List.of(inputs(design), rules, agents, isForCluster, limits);
    }

    private boolean isOmitted(Rule rule) {
        return isForCluster && !rule.declaration().appliesToClusters;
    }

    SearchLimits limits() {
        return limits;
    }

    LocalDate today() {
        return today.get();
    }

    /// Returns the findings that can change a verdict.
    GoalDoubts doubts(Design design, Facts facts) {
        CheckResult checked = check(design, facts, id -> GoalDoubts.mayCount(rules.check(id).orElseThrow(), Severity.ERROR, rules, facts));
        List<GoalDoubts.Known> doubts = withUsualSeverities(checked, design, facts).stream()
                .filter(each -> rules.check(each.finding().rule())
                        .filter(rule -> GoalDoubts.counts(rule, each.finding().severity(), rules, facts)).isPresent())
                .sorted(Comparator.comparing((GoalDoubts.Known each) -> each.acceptance().isPresent())
                        .thenComparing(GoalDoubts.Known::finding, worstFirst()))
                .toList();
        List<Settings.Waiver> waivers = design.settings().waivers().stream().filter(each -> !each.hasEnded(today.get())).toList();
        return new GoalDoubts(described(design, facts), rules, doubts, waivers);
    }

    /// Returns the findings as they are without a team's severities and accepted risks. Advice thus stays advice, even if the team treats
    /// it as an error. A finding that these settings remove or downgrade counts as accepted.
    private List<GoalDoubts.Known> withUsualSeverities(CheckResult checked, Design design, Facts facts) {
        Settings settings = design.settings();
        List<Settings.Waiver> ofFindings = settings.waivers().stream().filter(each -> !each.rule().equals(GoalMiss.RULE)).toList();
        List<GoalDoubts.Known> known = new ArrayList<>(GoalDoubts.Known.in(checked));
        Set<String> affected = known.stream().map(each -> each.finding().rule()).filter(rule -> severity(rule, settings).isPresent())
                .collect(Collectors.toCollection(HashSet::new));
        if (ofFindings.size() < settings.waivers().size()) {
            rules.checks().stream().filter(rule -> rule instanceof RequirementRule && GoalDoubts.counts(rule, Severity.ERROR, rules, facts))
                    .forEach(rule -> affected.add(rule.id()));
        }
        known.removeIf(each -> affected.contains(each.finding().rule()));

        Checker plain = new Checker(rules, Map.of(), today, agents, isForCluster, limits, editPath);
        CheckResult usual = plain.check(design.withSettings(new Settings(ofFindings, Map.of())), facts, affected::contains);
        for (GoalDoubts.Known each : GoalDoubts.Known.in(usual)) {
            known.add(new GoalDoubts.Known(each.finding(), each.acceptance().or(() -> downgrade(each.finding(), checked, settings))));
        }
        return known;
    }

    /// Returns the reason why a finding is no longer reported with its usual severity.
    private Optional<String> downgrade(Finding usual, CheckResult checked, Settings settings) {
        Stream<Finding> reported = checked.findings().stream().filter(each -> each.id().equals(usual.id()));
        if (reported.anyMatch(each -> each.severity().compareTo(usual.severity()) <= 0)) {
            return Optional.empty();
        }
        Optional<Severity> milder =
                effectiveSeverity(usual.rule(), usual.severity(), settings).filter(severity -> severity.compareTo(usual.severity()) > 0);
        return disabled(usual, settings).map(CheckResult.Muted::reason)
                .or(() -> milder.map(severity -> "The rule is downgraded to %s.".formatted(severity.word())))
                .or(() -> Optional.of("The risk is accepted for a goal."));
    }

    /// Adds the findings about goals and scenarios to the result of [#check].
    CheckResult withGoals(CheckResult result, Design design, Facts facts, GoalMatrix matrix) {
        List<CheckResult> all = new ArrayList<>(List.of(UncoveredFailures.markedBeyondGoals(result, described(design, facts), matrix)));
        for (Rule rule : rules.checks()) {
            if (rule instanceof GoalRule goals) {
                all.add(WithheldQuotes.maskedIn(described(design, facts), each -> result(rule,
                        goals.misses(each, matrix, result.findings(), rules), goals.unknown(matrix), design.settings())));
            }
        }
        return together(all);
    }

    private CheckResult result(Rule rule, List<GoalRule.Miss> misses, List<CheckResult.Unjudged> unknown, Settings settings) {
        List<Finding> open = new ArrayList<>();
        List<CheckResult.Muted> muted = new ArrayList<>();
        for (GoalRule.Miss miss : misses) {
            Finding finding = judged(rule, miss.problem(), settings).with(miss.counterexample());
            disabled(finding, settings).or(() -> miss.waiver().map(each -> new CheckResult.Muted(finding, each.reason(), miss.waiver())))
                    .ifPresentOrElse(muted::add, () -> open.add(reminded(finding, settings)));
        }
        return new CheckResult(open, muted, isOff(rule.id(), settings) ? List.of() : unknown);
    }

    private CheckResult check(Rule rule, Design design, Facts facts) {
        return marked(apply(rule, design, facts), rule, design, facts);
    }

    private CheckResult marked(CheckResult result, Rule rule, Design design, Facts facts) {
        boolean hasOwnSeverity = severity(rule.id(), design.settings()).isPresent();
        return UncoveredFailures.markedIn(result, rule, design, facts, hasOwnSeverity);
    }

    private CheckResult apply(Rule rule, Design design, Facts facts) {
        return WithheldQuotes.maskedIn(facts,
                each -> unmasked(rule, each == facts ? design : design.withTopology(each.asWritten()), each));
    }

    private CheckResult unmasked(Rule rule, Design design, Facts facts) {
        if (isOmitted(rule)) {
            return new CheckResult(List.of(), List.of(), List.of());
        }
        Optional<CheckResult.Unjudged> missing = skipped(rule, design, facts);
        if (missing.isPresent()) {
            return new CheckResult(List.of(), List.of(), List.of(missing.get()));
        }
        List<Problem> open = new ArrayList<>();
        Map<Object, List<Problem>> byAcceptance = new LinkedHashMap<>();
        PossibleValues.Outcome outcome = PossibleValues.of(facts).compare(found(rule, design, facts),
                variant -> foundInVariant(rule, design.withTopology(variant.asWritten()), variant));
        outcome.certain().forEach(problem -> accepted(judged(rule, problem, design.settings()), design.settings())
                .ifPresentOrElse(each -> byAcceptance.computeIfAbsent(List.of(cause(problem), each.waiver().map(Waiving::terms)),
                        _ -> new ArrayList<>()).add(problem), () -> open.add(problem)));
        List<CheckResult.Muted> muted = byAcceptance.values().stream().map(same -> {
            CheckResult.Muted first = accepted(judged(rule, same.getFirst(), design.settings()), design.settings()).orElseThrow();
            return new CheckResult.Muted(merged(rule, same, design.settings()).findFirst().orElseThrow(), first.reason(), first.waiver());
        }).toList();
        return new CheckResult(merged(rule, open, design.settings()).map(finding -> reminded(finding, design.settings())).toList(), muted,
                outcome.decisive().isEmpty() ? List.of() : List.of(RequiredInputs.skippedFor(rule.id(), outcome.decisive())));
    }

    private static Object cause(Problem problem) {
        return problem.shared().<Object>map(SharedCause::words).orElseGet(Object::new);
    }

    /// Merges problems with the same cause. Waivers apply before this, so that merging never changes what they cover.
    private Stream<Finding> merged(Rule rule, List<Problem> open, Settings settings) {
        Map<Object, List<Problem>> byCause = new LinkedHashMap<>();
        open.forEach(problem -> byCause
                .computeIfAbsent(cause(problem), _ -> new ArrayList<>()).add(problem));
        return byCause.values().stream().map(same -> {
            List<Finding> parts = same.stream().map(problem -> judged(rule, problem, settings)).toList();
            List<SharedCause> causes = same.stream().flatMap(problem -> problem.shared().stream()).toList();
            return parts.size() == 1 ? parts.getFirst()
                    : judged(rule, causes.getFirst().words().apply(causes.stream().map(SharedCause::position).toList()), settings)
                            .withParts(parts);
        });
    }

    private List<Problem> foundInVariant(Rule rule, Design design, Facts variant) {
        return missing(rule, design, variant).isPresent() ? List.of() : found(rule, design, variant);
    }

    private CheckResult together(List<CheckResult> ofEachRule) {
        List<Finding> findings = new ArrayList<>();
        List<CheckResult.Muted> muted = new ArrayList<>();
        List<CheckResult.Unjudged> unjudged = new ArrayList<>();
        for (CheckResult result : ofEachRule) {
            findings.addAll(result.findings());
            muted.addAll(result.muted());
            unjudged.addAll(result.unjudged());
        }
        // both sorts are stable, so that within a rule the order stays that of the design
        findings.sort(worstFirst());
        muted.sort(Comparator.comparing(CheckResult.Muted::finding, worstFirst()));
        return new CheckResult(findings, muted, unjudged);
    }

    /// What some of the rules find, in no particular order.
    List<Finding> findings(Design written, Facts plain, Set<String> only) {
        Design design = described(written);
        Facts facts = described(written, plain);
        return rules.checks().stream().filter(rule -> only.contains(rule.id()))
                .flatMap(rule -> check(rule, design, facts).findings().stream()).toList();
    }

    private List<Problem> found(Rule rule, Design design, Facts facts) {
        try {
            return rule.check(facts, design, rules).flatMap(problem -> parts(rule, problem, design.settings())).toList();
        } catch (LinkageError missing) {
            if (rules.isCustom(rule)) {
                String fault = "uses a class or method that this release does not have (%s)".formatted(missing.getMessage());
                throw UnusableRulesException.of(rule, fault, missing);
            }
            throw missing;
        }
    }

    private static Optional<CheckResult.Unjudged> skipped(Rule rule, Design design, Facts facts) {
        return rule.declaration().inputs.lacking(rule.id(), facts)
                .or(() -> missing(rule, design, facts).map(reason -> new CheckResult.Unjudged(rule.id(), reason, rule.missingData(facts))));
    }

    private static Optional<String> missing(Rule rule, Design design, Facts facts) {
        return rule instanceof RequirementRule reader ? reader.missing(facts, new Requirements(facts, design)) : rule.missing(facts);
    }

    Comparator<Finding> worstFirst() {
        return Comparator.comparing(Finding::severity).thenComparing(finding -> finding.has(Trait.GENERAL_ADVICE))
                .thenComparing(finding -> rules.page(finding.rule()).flatMap(RulePage::harm).map(Harm::ordinal).orElse(Harm.values().length));
    }

    private Finding judged(Rule rule, Problem problem, Settings settings) {
        Severity severity = severity(rule.id(), settings).flatMap(Severity::parse)
                .or(problem::severity)
                .orElseGet(() -> rules.page(rule.id()).orElseThrow().severity());
        return problem.finding(rule, severity);
    }

    private Optional<String> severity(String rule, Settings settings) {
        return Optional.ofNullable(settings.severities().get(rule)).or(() -> Optional.ofNullable(severities.get(rule)));
    }

    private Optional<CheckResult.Muted> accepted(Finding finding, Settings settings) {
        return disabled(finding, settings).or(() -> waivers(finding, settings).filter(waiver -> !waiver.hasEnded(today.get())).findFirst()
                .map(waiver -> new CheckResult.Muted(finding, waiver.reason(), Optional.of(waiver))));
    }

    private Optional<CheckResult.Muted> disabled(Finding finding, Settings settings) {
        if (!isOff(finding.rule(), settings)) {
            return Optional.empty();
        }
        String where = settings.severities().containsKey(finding.rule()) ? "for this design" : "by the profile";
        return Optional.of(new CheckResult.Muted(finding, "The rule is disabled " + where + ".", Optional.empty()));
    }

    /// Applies the design's settings and the profile to the usual severity of a rule's finding; empty: the rule is disabled.
    public Optional<Severity> effectiveSeverity(String rule, Severity usual, Settings settings) {
        return isOff(rule, settings) ? Optional.empty() : Optional.of(severity(rule, settings).flatMap(Severity::parse).orElse(usual));
    }

    private boolean isOff(String rule, Settings settings) {
        return severity(rule, settings).filter(OFF::equals).isPresent();
    }

    /// A finding that comes back says so.
    private Finding reminded(Finding finding, Settings settings) {
        List<String> because = new ArrayList<>(finding.because());
        waivers(finding, settings).filter(waiver -> waiver.hasEnded(today.get())).findFirst()
                .ifPresent(ended -> because.add("The acceptance of this finding expired on %s%s%s".formatted(ended.until().orElseThrow(),
                ended.by().isEmpty() ? "" : " (accepted by " + ended.by() + ")", ended.reason().isEmpty() ? "." : ": " + ended.reason())));
        return finding.withBecause(because);
    }

    /// A waiver for one of several elements that are found together is for that one alone.
    private static Stream<Problem> parts(Rule rule, Problem whole, Settings settings) {
        List<Problem> parts = new ArrayList<>();
        Optional<Problem> rest = Optional.of(whole);
        for (Settings.Waiver waiver : settings.waivers()) {
            if (waiver.rule().equals(rule.id()) && waiver.object().isPresent()) {
                Predicate<ElementId> meant = waiver::covers;
                Optional<Problem> before = rest;
                before.flatMap(Problem::part).ifPresent(part -> part.apply(meant).ifPresent(parts::add));
                rest = before.flatMap(problem -> problem.part().map(part -> part.apply(meant.negate())).orElse(before));
            }
        }
        return Stream.concat(rest.stream(), parts.stream());
    }

    static Stream<Settings.Waiver> waivers(Finding finding, Settings settings) {
        return settings.waivers().stream().filter(waiver -> waiver.rule().equals(finding.rule()))
                .filter(waiver -> finding.counterexample().map(each -> each.risks().stream().anyMatch(risk -> risk.isCoveredBy(waiver)))
                        .orElseGet(() -> waiver.object().isEmpty() || finding.subjects().stream().anyMatch(waiver::covers)));
    }
}
