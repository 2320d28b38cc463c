package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.designfile.ElementEntries;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Term;
import org.quorate.model.VirtualMachine;

/// The manual steps in the machine room. What is added or changed comes before the script, and what is removed after it. A value that
/// only one design states describes what exists, and is no step.
final class HardwareSteps {

    /// The keys of labels and measurements, and the address of a PDU, which [FenceAddressSteps] handles.
    private static final Set<String> NO_WORK = Set.of("id", "name", "letter", "purpose", "roundTrip", "gateway", "address");
    private static final Set<String> PLACES = Set.of("place", "rack", "site", "host", "zone");
    private static final Set<String> ENDS = Set.of("from", "to");
    private static final Set<String> SIZES = Set.of("cores", "memory");

    private final Facts before;
    private final Facts after;
    private final HardwareMatch match;
    private final AddressSteps addresses;
    private final List<ManualStep> changes = new ArrayList<>();

    /// An object as both designs have it.
    private record Both(PhysicalElement old, PhysicalElement now) {
    }

    /// @param addresses is told the new addresses of ports
    HardwareSteps(Facts before, Facts after, HardwareMatch match, AddressSteps addresses) {
        this.before = before;
        this.after = after;
        this.match = match;
        this.addresses = addresses;
        for (PhysicalElement now : after.topology().all(PhysicalElement.class).toList()) {
            match.earlier(now).filter(old -> !old.equals(now)).ifPresent(old -> compare(new Both(old, now)));
        }
        after.topology().all(SharedStorage.class).forEach(this::mirror);
        match.links().forEach(this::relink);
    }

    private void mirror(SharedStorage now) {
        Optional<SharedStorage> old = match.earlier(now).map(SharedStorage.class::cast);
        if (old.isEmpty() && !match.installed().contains(now)) {
            return;
        }
        for (Lun volume : now.luns()) {
            // A change from one mirror to another is an ordinary change of the volume.
            boolean wasMirrored = old.stream().flatMap(each -> each.luns().stream())
                    .anyMatch(each -> each.name().equals(volume.name()) && !each.mirrors().isEmpty());
            for (ElementId copy : wasMirrored ? List.<ElementId>of() : volume.mirrors()) {
                String text = "Mirror volume %s of %s to %s.".formatted(volume.name(), now.name(), name(after, Optional.of(copy)));
                changes.add(ManualStep.before(text).about(now.id()));
            }
        }
    }

    /// The cluster can start a VM only on nodes that have its libvirt definition.
    private String definition(PhysicalElement vm) {
        return after.topology().all(Primitive.class).filter(resource -> resource.machine().equals(Optional.of(vm.id())))
                .flatMap(resource -> resource.parameter("config").stream()).findFirst()
                .map(" Copy its definition to %s on each node that can run it."::formatted).orElse("");
    }

    /// The steps for whole objects that come or go.
    List<ManualStep> objects() {
        List<ManualStep> steps = new ArrayList<>();
        for (PhysicalElement element : match.installed()) {
            String text = switch (element) {
                case VirtualMachine _ -> "Create %s.";
                case Equipment _, Pdu _ -> "Install and connect %s.";
                case Rack _ -> "Install %s.";
                default -> "Set up %s.";
            };
            steps.add(ManualStep.before(text.formatted(title(element)) + definition(element)).about(element.id()));
        }
        match.removed().forEach(element -> steps.add(ManualStep.after("Remove " + title(element) + ".").about(element.id())));
        return steps;
    }

    /// The steps for objects that stay.
    List<ManualStep> changes() {
        return changes;
    }

    private void compare(Both object) {
        for (String key : ElementEntries.of(object.now()).keySet()) {
            if (NO_WORK.contains(key)) {
                continue;
            }
            Object old = comparable(object.old(), key);
            Object now = comparable(object.now(), key);
            if (match.agree(old, now)) {
                continue;
            }
            if (old instanceof List<?> items) {
                compareItems(object, key, items, (List<?>) now);
            } else {
                change(object, key, old, now);
            }
        }
    }

    /// [FenceAddressSteps] handles the address of a BMC.
    private static Object comparable(PhysicalElement element, String key) {
        return element instanceof Host host && key.equals("controller")
                ? host.controller().map(controller -> controller.withAddress(Optional.empty())) : Components.get((Record) element, key);
    }

    private void change(Both object, String key, Object old, Object now) {
        String values = "from %s to %s.".formatted(words(object.old(), key, old, before), words(object.now(), key, now, after));
        boolean needsStop = SIZES.contains(key) || PLACES.contains(key) && object.now() instanceof Host;
        String text = PLACES.contains(key) ? "Move %s %s".formatted(title(object.now()), values)
                : "Change the %s of %s %s".formatted(ENDS.contains(key) ? "end" : key, title(object.now()), values);
        add(Moment.BEFORE, object, text + (needsStop ? nodeStop(object) : ""));
    }

