package org.quorate.compose.copying;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.compose.Addresses;
import org.quorate.compose.Fresh;
import org.quorate.compose.drop.NewMachine;
import org.quorate.compose.naming.CopyNames;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;

/// Writes elements anew under other ids. What must not occur twice in a design gets the next value (addresses, node ids) or
/// is left to be made (ids of the CIB's inner objects, outlets, devices, disks and mount points). What is free in the design stays.
final class Transcript {

    private static final Pattern DOMAIN_FILE = Pattern.compile("[^/]+(?=\\.xml$)");
    private static final String CONTROL_PORT = "control-port";
    private static final int LAST_PORT = 65_535;

    private final Topology into;
    private final Topology copies;
    private final Set<String> taken;
    private final Map<ElementId, ElementId> ids;
    private final Map<String, String> names;
    private final Fresh fresh;
    /// The ports that bundles open on their hosts.
    private final Set<String> hostPorts = new HashSet<>();
    private final List<Assumed> assumed = new ArrayList<>();
    private final Map<String, Optional<String>> addresses = new HashMap<>();

    /// @param copies the elements to write
    /// @param names  old name to new name
    Transcript(Topology into, Topology copies, Map<ElementId, ElementId> ids, Map<String, String> names, Fresh fresh) {
        this.into = new Resolution(into).topology();
        this.copies = copies;
        this.taken = Addresses.used(this.into);
        for (Bundle.ContainerNetwork network : into.all(Bundle.class).flatMap(bundle -> bundle.network().stream()).toList()) {
            Optional.ofNullable(network.options().get(CONTROL_PORT)).ifPresent(hostPorts::add);
            network.ports().forEach(mapping -> mapping.port().or(mapping::range).ifPresent(hostPorts::add));
        }
        this.names = names;
        this.ids = ids;
        this.fresh = fresh;
    }

    /// @param heirs the copies that use a template, as they must resolve. A template can hold an address or another unique value.
    record Result(List<Element> copies, List<Primitive> heirs, List<Assumed> assumed) {
    }

    Result write() {
        List<Element> all = new ArrayList<>();
        List<Primitive> heirs = new ArrayList<>();
        for (Element element : copies.elements()) {
            Element copy = (Element) written(Resolution.withoutIds(element));
            if (copy instanceof Primitive primitive && primitive.template().isPresent()) {
                heirs.add(renumbered(new Resolution(copies.templateOf(primitive).isPresent() ? copies : into).of(primitive)));
                all.add(primitive.withAgent(AgentName.OF_TEMPLATE));
            } else {
                all.add(renumbered(copy));
            }
        }
        return new Result(all, heirs, assumed);
    }

    /// a value with all ids in it replaced, whatever record it is part of
    private Object written(Object value) {
        return switch (value) {
            case ElementId id -> ids.getOrDefault(id, id);
            case Optional<?> optional -> optional.map(this::written);
            case List<?> list -> list.stream().map(this::written).toList();
            case Bundle.ContainerNetwork network -> moved(network);
            case PowerSupply supply when !keepsOutlet(supply) -> components(new PowerSupply(supply.source(), Optional.empty()));
            case Pdu pdu -> components(Components.with(Components.with(pdu, "address", ifFree(pdu.address())), "port", pdu.port().map(this::ifFree)));
            case Port port -> components(new Port(port.network(), port.through(), next(port.address())));
            case ManagementController controller -> components(
                    controller.withAddress(ifFree(controller.address())).withPort(controller.port().map(this::ifFree)));
            case Record record -> components(record);
            default -> value;
        };
    }

    private boolean keepsOutlet(PowerSupply supply) {
        return supply.source().filter(source -> ids.containsKey(source) || into.elements().contains(source)
                && into.all(Equipment.class).noneMatch(other -> other.supplies().contains(supply))).isPresent();
    }

