package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.Changes;
import org.quorate.simulate.prevention.Candidate.Effort;

/// Moves a qnetd host that is down because of its location. No location helps if the host itself fails.
final class MoveQuorumDevice implements Countermeasure {

    @Override
    public String kind() {
        return "another location for the qnetd host";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.topology().quorumDevice().stream()
                .filter(device -> AddQuorumDevice.canHelp(trouble) && trouble.facts().endpoints().place(device).isPresent())
                .filter(device -> !trouble.outage().works(device.id()) && !trouble.outage().failed().contains(Part.of(device.id())))
                .map(device -> moving(device, trouble)).toList();
    }

    private static Candidate moving(QuorumDevice device, Trouble trouble) {
        Optional<Element> place = AddQuorumDevice.third(trouble);
        return Candidate.of("Run the qnetd host %s %s".formatted(device.name(), AddQuorumDevice.where(trouble, place)),
                Optional.of(device.id()), Effort.MACHINE,
                design -> Changes.element(design, device.id(), QuorumDevice.class, each -> each.withPlace(place.map(Element::id))))
                .withCaveat(AddQuorumDevice.INDEPENDENT);
    }
}
