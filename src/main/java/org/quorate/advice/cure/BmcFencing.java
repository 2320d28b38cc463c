package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.cabling.BmcAddresses;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;

/// Fences nodes through their BMCs. If other hosts have a BMC address, a node without any fencing is assumed to have a BMC like theirs.
final class BmcFencing {

    private final Draft draft;
    private final BmcAddresses addresses;

    BmcFencing(Draft draft) {
        this.draft = draft;
        addresses = new BmcAddresses(draft.facts());
    }

    boolean isPossible(Node node) {
        Host host = draft.topology().find(node.machine(), Host.class).orElse(null);
        return host != null && (addresses.of(host).isPresent() || (!isCovered(node) && nearestPeer(host).isPresent()));
    }

    private boolean isCovered(Node node) {
        return draft.facts().fencing().isCovered(node);
    }

    /// Treats only the nodes without any fencing, so that a slower method is not their first level.
    Edit forUncovered(List<Node> nodes) {
        return of(nodes.stream().filter(node -> !isCovered(node) && isPossible(node)).toList());
    }

    Edit of(List<Node> nodes) {
        Fresh fresh = draft.fresh();
        DeviceLogin login = DeviceLogin.BMC.orAsIn(draft.topology(), FenceDevices.BMC_AGENT);
        Edit edit = Edit.of("", design -> design);
        for (Node node : nodes) {
            Host host = draft.topology().find(node.machine(), Host.class).orElseThrow();
            Optional<String> address = addresses.of(host);
            if (address.isEmpty()) {
                Host peer = nearestPeer(host).orElseThrow();
                address = Optional.of(BmcAddresses.next(fresh, addresses.of(peer).orElseThrow(), peer.name(), host.name()));
                edit = edit.then(assuming(host, address.get(), peer));
            }
            Optional<String> known = address;
            edit = edit.then(Edit.of("", design -> new FencingBuilder(design).addBmc(node, known, login).build()));
        }
        return edit;
    }

    private Optional<Host> nearestPeer(Host host) {
        PlaceTree places = PlaceTree.of(draft.topology());
        List<Element> around = places.around(host);
        return draft.all(Host.class).filter(peer -> addresses.of(peer).isPresent())
                .max(Comparator.comparingLong(peer -> places.around(peer).stream().filter(around::contains).count()));
    }

    /// A BMC whose cable is not specified gets one like that of a peer in its site.
    private Edit assuming(Host host, String address, Host peer) {
        PlaceTree places = PlaceTree.of(draft.topology());
        Optional<Port> cable = peer.bmcPort().filter(_ -> host.bmcPort().isEmpty() && places.site(host).equals(places.site(peer)))
                .map(port -> new Port(port.network(), port.through(), Optional.empty()));
        ManagementController stated =
                host.controller().orElse(new ManagementController(Optional.empty(), Optional.empty(), Optional.empty()));
        ManagementController bmc = stated.withAddress(Optional.of(address)).withPort(stated.port().or(() -> cable));
        List<Assumed> assumed = new ArrayList<>(List.of(new Assumed("BMC address", "%s for %s".formatted(address, host.name()))));
        cable.flatMap(Port::through).flatMap(draft.topology()::find)
                .ifPresent(device -> assumed.add(new Assumed("BMC cable", "%s to %s".formatted(host.name(), device.name()))));
        return Edit.of("", design -> Changes.element(design, host.id(), Host.class, each -> each.withController(Optional.of(bmc))))
                .assuming(assumed);
    }
}
