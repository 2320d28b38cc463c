package org.quorate.simulate.goal.search;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.sweep.SweepAssumptions;

/// Names the data without which a kind of failure cannot be checked.
final class MissingHardware {

    private final Facts facts;
    private final Topology topology;

    MissingHardware(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
    }

    /// Returns a gap if the design has no object that could fail, or that could be the answer to a missing fact.
    Optional<GoalGap> of(FailureKind kind) {
        Optional<GoalGap> own = switch (kind) {
            case CRASH, NODES, COLD_START -> Optional.empty();
            case HOST, RETURN -> SweepAssumptions.of(facts).hosts().stream().findFirst().map(text -> new GoalGap("no hypervisor", text));
            case NETWORK -> none(Switch.class, "switches").filter(_ -> !new SwitchUsers(facts).withoutFenceDevices().isEmpty()
                    || facts.nodes().clusterNodes().isEmpty());
            case POWER -> none(PowerFeed.class, "feeds").flatMap(_ -> none(Pdu.class, "PDUs"))
                    .map(_ -> new GoalGap("no power source", "The design has no power feeds or PDUs."));
            case STORAGE -> none(SharedStorage.class, "storage");
            case RACK -> none(Rack.class, "racks");
            case SITE -> none(Site.class, "sites");
        };
        return own.or(() -> Gap.of(facts).stream().filter(gap -> kind != FailureKind.CRASH && gap.option().equals(Gap.FENCE_DEVICES))
                .findFirst().map(_ -> new GoalGap("no fence devices", "The fence devices are unknown. Add them to the design.")));
    }

    private Optional<GoalGap> none(Class<? extends Element> type, String plural) {
        return topology.all(type).findAny().isPresent() ? Optional.empty()
                : Optional.of(new GoalGap("no " + plural, "The design has no %s.".formatted(plural)));
    }
}
