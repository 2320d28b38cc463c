package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.export.change.Differences;
import org.quorate.model.Design;

/// The difference between two designs, as short imperatives without a full stop.
public final class Instructions {

    private final Map<Topic, List<Instruction>> byTopic = new EnumMap<>(Topic.class);

    Instructions() {
    }

    /// @param earlier the facts of the design before
    /// @param later   those of the design after
    public static Instructions between(Design before, Facts earlier, Design after, Facts later) {
        Delta delta = new Delta(before.topology(), earlier, after.topology(), later);
        Instructions result = new Instructions();
        PlaceInstructions places = new PlaceInstructions(delta);
        NetworkInstructions network = new NetworkInstructions(delta);
        result.add(Topic.PLACES, places.ofSitesAndRacks());
        result.add(Topic.POWER, new PowerInstructions(delta).all());
        result.add(Topic.EQUIPMENT, places.ofEquipment());
        result.add(Topic.CABLES, network.ofCables());
        result.add(Topic.STORAGE, new StorageInstructions(delta).all());
        result.add(Topic.QUORUM_DEVICE, places.ofQuorumDevice());
        result.add(Topic.COROSYNC_LINKS, network.ofCorosyncLinks());
        result.add(Topic.FENCING, new FencingInstructions(delta).all());
        RemainingInstructions remaining = new RemainingInstructions(delta, Differences.between(before, after));
        result.add(Topic.OTHER_HARDWARE, remaining.ofHardware());
        result.add(Topic.OTHER_CONFIGURATION, remaining.ofConfiguration());
        if (result.all().isEmpty()) {
            result.add(Topic.OTHER_CONFIGURATION, remaining.ofAnyObject());
        }
        result.add(Topic.DOWNTIME, new DowntimeInstructions(delta).all());
        result.add(Topic.SBD, new SbdInstructions(delta).all());
        return result;
    }

    public static Instructions joined(List<Instructions> parts) {
        Instructions result = new Instructions();
        parts.forEach(part -> part.byTopic.forEach(result::add));
        return result;
    }

    /// Gives each instruction to one of the steps that together make this difference.
    ///
    /// @param steps the difference that each step makes by itself
    public List<Instructions> dividedAmong(List<Instructions> steps) {
        return new StepShares(this, steps).all();
    }

    /// Whether a difference that includes this one still changes any of its objects.
    public boolean hasEffectOn(Instructions whole) {
        return stream().anyMatch(own -> whole.stream().anyMatch(own::sharesSubjectWith));
    }

    Stream<Instruction> stream() {
        return byTopic.values().stream().flatMap(List::stream);
    }

    void add(Topic topic, List<Instruction> instructions) {
        byTopic.computeIfAbsent(topic, _ -> new ArrayList<>()).addAll(instructions);
    }

    List<Instruction> of(Topic topic) {
        return byTopic.getOrDefault(topic, List.of());
    }

    /// Returns what no export can do: the work on places, equipment, cables and volumes.
    public List<String> hardware() {
        return texts(Topic::isHardware);
    }

    /// Returns the changes to the cluster.
    public List<String> configuration() {
        return texts(Topic::isConfiguration);
    }

    /// Returns the changes to hardware and cluster.
    public List<String> all() {
        return texts(topic -> !topic.isManualWork());
    }

    /// Returns the work that these changes need, and that a design does not show.
    public List<String> manualWork() {
        return texts(Topic::isManualWork);
    }

    private List<String> texts(Predicate<Topic> isWanted) {
        return Stream.of(Topic.values()).filter(isWanted).flatMap(topic -> of(topic).stream()).map(Instruction::text).toList();
    }
}
