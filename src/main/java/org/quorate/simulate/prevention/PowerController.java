package org.quorate.simulate.prevention;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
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
        Map<ElementId, Source> sources = new LinkedHashMap<>();
        hosts.forEach(host -> sources.put(host.id(), Source.in(Optional.empty(), host, hosts.getFirst().supplies(), trouble)));
        String from = Names.listed(sources.values().stream().map(Source::name).distinct().toList(), 3);
        String names = Names.listed(hosts.stream().map(Element::name).toList(), 3);
        return List.of(Candidate.of("Power the %s of %s from %s".formatted(Count.form(hosts.size(), "BMC", "BMCs"), names, from),
                Optional.of(hosts.getFirst().id()), Effort.EQUIPMENT, design -> powered(design, sources)));
    }

    private static Design powered(Design design, Map<ElementId, Source> sources) {
        List<Host> changed = sources.keySet().stream().flatMap(id -> design.topology().elements().find(id, Host.class).stream())
                .map(host -> host.withController(host.controller().map(bmc -> bmc.withPower(Optional.of(sources.get(host.id()).id())))))
                .toList();
        return Edit.put("", changed).apply(Source.drawn(design, List.copyOf(sources.values())));
    }
}
