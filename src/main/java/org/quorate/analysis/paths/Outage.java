package org.quorate.analysis.paths;

import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Port;

/// What no longer works at the instant when some parts fail: everything placed in them, everything without power, virtual machines
/// on dead hypervisors or dead storage. What the design does not say counts as working.
public final class Outage {

    private final FaultTree tree;
    private final BitSet failed;
    private final BitSet dead;
    private final List<Part> order;
    private final Set<Unreachable> unreachable;
    private final Map<Part, Route> cutOff;
    private final @Nullable IntConsumer recorder;
    private final Lazy<int[]> causes;

    /// @param order what failed by itself, one after the other
    /// @param cutOff the parts that are down because a route is cut
    Outage(FaultTree tree, BitSet failed, BitSet dead, List<Part> order, Set<Unreachable> unreachable, Map<Part, Route> cutOff) {
        this(tree, failed, dead, order, unreachable, cutOff, null);
    }

    private Outage(FaultTree tree, BitSet failed, BitSet dead, List<Part> order, Set<Unreachable> unreachable, Map<Part, Route> cutOff,
            @Nullable IntConsumer recorder) {
        this.recorder = recorder;
        this.unreachable = unreachable;
        this.cutOff = cutOff;
        this.tree = tree;
        this.failed = failed;
        this.dead = dead;
        this.order = order;
        causes = new Lazy<>(() -> tree.causes(Stream.concat(order.stream(), cutOff.keySet().stream()).toList()));
    }

    /// Whether an element still works; one that the design does not have does.
    public boolean works(ElementId id) {
        return recorder == null ? !tree.includes(dead, id) : works(Part.of(id));
    }

    public boolean works(Part part) {
        OptionalInt number = read(part);
        return number.isEmpty() || !dead.get(number.getAsInt());
    }

    private boolean works(Optional<ElementId> id) {
        return id.isEmpty() || works(id.get());
    }

    /// Every element that does not work, that which failed first.
    public Set<ElementId> dead() {
        Set<ElementId> all = new LinkedHashSet<>();
        Stream.concat(parts(failed).stream(), parts(dead).stream()).filter(part -> part.aspect() == Part.Aspect.WHOLE).forEach(part -> all.add(part.element()));
        return Collections.unmodifiableSet(all);
    }

    /// Everything that no longer works and can fail by itself, in the order of the design.
    public List<Part> deadParts() {
        return parts(dead);
    }

    private List<Part> parts(BitSet numbers) {
        readAll();
        return numbers.stream().mapToObj(tree.parts()::get).filter(Part::canFail).toList();
    }

    /// What does not work, as numbers of the tree's parts.
    public BitSet numbers() {
        readAll();
        return dead;
    }

    /// What failed by itself.
    public List<Part> failed() {
        return parts(failed);
    }

    /// What took a part along; empty when it failed by itself or works.
    public Optional<Part> cause(Part part) {
        readAll();
        if (cutOff.containsKey(part)) {
            return cutOff.get(part).state(this).cutBy().stream().filter(each -> !works(each) && !cutOff.containsKey(each)).findFirst();
        }
        OptionalInt number = tree.number(part);
        int found = number.isPresent() ? causes.get()[number.getAsInt()] : -1;
        Optional<Part> cause = found < 0 ? Optional.empty() : Optional.of(tree.parts().get(found));
        return cause.isEmpty() || cause.get().canFail() ? cause : cause(cause.get());
    }

    /// Whether a host's management controller works: it has power, its own or that of the host, which may have crashed.
    public boolean isControllerUp(Host host) {
        return works(Part.controller(host.id()));
    }

    /// Whether a port's network and the switch it is plugged into work. Without a switch that is known, one of the network's
    /// switches has to.
    public boolean isConnected(Port port) {
        return FaultTreeReading.path(port).stream().allMatch(this::works);
    }

    /// Whether the machine of a node works. A node whose machine is not known does, as far as anybody can tell.
    public boolean works(Node node) {
        return works(node.element()) && works(node.machine());
    }

    /// The destinations that do not answer.
    public Set<Unreachable> unreachable() {
        return unreachable;
    }

    /// Whether a part of a path passes traffic. A port or link counts only with its own failure, because the path lists its switch.
    boolean forwards(Part part) {
        OptionalInt number = read(part);
        boolean isPort = part.aspect() == Part.Aspect.PORT || part.aspect() == Part.Aspect.LINK;
        return number.isEmpty() || !(isPort ? failed : dead).get(number.getAsInt());
    }

    /// Whether any of some parts is down.
    boolean includesAny(BitSet numbers) {
        if (recorder != null) {
            numbers.stream().forEach(recorder);
        }
        return numbers.intersects(dead);
    }

    /// Returns a copy that reports the number of each part on which an answer depends.
    public Outage recording(IntConsumer newRecorder) {
        return new Outage(tree, failed, dead, order, unreachable, cutOff, newRecorder);
    }

    private OptionalInt read(Part part) {
        OptionalInt number = tree.number(part);
        if (recorder != null) {
            number.ifPresent(recorder);
        }
        return number;
    }

    private void readAll() {
        if (recorder != null) {
            IntStream.range(0, tree.parts().size()).forEach(recorder);
        }
    }
}
