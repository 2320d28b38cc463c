package org.quorate.lab.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.lab.LabState;
import org.quorate.lab.LabState.NodeStatus;
import org.quorate.lab.Observation;
import org.quorate.model.Rack;

/// States of the two-node sample, transcribed and shortened from a lab run without its `stonith-timeout`: rack-b fails, and no service
/// recovers.
public record RecordedStates(Facts facts) {

    public static final Path DESIGN = Path.of("src/test/resources/fixed-designs/two-node-qdevice.yaml");

    private static final List<Observation> JOURNAL = List.of(new Observation(0, Observation.Kind.POWERED_OFF, "node2", ""),
            new Observation(0, Observation.Kind.CRASHED, "node2", "db1"), new Observation(8_000, Observation.Kind.LEFT, "node2", ""),
            new Observation(18_000, Observation.Kind.DEVICE_FAILED, "node2", "fence-node2"),
            new Observation(39_000, Observation.Kind.DEVICE_FAILED, "node2", "fence-pdu-b1"),
            new Observation(102_000, Observation.Kind.FENCING_FAILED, "node2", ""),
            new Observation(121_000, Observation.Kind.FENCED, "node2", ""));

    public Part rack() {
        return Part.of(facts.topology().named(Rack.class, "rack-b").orElseThrow().id());
    }

    public LabComparison comparison() {
        return new LabComparison(facts, started("node2"), Optional.empty());
    }

    /// @param node runs the services
    public LabState started(String node) {
        return new LabState(0, true, FaultTree.of(facts).outage(List.of()),
                List.of(new LabState.Partition(List.of("node1", "node2"), 3, 2, true)),
                nodes(true, NodeStatus.ONLINE),
                Stream.of("fs-db1", "ip-db1", "db1").map(name -> new LabState.Instance(name, node, false)).toList(),
                List.of(), List.of(), List.of(), 0);
    }

    public LabState afterSeconds(long seconds) {
        List<LabState.Fenced> fenced = seconds < 102 ? List.of()
                : List.of(seconds < 121 ? new LabState.Fenced("node2", false, Optional.empty(), List.of(), 102_000)
                        : new LabState.Fenced("node2", true, Optional.of(3), List.of("watchdog"), 121_000));
        return new LabState(seconds * 1000, seconds >= 225, FaultTree.of(facts).outage(List.of(rack())),
                seconds < 8 ? started("node2").partitions() : List.of(new LabState.Partition(List.of("node1"), 2, 2, true)),
                nodes(false, seconds < 8 ? NodeStatus.ONLINE : NodeStatus.UNCLEAN), List.of(), fenced,
                JOURNAL.stream().filter(each -> each.millis() <= seconds * 1000).toList(), List.of(), 0);
    }

    private static List<LabState.NodeState> nodes(boolean isPowered, NodeStatus status) {
        return List.of(new LabState.NodeState("node1", true, NodeStatus.ONLINE), new LabState.NodeState("node2", isPowered, status));
    }
}
