package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.export.change.Handover;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Altered;
import org.quorate.export.change.HardwareChange.Moved;
import org.quorate.export.change.HardwareChange.Recabled;
import org.quorate.export.change.HardwareChange.Removed;
import org.quorate.export.change.HardwareChange.Repowered;
import org.quorate.export.change.HardwareChange.Unconfirmed;
import org.quorate.export.change.HardwareChanges;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.pcs.HardwareTask.Outage;
import org.quorate.export.pcs.HardwareTask.Stage;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Rack;
import org.quorate.model.Term;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// The manual steps in the machine room. Changes with the same words are one step, and so is all that may be in place already.
public final class HardwareSteps {

    private final Facts before;
    private final Facts after;
    private final HardwareMatch match;
    private final List<HardwareChange> changes;

    /// Those of racks and PDUs.
    private final List<HardwareChange> moves;

    /// One of the tasks that a change needs.
    private record Work(HardwareTask task, HardwareChange change) {

        boolean isUnconfirmed() {
            return change instanceof Unconfirmed;
        }
    }

    HardwareSteps(Facts before, Facts after, HardwareMatch match) {
        this.before = before;
        this.after = after;
        this.match = match;
        changes = HardwareChanges.of(match);
        moves = changes.stream().filter(change -> change instanceof Moved && (change.object() instanceof Rack || change
                .object() instanceof Pdu))
                .toList();
    }

    /// Returns the part of the manual steps that needs no knowledge of the script.
    public static List<ManualStep> between(Facts before, Facts after) {
        return new HardwareSteps(before, after, new HardwareMatch(before.topology(), after.topology())).all();
    }

    /// Passes on the new addresses of ports, for which [AddressSteps] has the steps.
    void report(AddressSteps addresses) {
        for (HardwareChange change : changes) {
            if (isNewAddress(change) && change instanceof Altered(PhysicalElement owner, String _, var old, var now)) {
                addresses.replace(Term.of(owner).one() + " " + owner.name(), owner.id(), ((Port) old.orElseThrow()).address().orElseThrow(),
                        ((Port) now.orElseThrow()).address().orElseThrow());
            } else if (change instanceof Recabled cable && cable.old().isEmpty()) {
                cable.now().flatMap(Port::address).ifPresent(addresses::skipAdding);
            }
        }
    }

    private static boolean isNewAddress(HardwareChange change) {
        return change instanceof Altered value && value.now().orElse(null) instanceof Port port && !port.isDynamic();
    }

    /// The steps, in the order in which they are due at each moment.
    List<ManualStep> all() {
        HardwareWording wording = new HardwareWording(before.topology(), after.topology(), changes, Handover.among(changes, before, after));
        List<Work> works = new ArrayList<>();
        for (HardwareChange change : changes) {
            if (!isNewAddress(change)) {
                wording.tasks(change).forEach(task -> works.add(new Work(task, change)));
            }
        }
        works.sort(Comparator.comparing(work -> work.task().stage()));
        List<Work> carried = works.stream().filter(work -> carrier(work.change()).isPresent()).toList();
        works.removeAll(carried);
        // What may be in place already is due with its first part, but after the new objects that it may need.
        Stage ofUnconfirmed = works.stream().filter(Work::isUnconfirmed).map(work -> work.task().stage()).findFirst()
                .filter(stage -> stage.compareTo(Stage.SWITCH_SETTINGS) > 0).orElse(Stage.SWITCH_SETTINGS);
        works.sort(Comparator.comparing(work -> work.isUnconfirmed() ? ofUnconfirmed : work.task().stage()));
        List<ManualStep> steps = new ArrayList<>();
        for (List<Work> alike : Groups.of(works, HardwareSteps::stepKey)) {
            steps.add(alike.getFirst().isUnconfirmed() ? unconfirmed(alike) : step(alike, carried));
        }
        match.links().forEach(link -> steps.addAll(relinking(link)));
        return steps;
    }

    private static Object stepKey(Work work) {
        return work.isUnconfirmed() ? Unconfirmed.class : List.of(work.task(), isOfRack(work));
    }

    private static boolean isOfRack(Work work) {
        return work.change() instanceof Moved(Rack _, ElementId _);
    }

    /// Returns the move of a rack or PDU during which a cable, cord or feed changes.
    private Optional<HardwareChange> carrier(HardwareChange change) {
        List<ElementId> ends = switch (change) {
            case Recabled _, Repowered _ -> List.of(change.object().id());
            case Altered value when value.key().equals("feed") || value.key().equals("uplinks") -> Stream.concat(
                    Stream.of(value.object().id()), ElementIds.within(List.of(value.old(), value.now()))).toList();
            default -> List.of();
        };
        PlaceTree places = PlaceTree.of(before.topology());
        return moves.stream().filter(move -> ends.stream().anyMatch(end -> places.isIn(end, move.object().id()))).findFirst();
    }