    private void compareItems(Both object, String key, List<?> old, List<?> now) {
        List<Object> lost = new ArrayList<>(old);
        List<Object> gained = new ArrayList<>(now);
        takePairs(lost, gained, Object::equals);
        takePairs(lost, gained, match::agree);
        for (List<Object> pair : takePairs(lost, gained, this::isSamePart)) {
            switch (pair.getFirst()) {
                case Port port -> changePort(object, port, (Port) pair.getLast());
                case PowerSupply supply -> add(Moment.BEFORE, object,
                        "Move the power cord of %s from %s to %s.%s".formatted(title(object.now()),
                                words(object.old(), key, List.of(supply), before), words(object.now(), key, List.of(pair.getLast()), after),
                                old.size() == 1 ? nodeStop(object) : ""));
                default -> change(object, key, List.of(pair.getFirst()), List.of(pair.getLast()));
            }
        }
        for (Object item : gained) {
            if (item instanceof Port port) {
                port.address().ifPresent(addresses::skipAdding);
            }
            String form = isCable(item) ? "Connect %2$s to %1$s." : "Add %s to the %3$s of %2$s.";
            add(Moment.BEFORE, object, form.formatted(words(object.now(), key, List.of(item), after), title(object.now()), key));
        }
        for (Object item : lost) {
            String form = isCable(item) ? "Disconnect %2$s from %1$s." : "Remove %s from the %3$s of %2$s.";
            add(Moment.AFTER, object, form.formatted(words(object.old(), key, List.of(item), before), title(object.now()), key));
        }
    }

    private static boolean isCable(Object item) {
        return item instanceof Port || item instanceof PowerSupply;
    }

    /// Whether two items that differ are the same port, power supply or volume.
    private boolean isSamePart(Object old, Object now) {
        return switch (old) {
            case Port port -> match.agree(port.network(), ((Port) now).network());
            case Lun lun -> lun.name().equals(((Lun) now).name());
            default -> old instanceof PowerSupply;
        };
    }

    /// Removes the items that belong together from both lists, and returns them.
    private static List<List<Object>> takePairs(List<Object> old, List<Object> now, BiPredicate<Object, Object> belongTogether) {
        List<List<Object>> pairs = new ArrayList<>();
        for (Object item : List.copyOf(old)) {
            Optional<Object> partner = now.stream().filter(other -> belongTogether.test(item, other)).findFirst();
            if (partner.isPresent()) {
                old.remove(item);
                now.remove(partner.get());
                pairs.add(List.of(item, partner.get()));
            }
        }
        return pairs;
    }

    private void changePort(Both object, Port old, Port now) {
        if (!match.agree(old.through(), now.through())) {
            add(Moment.BEFORE, object, "Move the %s cable of %s from %s to %s.%s".formatted(name(after, Optional.of(now.network())),
                    title(object.now()), name(before, old.through()), name(after, now.through()), nodeStop(object)));
        }
        if (match.agree(old.address(), now.address())) {
            return;
        }
        if (now.isDynamic()) {
            change(object, "ports", List.of(old), List.of(now));
        } else {
            addresses.replace(title(object.now()), object.now().id(), old.address().orElseThrow(), now.address().orElseThrow());
        }
    }

    private void relink(ObjectChange change) {
        for (ValueChange value : change.values()) {
            if (value.before().isPresent() && value.after().isPresent()) {
                changes.add(new ManualStep(Moment.BEFORE, "Change the %s: %s from %s to %s.".formatted(change.title(), value.name(),
                        value.before().get(), value.after().get()), change.element()));
            }
        }
    }

    /// A node whose machine goes down or loses its network unannounced is fenced.
    private String nodeStop(Both object) {
        for (Node node : before.nodes().all()) {
            if (node.kind() != Node.Kind.GUEST && node.machine().equals(Optional.of(object.old().id()))) {
                boolean isRemote = node.kind() == Node.Kind.REMOTE;
                String name = ShellQuoting.word(node.name());
                return " Run pcs %s %s first, and pcs %s %s afterwards.".formatted(isRemote ? "resource disable" : "cluster stop", name,
                        isRemote ? "resource enable" : "cluster start", name);
            }
        }
        return "";
    }

    private void add(Moment moment, Both object, String text) {
        changes.add(new ManualStep(moment, text, Optional.of(object.now().id())));
    }

    /// Returns a value for one key of an object in words, with the names of what it refers to.
    private static String words(PhysicalElement element, String key, Object value, Facts facts) {
        PhysicalElement changed = (PhysicalElement) Components.with((Record) element, key, value);
        return ElementEntries.named(changed, facts.topology()).getOrDefault(key, "nothing");
    }

    private static String name(Facts facts, Optional<ElementId> id) {
        return id.map(known -> facts.topology().find(known).map(Element::name).orElse(known.value())).orElse("nothing");
    }

    private static String title(PhysicalElement element) {
        return Term.of(element).one() + " " + element.name();
    }
}
