package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AttributeUse;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.PhysicalElement;
import org.quorate.simulate.quorum.VoteRules;

/// Decides whether a comparison simulates all that a difference can affect. It simulates placement and the outcome of failures. It
/// simulates no times, no behaviour of agents, no clock, and no change of a node attribute.
final class SimulatedChanges {

    private SimulatedChanges() {
    }

    static boolean includes(ObjectChange change, Facts before, Facts after) {
        if (change.element().isEmpty()) {
            return false;
        }
        for (Facts facts : List.of(before, after)) {
            Optional<Element> element = facts.topology().find(change.element().get());
            if (VoteRules.of(facts).refusal().isPresent() || !element.map(each -> isSimulated(each, facts)).orElse(true)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSimulated(Element element, Facts facts) {
        boolean readsFixedValues = AttributeUse.readBy(element).allMatch(name -> isFixed(name, facts));
        return switch (element) {
            case PhysicalElement _, ColocationSetConstraint _ -> true;
            case ColocationConstraint _ -> readsFixedValues;
            case LocationConstraint location -> readsFixedValues && location.discovery().isEmpty()
                    && location.rules().stream().flatMap(CibRule::dates).findAny().isEmpty();
            default -> false;
        };
    }

    private static boolean isFixed(String attribute, Facts facts) {
        return !attribute.startsWith("#health") && facts.toldAttributes().byAgent(attribute).isEmpty()
                && !facts.toldAttributes().unknown().contains(attribute);
    }
}
