package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Port;

/// The manual steps for new addresses. A node that loses the address in use is fenced, so it has both addresses while the script runs.
///
/// The addresses in the cluster's configuration count as well as those of ports: a cluster's files say nothing of hardware.
final class AddressSteps {

    /// Without that setting, Linux deletes the later addresses of a subnet together with the first.
    static final String KEEP_NEW_ADDRESS = " First make the new one permanent, and set the sysctl "
            + "net.ipv4.conf.all.promote_secondaries=1. Otherwise Linux can remove both.";

    private final Facts after;
    private final HardwareMatch hardware;
    /// The addresses at which the cluster reaches each node, by link.
    private final Map<String, List<String>> earlier;
    private final Map<String, List<String>> later;
    private final Map<String, String> earlierOwners;
    private final Map<String, String> laterOwners;
    private final Set<String> added = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final List<ManualStep> steps = new ArrayList<>();

    AddressSteps(Facts before, Facts after, HardwareMatch hardware) {
        this.after = after;
        this.hardware = hardware;
        earlier = inUse(before, Renames.between(before, after)::node);
        later = inUse(after, name -> name);
        earlierOwners = owners(earlier);
        laterOwners = owners(later);
    }

    /// Notes that another step sets up an address.
    void skipAdding(String address) {
        added.add(Addresses.plain(address));
    }

    /// Adds the steps for a port's new address.
    void replace(String subject, ElementId element, String old, String now) {
        if (Addresses.plain(old).equals(Addresses.plain(now))) {
            return;
        }
        add(subject, element, old, now);
        remove(subject, element, old, now);
    }

    /// Returns the steps for the ports that were reported, and for the other addresses that the cluster uses.
    List<ManualStep> all() {
        for (Node node : after.nodes().all()) {
            List<String> old = earlier.getOrDefault(node.name(), List.of());
            List<String> now = later.getOrDefault(node.name(), List.of());
            for (int link = 0; link < now.size() && !old.isEmpty(); link++) {
                String address = now.get(link);
                if (!address.isBlank() && !contains(old, address)) {
                    changeLink(node, link < old.size() ? old.get(link) : "", address);
                }
            }
        }
        return steps;
    }

    private void changeLink(Node node, String old, String now) {
        Optional<Machine> machine = after.topology().find(node.machine(), Machine.class);
        List<String> had = machine.flatMap(hardware::earlier).map(same -> ofPorts((Machine) same)).orElse(List.of());
        if (!contains(had, old) || !contains(had, now)) {
            add(node.name(), node.element(), old, now);
        }
        if (!contains(machine.map(AddressSteps::ofPorts).orElse(List.of()), old)) {
            remove(node.name(), node.element(), old, now);
        }
    }

    private void add(String subject, ElementId element, String old, String now) {
        if (!added.add(Addresses.plain(now))) {
            return;
        }
        String owner = earlierOwners.get(Addresses.plain(now));
        boolean isTaken = owner != null && !owner.equals(laterOwners.getOrDefault(Addresses.plain(now), owner));
        String text;
        if (isTaken) {
            text = "Split this change in two: %s needs the address %s, which %s still uses. Free that address first.".formatted(subject,
                    now,
                    owner);
        } else if (Addresses.isNumeric(old) && Addresses.isNumeric(now)) {
            text = "Add the address %s to %s, and keep %s for now. A node that loses the address in use is fenced.".formatted(now, subject,
                    old);
        } else {
            text = "Make sure that %s is reachable at %s, and keep its present addresses.".formatted(subject, now);
        }
        steps.add(ManualStep.before(text).about(element));
    }

    /// A name can stand for the old address, so nothing is removed in its favour.
    private void remove(String subject, ElementId element, String old, String now) {
        boolean isFree = Addresses.isNumeric(old) && Addresses.isNumeric(now) && !laterOwners.containsKey(Addresses.plain(old));
        if (isFree && removed.add(Addresses.plain(old))) {
            String removal = "Remove the old address %s from %s, but only when %s.".formatted(old, subject, unusedWhen(old));
            steps.add(ManualStep.after(removal + KEEP_NEW_ADDRESS).about(element));
        }
    }

    /// Says how to know that an address is no longer in use. Pacemaker can postpone the restart of a connection.
    private String unusedWhen(String address) {
        String owner = earlierOwners.get(Addresses.plain(address));
        if (owner == null || !later.containsKey(owner)) {
            return "no service uses it ('ss -tun' there lists the connections)";
        }
        String command = after.remotes().stream().filter(remote -> remote.node().name().equals(owner)).findFirst()
                .map(remote -> "ss -tn sport = :" + ShellQuoting.word(remote.port())).orElse("corosync-cfgtool -s");
        return "'%s' there no longer shows it".formatted(command);
    }

    /// @param laterName gives the name that a remote or guest node has after the change
    private static Map<String, List<String>> inUse(Facts facts, UnaryOperator<String> laterName) {
        Map<String, List<String>> addresses = new HashMap<>();
        facts.topology().all(ClusterNode.class).forEach(node -> addresses.put(node.name(), node.addresses()));
        for (Remote remote : facts.remotes()) {
            addresses.put(laterName.apply(remote.node().name()), List.of(remote.writtenAddress().orElse(remote.node().name())));
        }
        return addresses;
    }

    private static Map<String, String> owners(Map<String, List<String>> addresses) {
        Map<String, String> owners = new HashMap<>();
        for (Map.Entry<String, List<String>> node : addresses.entrySet()) {
            node.getValue().forEach(address -> owners.put(Addresses.plain(address), node.getKey()));
        }
        return owners;
    }

    private static List<String> ofPorts(Machine machine) {
        return machine.ports().stream().map(Port::address).flatMap(Optional::stream).toList();
    }

    private static boolean contains(List<String> addresses, String address) {
        return addresses.stream().map(Addresses::plain).anyMatch(Addresses.plain(address)::equals);
    }
}
