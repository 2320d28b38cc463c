package org.quorate.cli;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.advice.Advice;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal;
import org.quorate.advice.SiteLinkAnswers;
import org.quorate.advice.Weakness;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.cabling.MissingSiteLinks.Pair;
import org.quorate.cli.output.AdviceText;
import org.quorate.cli.output.Display;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.cli.output.TextOutput;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Waiving;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.text.Groups;

/// Offers the advisor's proposals in `quorate fix`: first the plan for the goals, and later the advice for findings about failures.
final class AdviceQuestions {

    private final Streams streams;
    private final AskingDecision asking;
    private final Checker checker;
    private final TextOutput text;
    private final List<Weakness> skipped = new ArrayList<>();
    private final Set<Set<ElementId>> askedLinks = new HashSet<>();
    private final Set<FindingId> asked = new HashSet<>();

    AdviceQuestions(Streams streams, AskingDecision asking, Checker checker) {
        this.streams = streams;
        this.asking = asking;
        this.checker = checker;
        text = new TextOutput(streams.err(), streams.display().isVerbose() ? Display.PLAIN.verbose() : Display.PLAIN);
    }

    /// Asks about the site links that the goals need, and then about the plan. A plan can need more links, and a new link can fail.
    Design askAboutGoals(Design start) {
        Design planned = askAboutPlan(askAboutSiteLinks(start));
        Design linked = askAboutSiteLinks(planned);
        if (linked.equals(planned)) {
            return planned;
        }
        skipped.clear();
        return askAboutGoals(linked);
    }

    private Design askAboutSiteLinks(Design start) {
        DesignCheck check = DesignCheck.of(checker, start);
        if (asking.hasEnded() || MissingSiteLinks.of(check.facts()).all().isEmpty()) {
            return start;
        }
        List<Assumption> open = AlikeConditions.openIn(check.goals().cells()).stream()
                .filter(alike -> alike.fact() == MissingFact.SITE_LINKS).flatMap(alike -> alike.all().stream()).toList();
        Design design = start;
        for (List<Assumption> ofSite : Groups.of(open, Assumption::object)) {
            design = askAboutSite(new AlikeConditions(ofSite), check.facts(), design);
        }
        return design;
    }

    /// Asks once about each link. Accepting the assumption answers for all links of the site.
    private Design askAboutSite(AlikeConditions conditions, Facts facts, Design start) {
        Assumption condition = conditions.all().getFirst();
        Design design = start;
        for (Pair link : SiteLinkAnswers.of(facts, condition.object().orElseThrow())) {
            if (asking.hasEnded() || !askedLinks.add(Set.of(link.first().id(), link.second().id()))) {
                continue;
            }
            Edit edit = SiteLinkAnswers.edit(link);
            Fix yes = new Fix(edit.label(), edit, false);
            String question = "%s Met if %s. Is there a link between %s?".formatted(GoalMiss.RULE, conditions.clause(), link.names());
            Optional<Fix> chosen =
                    asking.ask(question, List.of(yes), _ -> List.of(), reason -> List.of(condition.acceptance(reason, "", Optional
                            .empty())));
            design = applied(GoalMiss.RULE, chosen, design);
            if (chosen.filter(answer -> !answer.equals(yes)).isPresent()) {
                break;
            }
        }
        return design;
    }

    /// Asks about each weakness that has not been skipped. The rest of a plan needs its earlier advice, so it is sought again after
    /// any other answer.
    private Design askAboutPlan(Design start) {
        Design design = start;
        List<PlanStep> taken = new ArrayList<>();
        boolean isInterrupted = false;
        boolean hasMore = true;
        while (hasMore && !asking.hasEnded()) {
            Plan plan = new Advisor(checker, design, Facts.of(design.topology())).forGoalsExcept(skipped);
            boolean hasCommonList = plan.steps().stream().filter(step -> step.cure().isPresent()).count() > 1;
            plan.summary().filter(_ -> skipped.isEmpty() || hasCommonList).ifPresent(text::line);
            hasMore = !plan.isComplete();
            for (PlanStep step : plan.steps()) {
                List<Fix> choices = choices(step.cure());
                new AdviceText(text).printChoice(step.rules(), step);
                Optional<Fix> chosen = asking.choose(choices, reason -> acceptance(step, reason));
                asking.notePlanQuestion();
                design = applied(step.rules(), chosen, design);
                step.proposals().forEach(proposal -> skipped.add(proposal.weakness()));
                boolean isTaken = chosen.filter(choices::contains).isPresent();
                if (isTaken) {
                    taken.add(step);
                }
                if (asking.hasEnded() || (step.cure().isPresent() && !isTaken)) {
                    isInterrupted = true;
                    hasMore = true;
                    break;
                }
            }
        }
        Plan applied = new Plan(taken.stream().flatMap(step -> step.advice().stream()).toList(), true);
        if (isInterrupted) {
            new AdviceText(text).printDifference(applied, taken);
        }
        return applied.withOpenWork(design);
    }

