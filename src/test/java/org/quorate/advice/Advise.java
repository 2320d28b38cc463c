package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.advice.cure.Trouble;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Asks the advisor.
public final class Advise {

    public static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private Advise() {
    }

    public static Advisor advisor(Design design) {
        return new Advisor(CHECKER, design, Facts.of(design.topology()));
    }

    public static Plan goals(Design design) {
        return advisor(design).forGoals();
    }

    /// Returns the first proposal of the plan, which must be advice.
    public static Advice first(Design design) {
        Proposal proposal = goals(design).proposals().getFirst();
        assertThat(proposal).as(proposal.text()).isInstanceOf(Advice.class);
        return (Advice) proposal;
    }

    /// @param steps `host1 host2 then return:host1`
    public static Plan scenario(Design design, String steps) throws UnclearEventException {
        return advisor(design).forScenario(instants(design, steps));
    }

    static List<List<Event>> instants(Design design, String steps) throws UnclearEventException {
        List<List<String>> words = Stream.of(steps.split(" then ")).map(step -> List.of(step.split(" "))).toList();
        return WhatIf.of(Facts.of(design.topology())).words().instants(words);
    }

    /// Returns the advice for the first finding of a rule.
    public static Plan finding(Design design, String rule) {
        List<Finding> findings = CHECKER.check(design).findings();
        return advisor(design).forFinding(findings.stream().filter(each -> each.rule().equals(rule)).findFirst().orElseThrow(), findings);
    }

    /// Lets a test give one step to a cure, whatever its cause.
    public static Trouble trouble(Design design, List<Event> events) {
        CheckedDesign checked = DesignCheck.of(CHECKER, design);
        WhatIf whatIf = WhatIf.of(checked.facts());
        List<Outcome> outcomes = whatIf.play(List.of(events));
        CauseChain cause = new CauseChain(List.of(), new CauseChain.Root(CauseChain.Kind.QUORUM, List.of()), "", "");
        return new Trouble(checked, design, whatIf, outcomes, cause);
    }
}
