package org.quorate.app.view.goals.answer;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.TypicalTimes;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.VolumeUse;
import org.quorate.simulate.goal.MissingFact;

/// Finds the field of the inspector's forms that states a missing fact.
///
/// @param topology that of the design, which is edited; the facts also contain derived values
record FactFields(Forms forms, Topology topology, Facts facts) {

    /// The fields whose value two objects never share.
    private static final Set<String> UNIQUE = Set.of("machine", "subnet", "addresses", "instanceAttributes");

    /// Returns nothing if the design has no field for the fact.
    List<FactField> of(Question question) {
        Optional<Element> found = topology.find(question.part().element()).map(each -> holder(question.fact(), each));
        if (found.isEmpty() || question.fact() == MissingFact.SWITCHES) {
            return List.of();
        }
        Element object = found.get();
        if (question.fact() == MissingFact.WITNESS && object instanceof SharedStorage storage) {
            return List.of(witness(question, storage));
        }
        if (question.fact() == MissingFact.VOLUME && isAboutServiceData(object)) {
            return List.of();
        }
        DiskAnswers disks = new DiskAnswers(facts);
        if (question.fact() == MissingFact.VOLUME && disks.canLink(object)) {
            return List.of(storage(question, object.name(), object, (design, storage) -> disks.onStorage(design, object, storage)));
        }
        if (question.fact() == MissingFact.VOLUME && object instanceof Primitive resource) {
            List<FactField> volumes = devices(resource).map(device -> volume(question, resource, device)).toList();
            if (!volumes.isEmpty()) {
                return volumes;
            }
        }
        return path(question, object).flatMap(path -> field(question, object, path)).stream().toList();
    }

    /// Unless a service names a device, only another resource can state where its data is.
    private boolean isAboutServiceData(Element object) {
        return object instanceof Primitive resource && facts.agent(resource).is(AgentTrait.KEEPS_DATA)
                && devices(resource).findAny().isEmpty();
    }

    /// The hardware of a node or VM resource is stated on its machine.
    private Element holder(MissingFact fact, Element object) {
        Optional<ElementId> machine = switch (object) {
            case ClusterNode node -> node.machine();
            case Primitive resource -> resource.machine();
            default -> Optional.empty();
        };
        boolean isOwn = fact == MissingFact.MACHINE || fact == MissingFact.TIMES || fact == MissingFact.CAPACITY
                || (fact == MissingFact.ADDRESS && object instanceof ClusterNode);
        return isOwn ? object : machine.flatMap(topology::find).orElse(object);
    }

    private Optional<FieldPath> path(Question question, Element object) {
        if (object instanceof ClusterNode && question.fact() == MissingFact.ADDRESS) {
            return Optional.of(FieldPath.of("addresses"));
        }
        boolean isNode = object instanceof ClusterNode || (object instanceof Primitive resource && topology.isRemoteConnection(resource));
        if (isNode && question.fact() != MissingFact.TIMES && question.fact() != MissingFact.CAPACITY) {
            return Optional.of(FieldPath.of("machine"));
        }
        return Optional.ofNullable(switch (question.fact()) {
            case PLACE -> place(object);
            case MACHINE -> FieldPath.of("machine");
            case HYPERVISOR -> FieldPath.of("host");
            case SUPPLY -> supply(question.part(), object);
            case FEED -> FieldPath.of("feed");
            case SWITCH -> port(question.part(), object).isPresent() ? through(question.part(), object) : ports(question.part(), object);
            case GATEWAY -> FieldPath.of("gateway");
            case UPLINKS -> FieldPath.of("uplinks");
            case PORTS, ADDRESS -> ports(question.part(), object);
            case INTERFACES -> FieldPath.of("interfaces");
            case SUBNET -> FieldPath.of("subnet");
            case VOLUME -> FieldPath.of(object instanceof SharedStorage ? "luns" : "instanceAttributes");
            case TIMES -> FieldPath.of("times");
            case CAPACITY -> FieldPath.of(object instanceof Machine ? "memory" : "utilization");
            case SITE_LINKS, SWITCHES, WITNESS, REPLICATION, PROMOTION, OTHER -> null;
        });
    }

    private static FieldPath place(Element object) {
        return FieldPath.of(switch (object) {
            case Pdu _ -> "rack";
            case Rack _, PowerFeed _ -> "site";
            case VirtualMachine _ -> "host";
            case Primitive _ -> "wiring";
            default -> "place";
        });
    }

    private static FieldPath supply(Part part, Element object) {
        if (part.aspect() == Part.Aspect.SUPPLY && object instanceof Equipment equipment && part.number() <= equipment.supplies().size()) {
            return FieldPath.of("supplies", part.number(), "source");
        }
        return FieldPath.of(switch (object) {
            case Pdu _ -> "feed";
            case Primitive _ -> "wiring";
            case QuorumDevice _ -> "place";
            case VirtualMachine _ -> "host";
            default -> "supplies";
        });
    }

    static Optional<Port> port(Part part, Element object) {
        List<Port> ports = switch (object) {
            case Host host when part.aspect() == Part.Aspect.CONTROLLER -> host.controller().flatMap(bmc -> bmc.port()).stream().toList();
            case Pdu pdu -> pdu.port().stream().toList();
            case Machine machine when part.aspect() == Part.Aspect.PORT -> machine.ports();
            case SharedStorage storage when part.aspect() == Part.Aspect.PORT -> storage.ports();
            default -> List.of();
        };
        return ports.stream().skip(Math.max(0, part.number() - 1)).findFirst();
    }

