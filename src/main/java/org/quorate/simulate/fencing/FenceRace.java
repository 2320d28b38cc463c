package org.quorate.simulate.fencing;

import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.fencing.DeviceDelays;
import org.quorate.fencing.FencingDraft;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

/// Creates the delays that decide which of two cluster nodes survives a split.
public final class FenceRace {

    private static final String RANDOM_DELAY = "15s";

    private final Facts facts;
    private final List<Node> pair;

    /// @param facts of a design with two cluster nodes
    public FenceRace(Facts facts) {
        this.facts = facts;
        pair = facts.nodes().clusterNodes();
    }

    /// Lets the first node win a race that a change has created.
    static Design withoutNewRace(Design before, Design after, Facts facts) {
        if (facts.nodes().clusterNodes().size() != 2 || !FenceDelays.of(facts).isRace()
                || FenceDelays.of(Facts.of(before.topology())).isRace()) {
            return after;
        }
        FenceRace race = new FenceRace(facts);
        return (race.canChooseWinner() ? race.wonBy(race.pair.getFirst()) : race.randomDelay()).apply(after);
    }

    /// False if the nodes share a device, and their Pacemaker supports only one delay per device.
    public boolean canChooseWinner() {
        return facts.version().supportsDelayPerNode() || Collections.disjoint(devices(pair.getFirst()), devices(pair.getLast()));
    }

    public Edit wonBy(Node winner) {
        Node other = winner.equals(pair.getFirst()) ? pair.getLast() : pair.getFirst();
        return changing("Let %s win a fence race: delay its fencing by %s".formatted(winner.name(), DeviceDelays.LEAD),
                (device, stored) -> {
                    if (!devices(winner).contains(device)) {
                        return DeviceDelays.withoutFixed(stored);
                    }
                    boolean isShared = devices(other).contains(device);
                    return isShared ? DeviceDelays.perNode(stored, winner.name(), other.name()) : DeviceDelays.fixed(stored);
                });
    }

    public Edit randomDelay() {
        String longest = facts.platform().map(Platform::delay).filter(millis -> millis > 0).map(Durations::seconds).orElse(RANDOM_DELAY);
        return changing("Add a random fencing delay of up to " + longest, (_, stored) -> DeviceDelays.random(stored, longest));
    }

    /// The devices whose delay holds back the fencing of a node. The watchdog counts only if it is alone.
    public List<FenceDevice> devices(Node node) {
        List<FenceDevice> all = facts.fencing().covering(node.name()).toList();
        return all.stream().filter(device -> all.size() == 1 || device.agent() != FenceAgent.WATCHDOG).toList();
    }

    private Edit changing(String label, BiFunction<FenceDevice, Primitive, Primitive> change) {
        return Edit.of(label, design -> {
            FencingDraft draft = new FencingDraft(design);
            pair.stream().flatMap(node -> devices(node).stream()).distinct()
                    .forEach(device -> draft.changeDevice(device.name(), stored -> change.apply(device, stored)));
            return draft.design();
        });
    }
}
