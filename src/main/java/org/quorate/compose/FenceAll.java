package org.quorate.compose;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.Node;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;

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

    /// The hosts that would get a device.
    public List<Host> hosts() {
        return hosts;
    }

    /// The user of the devices there are. No address: only the user knows where a controller answers.
    public Access proposal() {
        String user =
                draft.topology().fenceDevices().flatMap(device -> device.parameter("username").stream()).findFirst().orElse("fencing");
        return new Access("", user, "bmc-password");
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
        NewFenceDevice devices = new NewFenceDevice(draft);
        List<Nv> login = List.of(Nv.of("username", access.user().strip()),
                new Nv("password", new Value.Secret(access.secret().strip()), Optional.empty()));
        List<Offer> offers = new ArrayList<>();
        for (Host host : hosts) {
            Optional<String> address = Optional.ofNullable(addresses.get(host.name()));
            ManagementController controller = host.controller()
                    .orElseGet(() -> new ManagementController(Optional.empty(), Optional.empty(), Optional.empty())).withAddress(address);
            Offer device = devices.byController(draft.nodeOn(host).orElseThrow(), address, login);
            offers.add(new Offer(device.effect(), Edit.put("", host.withController(Optional.of(controller))).then(device.edit()),
                    device.shows()));
        }
        return Offer.together("Add fencing for all hosts", hosts.size() + " hosts get a BMC fence device", offers);
    }
}