    /// the replicas of a copied bundle get the next addresses, or else the next port of their hosts
    private Bundle.ContainerNetwork moved(Bundle.ContainerNetwork network) {
        Map<String, String> options = new LinkedHashMap<>(network.options());
        options.computeIfPresent("ip-range-start", (_, first) -> announced(Optional.of(first)).orElse(null));
        if (options.containsKey("ip-range-start")) {
            return network.withOptions(options);
        }
        options.computeIfPresent(CONTROL_PORT, (_, port) -> freePort(port));
        List<Bundle.PortMapping> ports = new ArrayList<>();
        for (Bundle.PortMapping mapping : network.ports()) {
            Optional<String> port = mapping.port().map(this::freePort);
            if (mapping.range().filter(hostPorts::contains).isPresent()) {
                // A range has the same numbers inside the container, so it cannot be moved.
                assumed.add(Assumed.notice("Ports not copied, because they are in use", mapping.range().get()));
            } else {
                ports.add(port.equals(mapping.port()) ? mapping
                        : new Bundle.PortMapping(mapping.id(), port, mapping.internalPort().or(mapping::port), mapping.range()));
            }
        }
        return new Bundle.ContainerNetwork(network.id(), options, ports);
    }

    private String freePort(String wanted) {
        if (!wanted.matches("\\d{1,5}") || hostPorts.add(wanted)) {
            return wanted;
        }
        int first = Integer.parseInt(wanted);
        String free = IntStream.range(first, first + LAST_PORT).mapToObj(port -> Integer.toString(port % LAST_PORT + 1))
                .filter(port -> !hostPorts.contains(port)).findFirst().orElse(wanted);
        hostPorts.add(free);
        assumed.add(new Assumed("host port", "%s instead of %s".formatted(free, wanted)));
        return free;
    }

    /// Clients use the address of a resource, so the user has to hear of a new one.
    private Optional<String> announced(Optional<String> address) {
        Optional<String> next = next(address);
        if (next.isPresent() && !next.equals(address)) {
            assumed.add(new Assumed("address", "%s instead of %s".formatted(next.get(), address.orElseThrow())));
        }
        return next;
    }

