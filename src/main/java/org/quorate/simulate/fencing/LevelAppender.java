package org.quorate.simulate.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FencingDraft;
import org.quorate.model.FencingLevel;
import org.quorate.model.Numbers;

/// Appends fencing levels so that each node keeps the methods that it has.
///
/// - A node with levels uses no other device, so its first level comes with levels for its present devices.
/// - Levels by name hide those by pattern or attribute, so a node that leaves such a target gets copies of its levels.
/// - The watchdog never fails, so a final watchdog level stays last. Its index rises if there is no free one before it.
///
/// Source: Pacemaker daemons/fenced/fenced_commands.c (`find_topology_for_host`), fenced_remote.c (`advance_topology_level`)
public final class LevelAppender {

    private static final List<String> WATCHDOG = List.of(Fencing.WATCHDOG);

    private record NewLevel(List<String> devices, int lowestIndex) {

        boolean isFirst() {
            return lowestIndex == 0;
        }
    }

    private final Facts facts;
    private final Fencing fencing;
    private final FencingDraft draft;
    private final Map<Node, List<NewLevel>> added = new LinkedHashMap<>();
    private final Set<Node> needingLevels = new HashSet<>();

    /// @param facts of the design before the draft's changes
    public LevelAppender(Facts facts, FencingDraft draft) {
        this.facts = facts;
        this.draft = draft;
        fencing = facts.fencing();
    }

    public void addLevel(Node node, List<String> devices, int lowestIndex) {
        needingLevels.add(node);
        add(node, new NewLevel(devices, lowestIndex));
    }

    /// Adds a level before all others, whose indexes rise as far as necessary.
    public void addFirstLevel(Node node, List<String> devices) {
        addLevel(node, devices, 0);
    }

    /// Adds a level unless the node then has only one device.
    void addMethod(Node node, List<String> devices) {
        add(node, new NewLevel(devices, 1));
    }

    private void add(Node node, NewLevel level) {
        if (fencing.levels(node.name()).stream().noneMatch(present -> present.devices().containsAll(level.devices()))) {
            added.computeIfAbsent(node, _ -> new ArrayList<>()).add(level);
        }
    }

    public void write() {
        Map<FencingLevel.Target, Boolean> extendable = new HashMap<>();
        Set<FencingLevel.Target> extended = new HashSet<>();
        added.forEach((node, levels) -> {
            List<FencingLevel> present = fencing.levels(node.name());
            FencingLevel.Target byName = new FencingLevel.NodeTarget(node.name());
            if (present.isEmpty()) {
                append(node, byName, present, firstLevels(node, levels));
            } else if (!extendable.computeIfAbsent(present.getFirst().target(), target -> allGet(target, levels))) {
                List<FencingLevel> copies = new ArrayList<>();
                present.forEach(level -> copies.add(draft.addLevel(node.name(), byName, index(level), level.devices())));
                append(node, byName, copies, levels);
            } else if (extended.add(present.getFirst().target())) {
                append(node, present.getFirst().target(), present, levels);
            }
        });
    }

    /// The highest index that the node's present methods have or need.
    public static int lastIndex(Facts facts, Node node) {
        List<FencingLevel> levels = facts.fencing().levels(node.name());
        return levels.isEmpty() ? facts.fencing().steps(node.name()).size() + 1 : index(levels.getLast());
    }

    private boolean allGet(FencingLevel.Target target, List<NewLevel> levels) {
        return target instanceof FencingLevel.NodeTarget || facts.nodes().all().stream()
                .filter(node -> node.kind() != Node.Kind.GUEST)
                .filter(node -> fencing.levels(node.name()).stream().anyMatch(level -> level.target().equals(target)))
                .allMatch(node -> levels.equals(added.get(node)));
    }

    private List<NewLevel> firstLevels(Node node, List<NewLevel> wanted) {
        List<NewLevel> levels = new ArrayList<>();
        presentMethods(node).stream().filter(devices -> wanted.stream().noneMatch(level -> level.devices().containsAll(devices)))
                .forEach(devices -> levels.add(new NewLevel(devices, 1)));
        levels.addAll(wanted);
        levels.sort(Comparator.comparing((NewLevel level) -> !level.isFirst()).thenComparing(level -> level.devices().equals(WATCHDOG)));
        boolean isOneDevice = levels.size() == 1 && levels.getFirst().devices().size() == 1;
        return isOneDevice && !needingLevels.contains(node) ? List.of() : levels;
    }

    /// The methods of a node without levels. Its PDUs are one method. kdump is first, because other methods would end the dump.
    private List<List<String>> presentMethods(Node node) {
        List<FenceDevice> devices = fencing.covering(node.name()).filter(device -> isMethod(device, node))
                .sorted(Comparator.comparing((FenceDevice device) -> device.agent() != FenceAgent.KDUMP).thenComparing(FenceDevice::agent))
                .toList();
        List<String> pdus = devices.stream()
                .filter(device -> device.agent() == FenceAgent.OUTLET && device.reach(node.name()) == FenceDevice.Reach.YES)
                .map(FenceDevice::name).toList();
        Set<List<String>> methods = new LinkedHashSet<>();
        devices.forEach(device -> methods.add(pdus.contains(device.name()) ? pdus : List.of(device.name())));
        if (fencing.isByWatchdog(node)) {
            methods.add(WATCHDOG);
        }
        return List.copyOf(methods);
    }

    /// Excludes the devices that would report success while the node keeps running.
    private boolean isMethod(FenceDevice device, Node node) {
        boolean controlsOtherHost = device.reach(node.name()) == FenceDevice.Reach.TAKEN_FOR && !FencePaths.of(facts).isBehind(device,
                node);
        return device.agent() != FenceAgent.PRETENCE && !controlsOtherHost && fencing.ignored(device).isEmpty();
    }

    private void append(Node node, FencingLevel.Target target, List<FencingLevel> present, List<NewLevel> levels) {
        boolean endsWithWatchdog = !present.isEmpty() && present.getLast().devices().equals(WATCHDOG);
        List<FencingLevel> earlier = endsWithWatchdog ? present.subList(0, present.size() - 1) : present;
        List<NewLevel> first = levels.stream().filter(NewLevel::isFirst).toList();
        int shift = earlier.isEmpty() ? 0 : Math.max(0, first.size() + 1 - index(earlier.getFirst()));
        Map<Integer, NewLevel> numbered = new LinkedHashMap<>();
        first.forEach(level -> numbered.put(numbered.size() + 1, level));
        int index = earlier.isEmpty() ? first.size() : index(earlier.getLast()) + shift;
        for (NewLevel level : levels.stream().filter(level -> !level.isFirst()).toList()) {
            index = Math.max(index + 1, level.lowestIndex());
            numbered.put(index, level);
        }
        // The last level moves first, so that the name of each index is free when it is needed.
        if (endsWithWatchdog && index(present.getLast()) <= index) {
            draft.moveLevel(present.getLast(), index + 1);
        }
        if (shift > 0) {
            earlier.reversed().forEach(level -> draft.moveLevel(level, index(level) + shift));
        }
        numbered.forEach((number, level) -> draft.addLevel(node.name(), target, number, level.devices()));
    }

    private static int index(FencingLevel level) {
        return Numbers.integer(level.index()).orElseThrow();
    }
}
