package org.quorate.compose.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Addresses;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.addresses.AddressRow;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;

/// Fences every host of the cluster by its management controller, where nothing does that yet.
public final class FenceAll {

    private static final String NAME = "{name}";

    private final Draft draft;
    private final List<Host> hosts;

    /// How the controllers are reached.
    ///
    /// @param address that of the first one, from which the others count up, or a name in which `{name}` stands for the host's;
    ///                controllers whose address is known keep it; empty: the others stay unknown
    /// @param secret  the name of the password that all have
    public record Access(String address, String user, String secret) {
    }

    public FenceAll(Design design, Facts facts) {
        draft = new Draft(design, facts);
        hosts = draft.all(Host.class).filter(host -> draft.nodeOn(host).filter(this::isOpen).isPresent()).toList();
    }

    private boolean isOpen(Node node) {
        return draft.facts().fencing().devices().stream()
                .noneMatch(device -> device.agent() == FenceAgent.CONTROLLER && device.targets().contains(node.name()));
    }

    /// The user of the devices there are. No address: only the user knows where a controller answers.
    public Access proposal() {
        DeviceLogin login = DeviceLogin.BMC.orAsIn(draft.topology(), FenceDevices.BMC_AGENT);
        return new Access("", login.user(), login.secret());
    }

    /// The address that each controller would have, by the host's name; without a first one, only those that are known.
    ///
    /// @throws IllegalArgumentException when the address leads to no others
    public Map<String, String> addresses(String first) {
        Map<String, String> addresses = new LinkedHashMap<>();
        AddressRow row = new AddressRow(first, Addresses.used(draft.topology()));
        for (Host host : hosts) {
            host.controller().flatMap(ManagementController::address)
                    .or(() -> first.isEmpty() ? Optional.empty()
                            : Optional.of(first.contains(NAME) ? first.replace(NAME, host.name()) : row.next()))
                    .ifPresent(address -> addresses.put(host.name(), address));
        }
        return addresses;
    }

    /// All of it as one step.
    ///
    /// @throws IllegalArgumentException when the address leads to no others
    public Offer offer(Access access) {
        Map<String, String> addresses = addresses(access.address().strip());
        DeviceLogin login = new DeviceLogin(access.user().strip(), access.secret().strip());
        List<Host> addressed = hosts.stream().map(host -> withBmc(host, Optional.ofNullable(addresses.get(host.name())))).toList();
        Edit edit = Edit.put("Add fencing for all hosts", addressed).completed((_, design) -> {
            FencingBuilder builder = new FencingBuilder(design);
            hosts.forEach(host -> builder.addBmc(draft.nodeOn(host).orElseThrow(), Optional.ofNullable(addresses.get(host.name())), login));
            return builder.build();
        });
        return new Offer(hosts.size() + " hosts get a BMC fence device", edit, hosts.stream().map(Host::id).toList());
    }

    private static Host withBmc(Host host, Optional<String> address) {
        return host.withController(Optional.of(host.controller()
                .orElse(ManagementController.UNKNOWN).withAddress(address)));
    }
}
