package org.quorate.compose.naming;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.agents.AgentDescription;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.SecretParameters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterElement;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;

/// The names that an edit takes from a cluster, by renaming or deleting its objects.
///
/// @param nodes the renamed nodes, without those whose old name was ambiguous
public record NameChanges(Facts before, Facts after, List<Renamed> nodes) {

    /// The old and the new name of an object.
    public record Renamed(String old, String now) {
    }

    /// Returns empty if every name stays, which takes no facts to see.
    public static Optional<NameChanges> between(Topology before, Topology after) {
        if (before.all(ClusterElement.class).allMatch(old -> after.find(old.id()).filter(now -> hasSameNames(old, now)).isPresent())) {
            return Optional.empty();
        }
        Facts earlier = Facts.of(before);
        Facts later = Facts.of(after);
        return Optional.of(new NameChanges(earlier, later, renamedNodes(earlier.nodes().all(), later.nodes().all())));
    }

    private static boolean hasSameNames(Element old, Element now) {
        return old.name().equals(now.name()) && guestNode(old).equals(guestNode(now));
    }

    private static Optional<String> guestNode(Element element) {
        return element instanceof Primitive primitive ? primitive.guestNode() : Optional.empty();
    }

    private static List<Renamed> renamedNodes(List<Node> before, List<Node> after) {
        Map<ElementId, Node> successors = after.stream().collect(Collectors.toMap(Node::element, node -> node, (first, _) -> first));
        List<Renamed> renamed = new ArrayList<>();
        for (Node old : before) {
            Node now = successors.getOrDefault(old.element(), old);
            if (!now.name().equals(old.name()) && before.stream().filter(each -> each.name().equalsIgnoreCase(old.name())).count() == 1) {
                renamed.add(new Renamed(old.name(), now.name()));
            }
        }
        return renamed;
    }

    /// Says why the edit must be refused, without a full stop.
    ///
    /// @param edit the subject of the sentence
    public Optional<String> objection(String edit) {
        return new BrokenReferences(this).objection(edit);
    }

    /// Names the parameters that still contain the old name of a node, and whose meaning the catalogue does not know.
    public List<Assumed> keptParameters() {
        List<Assumed> kept = new ArrayList<>();
        for (Renamed node : nodes) {
            Pattern word = Pattern.compile("(?<![\\w.-])" + Pattern.quote(node.old()) + "(?![\\w-])", Pattern.CASE_INSENSITIVE);
            for (Primitive resource : after.topology().all(Primitive.class).toList()) {
                for (Nv pair : parameters(resource)) {
                    if (pair.text().filter(word.asPredicate()).isPresent() && isLeftUnknown(resource, pair)) {
                        String text = "%s of %s still contains %s".formatted(pair.name(), resource.name(), node.old());
                        kept.add(Assumed.notice("Not renamed", text));
                    }
                }
            }
        }
        return kept;
    }

    /// Nothing is said about the content of a password.
    private boolean isLeftUnknown(Primitive resource, Nv pair) {
        AgentDescription agent = AgentDescriptions.of(after.topology()).describe(resource.agent());
        boolean isUnchanged = before.topology().find(resource.id(), Primitive.class)
                .filter(old -> parameters(old).contains(pair)).isPresent();
        return isUnchanged && !agent.mentions(pair.name()) && !SecretParameters.isSecret(pair.name());
    }

    private static List<Nv> parameters(Primitive resource) {
        return resource.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).toList();
    }
}
