package org.quorate.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.text.Count;

/// What a design has to be like, beside what scenarios expect.
///
/// @param gone    rules that find nothing
/// @param found   rules that find something
/// @param clean   the severity that nothing has
/// @param have    what there has to be
/// @param changes how many elements and options may differ from the first design
/// @param least   the seconds that times must not fall below
public record Goals(List<String> gone, List<String> found, Severity clean, Map<Kind, Wanted> have, Optional<Integer> changes,
        Map<Time, Integer> least) {

    static final Goals NONE = new Goals(List.of(), List.of(), Severity.ERROR, Map.of(), Optional.empty(), Map.of());

    public Goals {
        gone = List.copyOf(gone);
        found = List.copyOf(found);
    }

    /// What [#clean] asks for, as a goal.
    public String cleanly() {
        return "the design has no " + clean.word();
    }

    /// Returns the sentences that follow the text of a task, so that no author has to repeat them.
    public String conditions() {
        String limit = changes.map(most -> " You may make at most %s.".formatted(Count.of(most, "change"))).orElse("");
        return "The design must have no %s.%s".formatted(clean.word(), limit);
    }

    /// Some of a kind.
    ///
    /// @param count how many there are; empty: those with these names, and others
    public record Wanted(Optional<Integer> count, List<String> names) {

        public Wanted {
            names = List.copyOf(names);
        }
    }

    /// Kinds of objects that a goal can count.
    public enum Kind {
        CLUSTER_NODE("cluster node", Term.CLUSTER_NODE, topology -> topology.all(ClusterNode.class).map(Element::name)),
        REMOTE_NODE("remote node", Term.REMOTE_NODE,
                topology -> primitives(topology).filter(topology::isRemoteConnection).map(Element::name)),
        GUEST_NODE("guest node", Term.GUEST_NODE, topology -> primitives(topology).flatMap(primitive -> primitive.guestNode().stream())),
        OPAQUE_MACHINE("opaque machine", Term.OPAQUE_VM, topology -> primitives(topology).filter(Kind::isOpaque)
                .map(primitive -> primitive.machine().map(ElementId::value).orElse(primitive.name()))),
        FENCE_DEVICE("fence device", Term.FENCE_DEVICE,
                topology -> primitives(topology).filter(topology::isFenceDevice).map(Element::name)),
        SERVICE("service", Term.SERVICE, topology -> primitives(topology).filter(each -> isService(topology, each)).map(Element::name)),
        QUORUM_DEVICE("quorum device", Term.QUORUM_DEVICE, topology -> topology.all(QuorumDevice.class).map(Element::name));

        private final String word;
        private final Term term;
        private final Function<Topology, Stream<String>> names;

        Kind(String word, Term term, Function<Topology, Stream<String>> names) {
            this.word = word;
            this.term = term;
            this.names = names;
        }

        private static Stream<Primitive> primitives(Topology topology) {
            return topology.all(Primitive.class);
        }

        private static boolean isMachine(Primitive primitive) {
            return AgentDescriptions.bundled().of(primitive).is(AgentTrait.MACHINE);
        }

        private static boolean isOpaque(Primitive primitive) {
            return isMachine(primitive) && primitive.guestNode().isEmpty();
        }

        private static boolean isService(Topology topology, Primitive primitive) {
            return !isMachine(primitive) && !topology.isFenceDevice(primitive) && !topology.isRemoteConnection(primitive);
        }

        /// The key in `lesson.yaml`.
        public String word() {
            return word;
        }

        /// The name that learners read.
        String label() {
            return term.one();
        }

        List<String> in(Topology topology) {
            return names.apply(topology).toList();
        }
    }
}