    private static FieldPath through(Part part, Element object) {
        if (object instanceof Pdu) {
            return FieldPath.of("port", "through");
        }
        return part.aspect() == Part.Aspect.CONTROLLER ? FieldPath.of("controller", "port", "through")
                : FieldPath.of("ports", part.number(), "through");
    }

    private FieldPath ports(Part part, Element object) {
        return switch (object) {
            case Host host when part.aspect() == Part.Aspect.CONTROLLER ->
                    host.controller().isPresent() ? FieldPath.of("controller", "port") : FieldPath.of("controller");
            case Pdu _ -> FieldPath.of("port");
            case QuorumDevice _ -> FieldPath.of("place");
            case Primitive resource -> FieldPath.of(topology.isFenceDevice(resource) ? "wiring" : "instanceAttributes");
            default -> FieldPath.of("ports");
        };
    }

    private Optional<FactField> field(Question question, Element object, FieldPath path) {
        Record record = (Record) object;
        Class<? extends Record> owner = path.owner(record).getClass();
        Function<Object, Edit> edit = value -> Edit.of("",
                design -> Changes.element(design, object.id(), Element.class, present -> (Element) path.write((Record) present, value)));
        // Ports of different networks rarely share a switch, and the supplies of one object should not share a source.
        Object slot = question.fact() == MissingFact.SWITCH ? port(question.part(), object).map(Port::network) : question.part().number();
        boolean isUnique = UNIQUE.contains(path.last());
        List<Object> likeness = List.of(question.fact(), owner, path.last(), isUnique ? object.id() : slot, isPromotable(object));
        return forms.of(owner).fields().filter(field -> field.component().equals(path.last())).findFirst()
                .map(field -> question.fact() == MissingFact.TIMES ? recoveryTimes(object) : field)
                .map(field -> new FactField(question, object.name() + question.part().suffix(), object, path.first(), field,
                        path.read(record), edit, likeness));
    }

    /// Returns a field with only the times that a recovery lacks. The inspector has the others.
    private Field recoveryTimes(Element resource) {
        Set<String> needed = isPromotable(resource) ? Set.of("start", "promote") : Set.of("start");
        List<Field> fields = forms.of(TypicalTimes.class).fields().filter(field -> needed.contains(field.component())).toList();
        Form<TypicalTimes> form = new Form<>(TypicalTimes.class, List.of(Form.section("", fields.toArray(Field[]::new))));
        return Field.of("times", "", RecordEditor.of(form));
    }

    private boolean isPromotable(Element object) {
        return object instanceof Primitive resource && SlowOperations.isPromotable(facts, resource);
    }

    /// Returns the device paths that are on no volume. Those of a fence device are the SBD disks.
    private Stream<String> devices(Primitive resource) {
        Stream<String> devices =
                topology.isFenceDevice(resource)
                        ? facts.sbd().disks().value().orElse(List.of()).stream() : StorageUse.of(facts).devices(resource);
        List<SharedStorage.Lun> volumes = topology.all(SharedStorage.class).flatMap(storage -> storage.luns().stream()).toList();
        return devices.distinct().filter(device -> volumes.stream().noneMatch(volume -> volume.holds(device)));
    }

    /// A resource is linked to a storage by a volume that has its device path.
    private FactField volume(Question question, Primitive resource, String device) {
        return storage(question, "%s (%s)".formatted(resource.name(), device), resource,
                (design, storage) -> VolumeUse.withPath(storage, Optional.empty(), device).apply(design));
    }

    /// The disks of all resources are one question. SBD disks, and the disks of VMs that the cluster does not manage, are two more.
    private FactField storage(Question question, String name, Element object, BiFunction<Design, SharedStorage, Design> link) {
        Field field = Field.of("storage", "Storage", Controls.reference("unknown", SharedStorage.class));
        Function<Object, Edit> edit = value -> Edit.of("",
                design -> design.topology().find(((Optional<?>) value).map(ElementId.class::cast), SharedStorage.class)
                        .map(storage -> link.apply(design, storage)).orElse(design));
        boolean isSbd = object instanceof Primitive resource && topology.isFenceDevice(resource);
        boolean isUnmanaged = object instanceof VirtualMachine && question.part().element().equals(object.id());
        String component = object instanceof VirtualMachine ? "storage" : isSbd ? "instanceAttributes" : "storage-volume";
        return new FactField(question, name, object, component, field, Optional.empty(), edit,
                List.of(MissingFact.VOLUME, isSbd, isUnmanaged));
    }

    /// One witness serves all mirrored volumes of a storage that have none.
    private static FactField witness(Question question, SharedStorage storage) {
        Field field = Field.of("witness", "Witness site", Controls.reference("unknown", Site.class));
        Function<Object, Edit> edit = value -> storage.luns().stream().filter(lun -> !lun.mirrors().isEmpty() && lun.witness().isEmpty())
                .map(lun -> VolumeUse.change("", storage, lun, lun.withWitness(((Optional<?>) value).map(ElementId.class::cast))))
                .reduce(Edit.of("", design -> design), Edit::then);
        return new FactField(question, storage.name(), storage, "luns", field, Optional.empty(), edit, List.of(MissingFact.WITNESS));
    }
}
