package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.designfile.form.Member;
import org.quorate.designfile.yaml.Place;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// What holds whenever a design is saved: the text says the new design, what has not changed keeps its characters, and a comment goes only
/// with something that goes.
public final class TextLaw {

    private TextLaw() {
    }

    /// A text as somebody might have written it: comments everywhere, flow and block style, keys in any order.
    public static DesignText.Parsed byHand(String text, long seed) throws UnusableFileException {
        return DesignText.parse("hand.yaml", Handwriting.of(InPlaceLawTest.tree(text), seed));
    }

    /// The text after the change, which has kept the law.
    public static DesignText.Parsed saved(DesignText.Parsed old, Design next, CharSequence story) throws UnusableFileException {
        String before = old.comments().text();
        String after = DesignText.write(next, old.comments());
        DesignText.Parsed read = DesignText.parse("saved.yaml", after);
        assertThat(Set.copyOf(read.design().topology().elements().stream().toList())).as("%s", story)
                .isEqualTo(Set.copyOf(next.topology().elements().stream().toList()));
        assertThat(read.design().withTopology(read.design().topology().withElements(next.topology().elements()))).as("%s", story)
                .isEqualTo(next);
        Map<Place, String> items = new HashMap<>();
        collect(new Yaml().compose(new StringReader(before)), before, items);
        List<String> untouched =
                old.shortForms().members().filter(item -> isUntouched(item, old, next)).map(item -> items.get(item.written().place()))
                        .toList();
        assertThat(untouched).filteredOn(item -> !after.contains(item)).as("%s%n%s%nbecame%n%s", story, before, after).isEmpty();
        if (InPlaceLawTest.values(next).containsAll(InPlaceLawTest.values(old.design()))) {
            assertThat(InPlaceLawTest.comments(after)).as("%s%n%s%nbecame%n%s", story, before, after)
                    .containsAll(InPlaceLawTest.comments(before));
        }
        return read;
    }

    private static boolean isUntouched(Member item, DesignText.Parsed old, Design next) {
        return !item.elements().isEmpty()
                && item.elements().stream().allMatch(id -> old.design().topology().find(id).equals(next.topology().find(id))
                        && addressedNetworks(old.design(), id).equals(addressedNetworks(next, id)));
    }

    /// The short form of a cluster node takes its addresses from ports on these networks. Without such a port, it must state them.
    private static List<ElementId> addressedNetworks(Design design, ElementId id) {
        Optional<ElementId> machine = design.topology().find(id, ClusterNode.class).flatMap(ClusterNode::machine);
        List<Port> ports = design.topology().find(machine, Machine.class).map(Machine::ports).orElse(List.of());
        return ports.stream().filter(port -> port.fixedAddress().isPresent()).map(Port::network).toList();
    }

    /// The characters of each mapping, up to its last value.
    private static void collect(Node node, String text, Map<Place, String> into) {
        if (node instanceof MappingNode) {
            into.put(new Place(node.getStartMark().getLine() + 1, node.getStartMark().getColumn() + 1),
                    text.substring(node.getStartMark().getIndex(), end(node)).stripTrailing());
        }
        values(node).forEach(value -> collect(value, text, into));
    }

    private static int end(Node node) {
        return values(node).isEmpty() ? node.getEndMark().getIndex() : end(values(node).getLast());
    }

    private static List<Node> values(Node node) {
        return switch (node) {
            case MappingNode mapping -> mapping.getValue().stream().map(entry -> entry.getValueNode()).toList();
            case SequenceNode sequence -> sequence.getValue();
            default -> List.of();
        };
    }
}
