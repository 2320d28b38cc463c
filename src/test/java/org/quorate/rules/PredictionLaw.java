package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.hardware.Part;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// No prediction passes over an error: it shows its harm, or names it as a doubt. [RuleVerdict] asks this of every design with which a rule
/// is tested, and so of all rules.
final class PredictionLaw {

    private static final Rules RULES = RuleCatalogue.standard();

    private PredictionLaw() {
    }

    static void hold(Design design, List<Finding> findings) {
        for (Finding error : findings.stream().filter(finding -> finding.severity() == Severity.ERROR).toList()) {
            boolean isNamed = !Doubts.among(List.of(error), RULES, Facts.of(design.topology())).isEmpty();
            assertThat(isNamed || isShown(Facts.of(design.topology()), error))
                    .as("predictions name or show %s %s", error.rule(), error.message()).isTrue();
        }
    }

    private static boolean isShown(Facts facts, Finding error) {
        if (!RULES.goalImpact(error).isDoubt()) {
            return RULES.goalImpact(error) != GoalImpact.KNOWN_FAULT || !KnownFaults.of(facts).isEmpty();
        }
        WhatIf whatIf = WhatIf.of(facts);
        // a single node has nobody to be fenced by, or to be parted from
        return whatIf.refusal().isPresent() || facts.nodes().all().size() < 2
                || switch (RULES.check(error.rule()).orElseThrow().coverage(facts)) {
                    case FENCING -> failures(facts, whatIf).stream().anyMatch(failure -> !failure.unfenceable().isEmpty());
                    case QUORUM -> failures(facts, whatIf).stream().anyMatch(failure -> !failure.quorate());
                    case DANGER -> facts.nodes().clusterNodes().stream().anyMatch(
                            node -> !whatIf.next(whatIf.running(), List.of(new Event.Fail(Part.of(node.element())))).warnings().isEmpty());
                    case PLACEMENT -> !Placement.estimate(facts).idle().isEmpty();
                    case OPERATION -> facts.nodes().clusterNodes().stream()
                            .flatMap(node -> whatIf.next(whatIf.running(), List.of(new Event.Standby(node.name(), true))).timeline()
                                    .stream())
                            .anyMatch(step -> step.ending() == TimelineStep.Ending.IN_VAIN);
                    case NOT_NEEDED -> true;
                    case NONE, NOT_EVEN_INFO, WARNINGS -> false;
                };
    }

    private static List<SweepResult.Failure> failures(Facts facts, WhatIf whatIf) {
        SingleFailures singles = SingleFailures.of(whatIf);
        return Stream.concat(Sweep.of(facts, whatIf, true).candidates().stream(),
                facts.nodes().all().stream().map(node -> Part.of(node.element())))
                .map(part -> singles.result(new Event.Fail(part))).toList();
    }
}
