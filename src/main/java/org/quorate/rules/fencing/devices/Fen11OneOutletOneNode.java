package org.quorate.rules.fencing.devices;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterPart;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.fencing.TargetRemedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen11OneOutletOneNode extends BuiltInRule {

    private record Place(String caseId, String option, String kind, String value, String unit) {
    }

    Fen11OneOutletOneNode() {
        super(declare("FEN-11").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.FENCING)
                .traits(Trait.INEFFECTIVE_DEVICE, Trait.WRONG_TARGET));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Place, Set<String>> nodesOfPort = new LinkedHashMap<>();
        Map<Place, Set<ElementId>> devicesOfPort = new LinkedHashMap<>();
        for (FenceDevice device : facts.fencing().devices()) {
            String option = TargetRemedy.targets(device).portParameter();
            device.ports().forEach((node, ports) -> ports.forEach(port -> {
                Place place = new Place("port", option, "port", port, device.endpoint().orElse(device.name()));
                nodesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(node);
                devicesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(device.primitive().id());
            }));
        }
        facts.fencing().devices()
                .forEach(device -> device.key().ifPresent(key -> {
                    Place place = new Place("reservation-key", "key", "reservation key", key, "");
                    nodesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).addAll(device.targets());
                    devicesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(device.primitive().id());
                }));
        facts.fencing().devices().forEach(device -> plug(device).ifPresent(plug -> {
            Place place = new Place("plug", "plug", "plug", plug, device.endpoint().orElse(device.name()));
            nodesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).addAll(device.targets().stream()
                    .filter(target -> facts.nodes().find(target).isPresent()).toList());
            devicesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(device.primitive().id());
        }));
        return nodesOfPort.entrySet().stream().filter(entry -> entry.getValue().size() > 1)
                .map(entry -> problem(facts, entry.getKey(), entry.getValue(), devicesOfPort.get(entry.getKey())));
    }

    private static Problem problem(Facts facts, Place place, Set<String> nodes, Set<ElementId> devices) {
        List<String> names = devices.stream().flatMap(id -> facts.topology().find(id).stream()).map(Element::name).toList();
        String value = names.size() > 1 && !place.unit().isEmpty() ? place.value() + " at " + place.unit() : place.value();
        return Problem.of("%s %s %s to the same %s (%s).".formatted(Names.listed(names), Count.form(names.size(), "maps", "map"),
                        Names.listed(List.copyOf(nodes)), place.kind(), value),
                        Stream.concat(devices.stream(), Targets.hosts(facts, nodes).stream()).toList())
                .withCase(place.caseId()).at(place.option())
                .because(place.option().equals("key") ? "Fencing one of these nodes also cuts the others off from storage."
                        : "Fencing one of these nodes powers off the wrong host.");
    }

    /// What a device switches whichever node is asked for: Pacemaker does not replace a `plug` that is set, and agents put a
    /// `uuid` before it.
    ///
    /// Source: lib/fencing/st_actions.c (`make_args`)
    private static Optional<String> plug(FenceDevice device) {
        return device.primitive().parameter("uuid").or(() -> device.primitive().parameter("plug")).filter(plug -> !plug.equals("dynamic")
                && device.primitive().parameter("pcmk_host_argument").isEmpty()
                && Set.of(FenceAgent.HYPERVISOR, FenceAgent.OUTLET, FenceAgent.CHASSIS).contains(device.agent()));
    }
}
