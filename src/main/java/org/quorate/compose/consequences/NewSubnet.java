package org.quorate.compose.consequences;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.addresses.AddressTexts;
import org.quorate.compose.Addresses;
import org.quorate.compose.DesignOrigin;
import org.quorate.model.Bundle;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Network;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Moves all addresses of a network into its new subnet.
public final class NewSubnet {

    private static final List<String> NETMASKS = List.of("cidr_netmask", "netmask");
    private static final String BUNDLE_NETMASK = "host-netmask";

    private final Design design;
    private final Network network;
    private final NetworkAddresses addresses;
    /// The addresses that move, each with the name of the first object that has it.
    private final Map<IpAddress, String> moving = new LinkedHashMap<>();
    /// The addresses that may as well belong to another network with the same subnet.
    private final Set<IpAddress> undecided = new LinkedHashSet<>();
    private final SubnetMove move;

    private NewSubnet(Design design, Network network, NetworkAddresses addresses, Subnet from, Subnet to) {
        this.design = design;
        this.network = network;
        this.addresses = addresses;
        for (Element element : design.topology().elements()) {
            collect(element, Element.class, element.name(), from);
        }
        collect(design.topology().cluster(), Cluster.class, "the cluster options", from);
        // A bundle states only the first address of its replicas.
        Addresses.used(design.topology()).stream().sorted().forEach(text -> collect(text, String.class, "a bundle replica", from));
        move = new SubnetMove(from, to, moving.keySet().stream().allMatch(address -> SubnetMove.isHost(address, to)));
    }

    /// Completes an edit for each network whose subnet it changes.
    ///
    /// @throws RefusedEdit if the addresses do not fit
    public static Edit completed(Edit edit, Design before) {
        Design edited = edit.apply(before);
        Design result = edited;
        List<Assumed> assumed = new ArrayList<>();
        for (Network old : before.topology().all(Network.class).toList()) {
            Optional<NewSubnet> change = of(old, before.topology(), edited, result);
            if (change.isPresent()) {
                change.get().requireFit();
                result = change.get().moved();
                assumed.addAll(change.get().assumed());
            }
        }
        Design completed = result;
        return completed == edited ? edit : new Edit(edit.label(), edit.mergeKey(), _ -> completed, edit.assumed()).assuming(assumed);
    }

    /// Empty also if the edit has given the network other addresses itself, as an import does.
    private static Optional<NewSubnet> of(Network old, Topology before, Design edited, Design present) {
        Optional<Network> now = edited.topology().find(old.id(), Network.class);
        Optional<Subnet> to = now.flatMap(NetworkAddresses::subnet);
        if (to.isEmpty() || to.equals(NetworkAddresses.subnet(old))) {
            return Optional.empty();
        }
        List<IpAddress> attached = new NetworkAddresses(before, old.id()).attached();
        if (!Set.copyOf(new NetworkAddresses(edited.topology(), old.id()).attached()).containsAll(attached)) {
            return Optional.empty();
        }
        return NetworkAddresses.subnet(old).or(() -> implied(attached, to.get(), before))
                .map(from -> new NewSubnet(present, now.orElseThrow(), new NetworkAddresses(present.topology(), old.id()), from, to.get()));
    }

    /// The first subnet of a network moves its addresses only in a plan, and only if it contains none of them.
    private static Optional<Subnet> implied(List<IpAddress> attached, Subnet to, Topology topology) {
        List<Subnet> usual = attached.stream().map(IpAddress::usualSubnet).distinct().toList();
        boolean isNewPlan = usual.size() == 1 && attached.stream().noneMatch(to::contains) && !DesignOrigin.isImported(topology);
        return isNewPlan ? Optional.of(usual.getFirst()) : Optional.empty();
    }

    private <T> void collect(T object, Class<T> type, String owner, Subnet from) {
        new AddressTexts(text -> {
            for (IpAddress address : SubnetMove.hostsIn(text, from)) {
                Set<ElementId> owners = addresses.owners(address, from);
                if (owners.contains(network.id()) && (owners.size() == 1 || addresses.isAttached(address))) {
                    moving.putIfAbsent(address, owner);
                } else if (owners.contains(network.id())) {
                    undecided.add(address);
                }
            }
            return text;
        }).in(object, type);
    }

