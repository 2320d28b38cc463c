package org.quorate.rules.fencing.devices;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterPart;
import org.quorate.model.ElementId;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Fen11OneOutletOneNode implements Rule {

    private record Place(String caseId, String option, String words) {
    }

    @Override
    public String id() {
        return "FEN-11";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.INEFFECTIVE_DEVICE, Trait.WRONG_TARGET);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Place, Set<String>> nodesOfPort = new LinkedHashMap<>();
        Map<Place, Set<ElementId>> devicesOfPort = new LinkedHashMap<>();
        facts.fencing().devices().forEach(device -> device.ports().forEach((node, ports) -> ports.forEach(port -> {
            Place place = new Place("port", "pcmk_host_map", "port " + port + " of " + device.address().orElse(device.name()));
            nodesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(node);
            devicesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(device.primitive().id());
        })));
        facts.fencing().devices()
                .forEach(device -> device.key().ifPresent(key -> {
                    Place place = new Place("reservation-key", "key", "the reservation key " + key);
                    nodesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).addAll(device.targets());
                    devicesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(device.primitive().id());
                }));
        facts.fencing().devices().forEach(device -> plug(device).ifPresent(plug -> {
            Place place = new Place("plug", "plug", "the plug " + plug + " of " + device.address().orElse(device.name()));
            nodesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).addAll(device.targets().stream()
                    .filter(target -> facts.nodes().find(target).isPresent()).toList());
            devicesOfPort.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(device.primitive().id());
        }));
        return nodesOfPort.entrySet().stream().filter(entry -> entry.getValue().size() > 1)
                .map(entry -> Problem.of(String.join(" and ", entry.getValue()) + " are mapped to " + entry.getKey().words() + ".",
                        Stream.concat(devicesOfPort.get(entry.getKey()).stream(), Targets.hosts(facts, entry.getValue()).stream()).toList())
                        .withCase(entry.getKey().caseId()).at(entry.getKey().option()));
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
