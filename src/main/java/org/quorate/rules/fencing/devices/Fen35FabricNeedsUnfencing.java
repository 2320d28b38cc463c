package org.quorate.rules.fencing.devices;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Fen35FabricNeedsUnfencing extends BuiltInRule {

    Fen35FabricNeedsUnfencing() {
        super(declare("FEN-35").goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().map(FenceDevice::primitive)
                .filter(device -> facts.agent(device).is(AgentTrait.RESERVATION) && device.meta("provides")
                        .filter("unfencing"::equals).isEmpty())
                .map(device -> Problem.of(device.name() + " cuts nodes off from storage, but does not have provides=unfencing.",
                        device.id())
                        .at("provides")
                        .because("A fenced node that rejoins has no access to the storage, so its resources fail.")
                        .fix(Remedy.setMeta(device, "provides", "unfencing")));
    }
}
