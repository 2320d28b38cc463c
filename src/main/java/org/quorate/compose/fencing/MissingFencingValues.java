package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.fencing.Outlets;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Names the BMC addresses and outlets that a step has left for the user to enter. A guessed value could power off another host.
public final class MissingFencingValues {

    private static final int MOST_NAMES = 4;

    private MissingFencingValues() {
    }

    /// Empty if nothing is newly missing, or if the design had no value of that kind before either.
    public static Optional<String> after(Topology before, Topology now) {
        Set<ElementId> ofNodes = new HashSet<>();
        now.all(ClusterNode.class).forEach(node -> node.machine().ifPresent(ofNodes::add));
        now.all(Primitive.class).filter(now::isRemoteConnection).forEach(remote -> remote.machine().ifPresent(ofNodes::add));
        List<Host> hosts = now.all(Host.class).filter(host -> ofNodes.contains(host.id())).toList();
        List<String> sentences = new ArrayList<>();
        if (before.all(Host.class).anyMatch(host -> host.controller().flatMap(ManagementController::address).isPresent())) {
            sentence(hosts.stream().filter(host -> !before.elements().contains(host.id()) && lacksAddress(host)), "BMC address")
                    .ifPresent(sentences::add);
        }
        if (before.all(Host.class).anyMatch(host -> !Outlets.pdusOf(host, before).isEmpty())) {
            sentence(hosts.stream().filter(host -> lacksNewOutlet(host, before, now)), "outlet numbers").ifPresent(sentences::add);
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static boolean lacksAddress(Host host) {
        return host.controller().filter(bmc -> bmc.address().isEmpty()).isPresent();
    }

    private static boolean lacksNewOutlet(Host host, Topology before, Topology now) {
        List<PowerSupply> previous = before.find(host.id(), Host.class).map(Host::supplies).orElse(List.of());
        return host.supplies().stream().filter(supply -> previous.stream().noneMatch(old -> old.source().equals(supply.source())))
                .anyMatch(supply -> supply.outlet().isEmpty() && now.find(supply.source(), Pdu.class).isPresent());
    }

    private static Optional<String> sentence(Stream<Host> hosts, String value) {
        List<String> names = hosts.map(Host::name).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Fencing needs the %s of %s.".formatted(value, Names.listed(names, MOST_NAMES)));
    }
}
