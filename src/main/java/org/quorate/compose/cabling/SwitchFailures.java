package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.simulate.Placement;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The simulated failure of each single switch and direct cable of a design.
///
/// @param harmful the switches whose failure stops something, by impact
/// @param limits  a sentence for each reason why the simulation is incomplete
public record SwitchFailures(List<Impact> harmful, List<String> limits, boolean isSimulated) {

    private static final int NAMED = 3;

    /// The switches whose failures have the same result.
    ///
    /// @param down the services that stay stopped or unavailable
    public record Impact(List<String> switches, boolean keepsQuorum, List<String> unfenceable, List<String> down) {

        public String text() {
            List<String> effects = new ArrayList<>();
            if (!keepsQuorum) {
                effects.add("the cluster loses quorum");
            }
            if (!unfenceable.isEmpty()) {
                effects.add(Names.listed(unfenceable, NAMED) + " cannot be fenced");
            }
            if (!down.isEmpty()) {
                effects.add(Names.listed(down, NAMED) + Count.form(down.size(), " is down", " are down"));
            }
            String subject = switches.size() == 1 ? switches.getFirst() : "one of " + Names.listed(switches, NAMED);
            return "If %s fails, %s.".formatted(subject, Names.listed(effects));
        }
    }

    public SwitchFailures {
        harmful = List.copyOf(harmful);
        limits = List.copyOf(limits);
    }

    public static SwitchFailures of(Facts facts) {
        Map<Part, String> switches = new LinkedHashMap<>();
        facts.topology().all(Switch.class).forEach(device -> switches.put(Part.of(device.id()), device.name()));
        for (DirectCable cable : DirectCable.all(facts.topology())) {
            switches.put(Part.port(cable.first().host().id(), cable.first().number()),
                    "the direct cable of " + facts.topology().find(cable.network()).orElseThrow().name());
        }
        if (switches.isEmpty() || facts.nodes().clusterNodes().isEmpty()) {
            String lacking = switches.isEmpty() ? "switches" : "cluster nodes";
            return new SwitchFailures(List.of(), List.of("No failure is simulated, because the design has no " + lacking + "."), false);
        }
        SingleFailures singles = SingleFailures.of(Placement.startable(facts));
        SweepResult.Failure healthy = singles.result(List.of());
        if (!healthy.quorate()) {
            return new SwitchFailures(List.of(), List.of("No failure is simulated, because the cluster has no quorum to begin with."),
                    false);
        }
        Map<Impact, List<String>> byImpact = new LinkedHashMap<>();
        for (Map.Entry<Part, String> device : switches.entrySet()) {
            LongWork.checkpoint();
            SweepResult.Failure failure = singles.result(new Event.Fail(device.getKey()));
            List<String> down = failure.down().stream().filter(service -> !healthy.down().contains(service)).toList();
            if (!failure.quorate() || !failure.unfenceable().isEmpty() || !down.isEmpty()) {
                byImpact.computeIfAbsent(new Impact(List.of(), failure.quorate(), failure.unfenceable(), down), _ -> new ArrayList<>())
                        .add(device.getValue());
            }
        }
        List<Impact> harmful = new ArrayList<>();
        byImpact.forEach((impact, names) -> harmful.add(new Impact(names, impact.keepsQuorum(), impact.unfenceable(), impact.down())));
        return new SwitchFailures(harmful, limits(facts, singles), true);
    }

    private static List<String> limits(Facts facts, SingleFailures singles) {
        List<String> limits = new ArrayList<>();
        if (singles.services().isEmpty()) {
            limits.add("No service runs in this design yet, so the simulation shows only quorum and fencing.");
        } else if (Placement.assumesFencing(facts)) {
            limits.add("Fencing is not set up yet. The simulation assumes that services can start, and does not cover fence devices.");
        }
        List<String> open = facts.topology().elements().stream().filter(element -> isOpen(facts, element)).map(Element::name).toList();
        if (!open.isEmpty()) {
            limits.add("The cabling of %s is incomplete, so other switch failures may also stop services."
                    .formatted(Names.listed(open, NAMED)));
        }
        return limits;
    }

    private static boolean isOpen(Facts facts, Element element) {
        boolean needsCables = switch (element) {
            case Host host -> facts.nodes().on(host.id()).isPresent() || host.hypervisor().isPresent();
            case SharedStorage storage -> !PlaceTree.of(facts.topology()).isInMachine(storage);
            default -> false;
        };
        List<Port> ports = Ports.of(element);
        return needsCables && (ports.isEmpty() || ports.stream().anyMatch(port -> port.through().isEmpty()));
    }
}
