package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Switch;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

/// Finds the hosts that have several ports on a network, all on one switch, in a design with another switch.
final class BondsOnOneSwitch {

    private static final int NAMED = 4;

    private record Bond(Host host, Network network, Switch device) {}

    private BondsOnOneSwitch() {
    }

    /// @param reported the switches that already have a finding
    static Stream<Problem> in(Facts facts, List<ElementId> reported, String caseId) {
        if (facts.topology().all(Switch.class).count() < 2) {
            return Stream.empty();
        }
        List<Bond> bonds = new ArrayList<>();
        for (Host host : facts.topology().all(Host.class).toList()) {
            for (Network network : facts.topology().all(Network.class).toList()) {
                facts.topology().find(PortBond.of(host, network).onlySwitch(), Switch.class)
                        .filter(device -> !reported.contains(device.id()))
                        .ifPresent(device -> bonds.add(new Bond(host, network, device)));
            }
        }
        return Problem.byCause(bonds, bond -> List.of(bond.network().id(), bond.device().id()), same -> problem(same).withCase(caseId));
    }

    private static Problem problem(List<Bond> same) {
        Bond first = same.getFirst();
        String hosts = Names.listed(same.stream().map(bond -> bond.host().name()).toList(), NAMED);
        String network = first.network().name();
        List<ElementId> subjects =
                Stream.concat(same.stream().map(bond -> bond.host().id()), Stream.of(first.device().id(), first.network().id())).toList();
        return Problem
                .of("All ports of %s on network %s are connected to switch %s.".formatted(hosts, network, first.device().name()), subjects)
                .because("If that switch fails, the whole bond fails.");
    }
}
