package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.FencingDraft;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.simulate.fencing.LevelAppender;
import org.quorate.simulate.fencing.SbdSetup;

/// Writes a setup to its design: hardware, fence devices, fencing levels and cluster options. Everything else stays as it is.
final class FencingWriter {

    private final FencingSetup setup;
    private final ExistingFencing existing;
    private final FencingDraft draft;
    private final HardwareWriter hardware;
    private final DeviceWriter devices;

    /// The devices of every node afterwards, including nodes outside the setup.
    private final Map<Node, Map<FencingMethod, List<String>>> used = new LinkedHashMap<>();

    FencingWriter(FencingSetup setup) {
        this.setup = setup;
        existing = setup.existing();
        draft = new FencingDraft(existing.design());
        hardware = new HardwareWriter(setup, draft);
        devices = new DeviceWriter(setup, draft, hardware);
        existing.nodes().forEach(node -> used.put(node, existing.of(node).devices()));
    }

    FencingResult write() {
        List<Node> written = setup.nodes().stream().filter(setup::isWritten).toList();
        written.forEach(hardware::write);
        written.forEach(node -> used.put(node, new LinkedHashMap<>()));
        setup.levels().forEach(level -> written.forEach(node -> provide(level, node)));
        devices.writeTargets();
        for (PlannedLevel level : setup.levels()) {
            PlannedLevel read = existing.level(level.method(), setup.nodes());
            setup.nodes().stream().filter(node -> !setup.isLocked(node))
                    .flatMap(node -> used(node).getOrDefault(level.method(), List.of()).stream()).distinct()
                    .forEach(name -> devices.update(level, read, name));
        }
        List<Node> reordered = written.stream().filter(this::needsOtherLevels).toList();
        List<Node> watched = reordered.stream().filter(node -> used(node).containsKey(FencingMethod.WATCHDOG)).toList();
        if (!watched.isEmpty()) {
            SbdSetup.listInWatchdogDevice(existing.facts(), draft, watched);
        }
        LevelAppender appender = new LevelAppender(existing.facts(), draft);
        for (Node node : reordered) {
            if (keepsItsLevels(node)) {
                appendLevels(node, appender);
            } else {
                writeLevels(node);
            }
        }
        appender.write();
        written.forEach(this::releaseDevices);
        Set<FencingMethod> methods = used.values().stream().flatMap(each -> each.keySet().stream()).collect(Collectors.toSet());
        Design design = enabled(new SbdWriter(setup, methods).write(draft.design()));
        return new FencingResult(setup, FencingBuilder.complete(setup.design(), design), used);
    }

    private void provide(PlannedLevel level, Node node) {
        NodeFencing before = existing.of(node);
        List<String> names = before.devices(level.method());
        if (setup.gives(level, node)) {
            boolean isComplete = setup.applies(level.method(), node) && !setup.isIncomplete(level, node);
            names = isComplete ? devices.provide(level, node) : List.of();
        }
        // On its own, a part of a mixed level would report success although the rest was not done.
        boolean isInMixedLevel = before.devices(level.method()).isEmpty() && setup.level(FencingMethod.OTHER).isPresent()
                && before.devices(FencingMethod.OTHER).containsAll(names);
        if (!names.isEmpty() && !isInMixedLevel) {
            used(node).put(level.method(), names);
        }
    }

    private Map<FencingMethod, List<String>> used(Node node) {
        return Objects.requireNonNull(used.get(node));
    }

    private boolean needsOtherLevels(Node node) {
        NodeFencing before = existing.of(node);
        if (!setup.isAligned(node) && !setup.isRearranged()) {
            return !used(node).equals(before.devices());
        }
        return before.custom() || !before.tries(List.copyOf(used(node).values())) || setup.isRearranged() && !before.levels().isEmpty();
    }

