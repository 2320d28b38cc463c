package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.prevention.Candidate.Effort;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Management controllers that went dark with their hosts get power from elsewhere, so that they can confirm that the host is off.
///
/// Source: Pacemaker Explained, "Fence Devices": a device that shares its power with its target cannot tell
final class PowerController implements Countermeasure {

    @Override
    public String kind() {
        return "separate power for BMCs";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Host> hosts = trouble.unfenced().stream().flatMap(node -> trouble.topology().find(node.machine(), Host.class).stream())
                .filter(host -> host.controller().isPresent() && !trouble.outage().works(Part.controller(host.id())) && trouble.works(host.place())).toList();
        if (hosts.isEmpty()) {
            return List.of();
        }
        Source source = Source.in(Optional.empty(), hosts.getFirst().supplies(), trouble);
        return List.of(Candidate.of("Power the %s of %s from %s".formatted(Count.form(hosts.size(), "BMC", "BMCs"), Names.listed(hosts.stream().map(Element::name).toList(), 3), source.name()),
                Optional.of(hosts.getFirst().id()), Effort.EQUIPMENT, design -> powered(design, hosts, source)));
    }

    private static Design powered(Design design, List<Host> hosts, Source source) {
        List<Host> changed = hosts.stream().flatMap(host -> design.topology().elements().find(host.id(), Host.class).stream())
                .map(host -> host.withController(host.controller().map(controller -> controller.withPower(Optional.of(source.id())))))
                .toList();
        return Edit.put("", changed).apply(Source.drawn(design, List.of(source)));
    }
}