    private static List<Settings.Waiver> acceptance(PlanStep step, String reason) {
        List<Weakness> weaknesses = step.proposals().stream().map(Proposal::weakness).toList();
        List<Finding> errors = weaknesses.stream().flatMap(weakness -> weakness.errors().stream()).toList();
        Stream<Settings.Waiver> ofMisses =
                weaknesses.stream().flatMap(weakness -> weakness.misses().stream()).map(miss -> miss.acceptance(reason, "", Optional
                        .empty()));
        return Stream.concat(ofMisses, acceptance(errors, reason).stream()).distinct().toList();
    }

    /// Treats alike findings together.
    ///
    /// @param wanted selects the findings by their rule
    /// @param asks   false: safe advice is applied without a question
    Design adviseOnFindings(Design start, Predicate<String> wanted, boolean asks) {
        Design design = start;
        while (!asking.hasEnded()) {
            Facts facts = Facts.of(design.topology());
            Advisor advisor = new Advisor(checker, design, facts);
            List<Finding> open =
                    checker.check(design, facts, id -> wanted.test(id) && checker.rules().check(id).orElseThrow() instanceof OutageRule)
                            .findings().stream().filter(finding -> finding.has(Trait.ADVISED) && !asked.contains(finding.id())).toList();
            if (open.isEmpty()) {
                break;
            }
            List<Finding> alike = advisor.alike(open.getFirst(), open);
            alike.forEach(finding -> asked.add(finding.id()));
            String rule = alike.getFirst().rule();
            Optional<Proposal> first = advisor.forFinding(alike.getFirst(), open).proposals().stream().findFirst()
                    .filter(proposal -> skipped.stream().noneMatch(proposal.weakness()::overlaps));
            if (first.isPresent()) {
                Plan alone = new Plan(List.of(first.get()), true);
                List<Fix> choices = choices(alone.edit());
                design = applied(rule, asks ? askAboutFindings(alike, alone.steps().getFirst(), choices, design)
                        : ifSafe(rule, first.get(), choices), design);
            }
        }
        return design;
    }

    private Optional<Fix> askAboutFindings(List<Finding> alike, PlanStep step, List<Fix> choices, Design design) {
        asking.markEndOfPlan();
        new AdviceText(text).printChoice(alike.getFirst().rule(), step);
        if (!design.goals().isEmpty() && !choices.isEmpty() && step.proposals().getFirst().weakness().misses().isEmpty()) {
            text.field("     ", "Optional: " + Advice.BEYOND_GOALS);
        }
        return asking.choose(choices, reason -> acceptance(alike, reason));
    }

    private static List<Settings.Waiver> acceptance(List<Finding> findings, String reason) {
        return findings.stream().flatMap(finding -> Waiving.waivers(finding, reason, "", Optional.empty()).stream()).toList();
    }

    private Optional<Fix> ifSafe(String rule, Proposal proposal, List<Fix> choices) {
        if (proposal instanceof Advice advice && !advice.isUnsafe()) {
            return choices.stream().findFirst();
        }
        text.line("%s %s%s".formatted(rule, proposal.text(), proposal instanceof Advice ? " Use --ask to apply it anyway." : ""));
        return Optional.empty();
    }

    private static List<Fix> choices(Optional<Edit> change) {
        return change.stream().map(edit -> new Fix(edit.label(), edit, true)).toList();
    }

    private Design applied(String rule, Optional<Fix> chosen, Design design) {
        chosen.ifPresent(fix -> streams.notes().println(Terminal.line(rule + " " + fix.label())));
        return chosen.map(fix -> checker.editPath().completed(fix.edit(), design).apply(design)).orElse(design);
    }
}