    /// A PDU device keeps its outlets until the push, whatever is plugged into them.
    List<ManualStep> outdatedOutlets() {
        List<String> devices = new ArrayList<>();
        for (HardwareChange change : changes) {
            if (change instanceof Repowered cord && cord.now().isPresent() && earlier(cord.object()).orElse(null) instanceof Host host) {
                before.nodes().on(host.id()).ifPresent(node -> before.fencing().devices().stream()
                        .filter(device -> device.agent() == FenceAgent.OUTLET && device.targets().contains(node.name()))
                        .forEach(device -> devices.add(device.name())));
            }
        }
        if (devices.isEmpty()) {
            return List.of();
        }
        return List.of(ManualStep.before("Do the remaining steps without a pause. Until the push, fencing by "
                + Ranges.all(devices.stream().distinct().toList())
                + " switches only the old outlets, and can report success while the host keeps running."));
    }

    /// @param carried the work that belongs to the step of a move
    private ManualStep step(List<Work> alike, List<Work> carried) {
        HardwareTask task = alike.getFirst().task();
        List<Element> objects = objects(alike);
        List<HardwareChange> covered = new ArrayList<>(alike.stream().map(Work::change).toList());
        List<Work> parts = carried.stream().filter(work -> covered.contains(carrier(work.change()).orElseThrow())).toList();
        parts.forEach(work -> covered.add(work.change()));
        // Cables can join the racks, so they move together.
        boolean isTogether = isOfRack(alike.getFirst());
        boolean isOneAtATime = objects.size() > 1 && task.outage() != Outage.NONE && !isTogether;
        StringBuilder details = new StringBuilder(task.detail());
        Optional<String> caution = Optional.empty();
        if (task.outage() != Outage.NONE) {
            List<Element> running = objects.stream().<Element>flatMap(object -> earlier(object).stream()).toList();
            SafeShutdown.Precautions precautions = new SafeShutdown(before).around(running, task.outage() == Outage.POWERED_OFF,
                    isTogether);
            details.append(precautions.sentences());
            caution = precautions.caution();
        }
        details.append(parts.isEmpty() ? "" : " During the move, while the power is off:");
        Groups.of(parts, Work::task).forEach(part -> details.append(" %s.%s".formatted(action(part), part.getFirst().task().detail())));
        String text = action(alike) + (isOneAtATime ? ", one at a time." : ".") + details;
        ManualStep.Hardware hardware = new ManualStep.Hardware(action(alike), List.copyOf(covered), task.outage() != Outage.NONE,
                isOneAtATime || !details.isEmpty());
        return new ManualStep(task.stage().moment(), text, Optional.of(objects.getFirst().id()), Optional.of(hardware), false,
                Optional.empty(), caution);
    }

    private static List<Element> objects(List<Work> works) {
        return works.stream().map(work -> work.change().object()).distinct().toList();
    }

    private static String action(List<Work> alike) {
        HardwareTask task = alike.getFirst().task();
        List<String> names = objects(alike).stream().map(Element::name).toList();
        boolean isOfWholeObjects = alike.getFirst().change().work() instanceof Added || alike.getFirst().change() instanceof Removed;
        String start = isOfWholeObjects && names.size() > 1 ? plural(task.start()) : task.start();
        boolean needsEach = names.size() > 1 && (task.stage() == Stage.SIZES || task.stage() == Stage.VOLUMES);
        return "%s %s%s%s".formatted(start, needsEach ? "each of " : "", Ranges.all(names), task.end());
    }

    private static String plural(String wordsWithNoun) {
        return wordsWithNoun + (wordsWithNoun.endsWith("ch") ? "es" : "s");
    }

    private Optional<? extends Element> earlier(Element object) {
        return object instanceof PhysicalElement hardware ? match.earlier(hardware) : before.topology().named(object.getClass(), object
                .name());
    }

    private ManualStep unconfirmed(List<Work> works) {
        List<ManualStep> parts = Groups.of(works, Work::task).stream().map(alike -> step(alike, List.of())).toList();
        String text = parts.stream().map(ManualStep::text).collect(Collectors.joining(" ", "Unless already done: ", ""));
        String action = parts.getFirst().hardware().orElseThrow().action();
        return new ManualStep(Moment.BEFORE, text, parts.getFirst().element(),
                Optional.of(new ManualStep.Hardware(action, works.stream().map(Work::change).toList(), false, true)), false);
    }

    /// The move of the quorum device is among the hardware changes.
    private static List<ManualStep> relinking(ObjectChange link) {
        return link.values().stream().filter(value -> value.before().isPresent() && value.after().isPresent())
                .filter(_ -> link.key().type() != Type.QUORUM_DEVICE_HARDWARE)
                .map(value -> new ManualStep(Moment.BEFORE, "Change the %s: %s from %s to %s.".formatted(link.title(), value.name(),
                        value.before().get(), value.after().get()), link.element()))
                .toList();
    }
}
