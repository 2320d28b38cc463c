package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;

final class Fen35FabricNeedsUnfencing extends BuiltInRule {

    Fen35FabricNeedsUnfencing() {
        super(declare("FEN-35").goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> reserving = facts.fencing().devices().stream().map(FenceDevice::primitive)
                .filter(device -> facts.agent(device).is(AgentTrait.RESERVATION)).toList();
        return Stream.concat(undeclared(reserving), reserving.stream().flatMap(device -> replaced(device).stream()));
    }

    private static Optional<Problem> replaced(Primitive device) {
        String parameter = "pcmk_on_action";
        return device.parameter(parameter).filter(action -> !action.matches("(?i)on|enable"))
                .map(action -> Problem.of("%s cannot unfence a node, because it has %s=%s.".formatted(device.name(), parameter, action),
                        device.id()).withCase("replaced-action").at(parameter)
                        .because("No node is registered on the disks, so resources do not start or cannot be fenced off.")
                        .choice(ResourceRemedy.setParameter(device, parameter, "on")));
    }

    private static Stream<Problem> undeclared(List<Primitive> devices) {
        return devices.stream().filter(device -> device.meta("provides").filter("unfencing"::equals).isEmpty())
                .map(device -> Problem.of(device.name() + " cuts nodes off from storage, but does not have provides=unfencing.",
                        device.id())
                        .at("provides")
                        .because("A fenced node that rejoins has no access to the storage, so its resources fail.")
                        .fix(Remedy.setMeta(device, "provides", "unfencing")));
    }
}