    private boolean keepsItsLevels(Node node) {
        Map<FencingMethod, List<String>> old = new HashMap<>(used(node));
        old.keySet().removeIf(setup::isNew);
        return !setup.isAligned(node) && !setup.isRearranged() && !old.isEmpty() && old.equals(existing.of(node).devices());
    }

    private void appendLevels(Node node, LevelAppender appender) {
        for (int index = 0; index < setup.levels().size(); index++) {
            FencingMethod method = setup.levels().get(index).method();
            List<String> names = used(node).get(method);
            if (names == null || !setup.isNew(method)) {
                continue;
            }
            if (method == FencingMethod.KDUMP && index == 0) {
                appender.addFirstLevel(node, names);
            } else {
                appender.addLevel(node, names, index + 1);
            }
        }
    }

    /// Existing levels keep their ids. The only device of a node needs no level.
    private void writeLevels(Node node) {
        NodeFencing before = existing.of(node);
        List<String> names = used(node).values().stream().flatMap(List::stream).toList();
        if (setup.levels().size() == 1 && names.size() == 1 && before.levels().isEmpty() && before.devices().isEmpty()) {
            return;
        }
        Map<String, List<String>> wanted = new LinkedHashMap<>();
        for (int index = 0; index < setup.levels().size(); index++) {
            List<String> step = used(node).get(setup.levels().get(index).method());
            if (step != null) {
                wanted.put(Integer.toString(index + 1), step);
            }
        }
        List<FencingLevel> spare = new ArrayList<>();
        for (FencingLevel level : before.levels()) {
            if (level.target() instanceof FencingLevel.NodeTarget) {
                Optional.ofNullable(wanted.remove(level.index())).ifPresentOrElse(step -> draft.put(withDevices(level, step)),
                        () -> spare.add(level));
            }
        }
        wanted.forEach((index, step) -> {
            if (spare.isEmpty()) {
                draft.addLevel(node.name(), new FencingLevel.NodeTarget(node.name()), Integer.parseInt(index), step);
            } else {
                draft.put(withDevices(spare.removeFirst(), step).withIndex(index));
            }
        });
        spare.forEach(draft::remove);
    }

    private static FencingLevel withDevices(FencingLevel level, List<String> names) {
        return Set.copyOf(level.devices()).equals(Set.copyOf(names)) ? level : level.withDevices(names);
    }

    /// Removes a node from the devices that it no longer uses. Devices of a level that merely lacks a value stay.
    private void releaseDevices(Node node) {
        existing.of(node).devices().forEach((method, names) -> {
            if (setup.level(method).filter(level -> setup.isIncomplete(level, node) && !setup.isEdited(level, node)).isEmpty()) {
                names.stream().filter(name -> !uses(node, name)).forEach(name -> release(name, node, setup.level(method).isEmpty()));
            }
        });
    }

    private boolean uses(Node node, String device) {
        return used(node).values().stream().anyMatch(names -> names.contains(device));
    }

    /// A device is deleted with its last target, because a device without targets can answer for every node.
    private void release(String name, Node node, boolean methodIsRemoved) {
        draft.device(name).ifPresent(device -> {
            FenceTargets targets = devices.targets(device);
            boolean hasTargets = !targets.named().isEmpty();
            Optional<Primitive> rest = targets.remove(node.name());
            boolean needed = used.keySet().stream().anyMatch(other -> uses(other, name))
                    || draft.all(FencingLevel.class).anyMatch(level -> level.devices().contains(name));
            if (hasTargets && rest.isPresent()) {
                draft.put(rest.get());
            } else if (!needed && (hasTargets || methodIsRemoved)) {
                draft.remove(device);
            }
        });
    }

    private Design enabled(Design design) {
        if (!setup.has(FencingSetup.Consent.ENABLE_FENCING) || design.topology().cluster().property("stonith-enabled").isEmpty()) {
            return design;
        }
        return PropertyEdit.set(design, design.topology().cluster().spelling("stonith-enabled"), "true");
    }
}