    private Record components(Record record) {
        Record written = record;
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Object value = Components.get(record, component.getName());
            Object changed = written(value);
            written = changed.equals(value) ? written : Components.with(written, component.getName(), changed);
        }
        return written;
    }

    private Element renumbered(Element element) {
        return switch (element) {
            case ClusterNode node -> renumbered(node);
            case Primitive primitive -> renumbered(primitive);
            case VirtualMachine vm -> withFreeNetworkNames(vm.withDisks(vm.disks().stream().filter(this::isFreeDisk).toList()));
            case Machine machine -> withFreeNetworkNames(machine);
            default -> element;
        };
    }

    /// Interfaces and resolved names describe one installed system, so a copy beside its original has none.
    private Machine withFreeNetworkNames(Machine machine) {
        boolean isTaken = into.all(Machine.class)
                .anyMatch(other -> other.interfaces().equals(machine.interfaces()) && other.resolves().equals(machine.resolves()));
        return isTaken ? machine.withNetworkNames(Map.of(), Map.of()) : machine;
    }

    private boolean isFreeDisk(String path) {
        return into.all(VirtualMachine.class).noneMatch(other -> other.disks().contains(path));
    }

    private ClusterNode renumbered(ClusterNode node) {
        List<String> addresses = node.addresses().stream().flatMap(address -> next(Optional.of(address)).stream()).toList();
        boolean free = node.nodeId().isPresent() && into.all(ClusterNode.class).noneMatch(other -> other.nodeId().equals(node.nodeId()));
        ClusterNode numbered = free ? node : node.withNodeId(Optional.of(fresh.nodeId()));
        return NewMachine.withCommonPlatform(numbered.withAddresses(addresses), into);
    }

    private Primitive renumbered(Primitive primitive) {
        Primitive result = primitive;
        for (String parameter : Addresses.ADDRESS_PARAMETERS) {
            Optional<String> old = primitive.parameter(parameter);
            Optional<Value> address = (into.isFenceDevice(primitive) ? ifFree(old) : announced(old)).map(Value::of);
            if (primitive.parameter(parameter).isPresent()) {
                result = result.withInstanceAttributes(NvSet.with(result.instanceAttributes(), parameter, address));
            }
        }
        if (primitive.meta("remote-addr").isPresent()) {
            Optional<Value> address = next(primitive.meta("remote-addr")).map(Value::of);
            result = result.withMetaAttributes(NvSet.with(result.metaAttributes(), "remote-addr", address));
        }
        result = withOwnDomain(result);
        for (String parameter : agent(primitive).words(Verb.UNIQUE)) {
            if (isTaken(result, parameter)) {
                result = result.withInstanceAttributes(NvSet.with(result.instanceAttributes(), parameter, Optional.empty()));
            }
        }
        return withoutFilesOfOriginals(result);
    }

    /// What is copied with its file system would go on using that of the original.
    private Primitive withoutFilesOfOriginals(Primitive copy) {
        List<String> mounts = into.all(Primitive.class).filter(each -> agent(each).is(AgentTrait.MOUNT) && names.containsKey(each.name()))
                .flatMap(each -> each.parameter("directory").stream()).map(path -> path.replaceFirst("/*$", "/")).toList();
        Primitive result = copy;
        for (Nv pair : copy.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).toList()) {
            if (pair.text().filter(path -> mounts.stream().anyMatch((path + "/")::startsWith)).isPresent()) {
                result = result.withInstanceAttributes(NvSet.with(result.instanceAttributes(), pair.name(), Optional.empty()));
            }
        }
        return result;
    }

    private AgentBehaviour agent(Primitive primitive) {
        return AgentDescriptions.bundled().of(primitive);
    }

    private boolean isTaken(Primitive copy, String parameter) {
        Optional<String> value = copy.parameter(parameter);
        String type = copy.agent().type();
        return value.isPresent() && into.all(Primitive.class).anyMatch(other -> other.agent().type().equals(type)
                && other.parameter(parameter).equals(value));
    }

    /// a libvirt definition that is named after a machine is named after its copy
    private Primitive withOwnDomain(Primitive primitive) {
        return primitive.parameter("config").filter(_ -> primitive.machine().isPresent() || agent(primitive).is(AgentTrait.LIBVIRT))
                .map(file -> DOMAIN_FILE.matcher(file).replaceFirst(name -> Matcher.quoteReplacement(names.getOrDefault(name.group(), name.group()))))
                .map(file -> isDomainTaken(file) ? freeDomain(file, primitive) : file)
                .map(file -> primitive.withInstanceAttributes(NvSet.with(primitive.instanceAttributes(), "config", Optional.of(Value.of(file)))))
                .orElse(primitive);
    }

    private boolean isDomainTaken(String file) {
        return into.all(Primitive.class).anyMatch(other -> other.parameter("config").equals(Optional.of(file)));
    }

    /// Replaces the original's name wherever the path has it. Otherwise the file is named after the copy, in the same directory.
    private String freeDomain(String file, Primitive copy) {
        String name = copy.guestNode().orElse(copy.name());
        return names.entrySet().stream().filter(renamed -> List.of(name, copy.name()).contains(renamed.getValue()))
                .map(renamed -> CopyNames.speakingOf(file, renamed.getKey(), renamed.getValue())).filter(path -> !isDomainTaken(path)).findFirst()
                .orElse(file.substring(0, file.lastIndexOf('/') + 1) + name + ".xml");
    }

    /// An address that fencing connects to is never guessed: the next one can belong to another host.
    private Optional<String> ifFree(Optional<String> address) {
        return address.filter(each -> !taken.contains(each));
    }

    private Port ifFree(Port port) {
        return new Port(port.network(), port.through(), ifFree(port.address()));
    }

    /// one address that stands in several places (a port's and its node's) becomes one address again
    private Optional<String> next(Optional<String> address) {
        return address.flatMap(present -> addresses.computeIfAbsent(present, old -> taken.contains(old) ? fresh.address(List.of(old)) : address));
    }
}