    private void requireFit() {
        Set<IpAddress> staying = Addresses.used(design.topology()).stream()
                .flatMap(text -> org.quorate.analysis.addresses.Addresses.parsed(text).stream()).filter(address -> !moving.containsKey(
                        address))
                .collect(Collectors.toSet());
        List<String> tooHigh = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        moving.forEach((address, owner) -> {
            Optional<IpAddress> moved = move.moved(address);
            if (moved.isEmpty()) {
                tooHigh.add("%s (%s)".formatted(owner, address));
            } else if (staying.contains(moved.get())) {
                taken.add("%s would get %s".formatted(owner, moved.get()));
            }
        });
        if (!tooHigh.isEmpty()) {
            throw new RefusedEdit("%s is too small for the host %s of %s. Enter a larger subnet, or assign lower addresses first."
                    .formatted(move.to(), Count.form(tooHigh.size(), "number", "numbers"), Names.listed(tooHigh, 2)));
        }
        if (!taken.isEmpty()) {
            throw new RefusedEdit("%s, which is already in use. Enter another subnet.".formatted(taken.getFirst()));
        }
    }

    private Design moved() {
        AddressTexts texts = new AddressTexts(text -> move.in(text, this::isOnlyOwn));
        Topology topology = design.topology();
        List<Element> elements = topology.elements().stream().map(each -> each instanceof Network ? each : moved(each, texts)).toList();
        return design.withTopology(topology.withElements(Elements.of(elements)).withCluster(texts.in(topology.cluster(), Cluster.class)))
                .withScenarios(design.scenarios().stream().map(scenario -> texts.in(scenario, Scenario.class)).toList());
    }

    private boolean isOnlyOwn(IpAddress address) {
        return addresses.owners(address, move.from()).equals(Set.of(network.id()));
    }

    /// Two networks can have the same address. Then it moves only on the ports and links of this one.
    private Element moved(Element element, AddressTexts texts) {
        UnaryOperator<String> shared = text -> move.in(text, address -> addresses.isAttached(address) && !isOnlyOwn(address));
        Element moved = Ports.changeAll(texts.in(withNetmask(element), Element.class),
                port -> port.network().equals(network.id()) ? new Port(port.network(), port.through(), port.address().map(shared)) : port);
        if (moved instanceof ClusterNode node) {
            List<String> onLinks = new ArrayList<>(node.addresses());
            for (int link = 0; link < onLinks.size(); link++) {
                if (addresses.ofLink(link).equals(Optional.of(network.id()))) {
                    onLinks.set(link, shared.apply(onLinks.get(link)));
                }
            }
            return node.withAddresses(onLinks);
        }
        return moved;
    }

    private Element withNetmask(Element element) {
        if (element instanceof Primitive resource && resource.instanceAttributes().stream().anyMatch(this::hasAddress)) {
            return resource.withInstanceAttributes(resource.instanceAttributes().stream().map(this::withNetmask).toList());
        }
        if (element instanceof Bundle bundle && bundle.network().isPresent()) {
            Map<String, String> options = bundle.network().get().options();
            if (moves(options.getOrDefault("ip-range-start", ""))) {
                Optional<String> mask = Optional.ofNullable(options.get(BUNDLE_NETMASK)).map(move::mask);
                return bundle.withNetwork(bundle.network().map(each -> each.withOptions(Changes.option(options, BUNDLE_NETMASK, mask))));
            }
        }
        return element;
    }

    /// A set can have an address of its own, such as that for another site.
    private NvSet withNetmask(NvSet set) {
        boolean hasOwnAddress = set.pairs().stream().anyMatch(pair -> Addresses.ADDRESS_PARAMETERS.contains(pair.name()));
        if (hasOwnAddress && !hasAddress(set)) {
            return set;
        }
        List<Nv> pairs = new ArrayList<>();
        for (Nv pair : set.pairs()) {
            Optional<String> mask = pair.text().filter(_ -> NETMASKS.contains(pair.name())).map(move::mask);
            pairs.add(mask.map(text -> new Nv(pair.name(), Value.of(text), pair.id())).orElse(pair));
        }
        return Components.with(set, "pairs", pairs);
    }

    private boolean hasAddress(NvSet set) {
        return set.pairs().stream().filter(pair -> Addresses.ADDRESS_PARAMETERS.contains(pair.name()))
                .anyMatch(pair -> pair.text().filter(this::moves).isPresent());
    }

    private boolean moves(String address) {
        return IpAddress.parse(address.strip()).filter(moving::containsKey).isPresent();
    }

    private List<Assumed> assumed() {
        List<Assumed> assumed = new ArrayList<>();
        if (!move.keepsAddresses()) {
            moving.forEach((address, owner) -> assumed
                    .add(new Assumed("new addresses in " + network.name(), owner + " " + move.moved(address).orElseThrow())));
        }
        undecided.forEach(address -> assumed.add(Assumed.notice("Left in the other network with this subnet", address.toString())));
        return assumed;
    }
}
