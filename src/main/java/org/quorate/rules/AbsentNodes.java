package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.NodeAliases;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Collects the nodes that findings report as missing from the cluster, and recognises the findings about what is configured for them.
/// A name that is clearly meant for an existing node is a mistake of its own.
final class AbsentNodes {

    private final Facts facts;
    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    AbsentNodes(Facts facts, List<Finding> findings) {
        this.facts = facts;
        for (Finding finding : findings) {
            reportedNode(finding).filter(this::isAbsent).ifPresent(names::add);
        }
    }

    /// Whether the finding reports an absent node.
    boolean areReportedBy(Finding finding) {
        return reportedNode(finding).filter(names::contains).isPresent();
    }

    /// Whether the object of the finding serves only absent nodes.
    boolean areOnlyUsersOf(Finding finding) {
        Collection<String> served = names.isEmpty() ? List.of() : nodesOfObject(finding);
        return !served.isEmpty() && names.containsAll(served);
    }

    String description() {
        return "The cluster has no %s %s".formatted(Count.form(names.size(), "node", "nodes"), Ranges.sorted(new ArrayList<>(names)));
    }

    private Optional<String> reportedNode(Finding finding) {
        return finding.target().value().filter(_ -> finding.has(Trait.MISSPELLING))
                .filter(name -> nodesOfObject(finding).stream().anyMatch(name::equalsIgnoreCase));
    }

    private boolean isAbsent(String name) {
        return !facts.nodes().hasIgnoringCase(name) && NodeAliases.find(facts, name).isEmpty()
                && NearestName.certain(name, facts.nodes().all().stream().map(Node::name).toList()).isEmpty();
    }

    private Collection<String> nodesOfObject(Finding finding) {
        Optional<Element> object = finding.subjects().stream().findFirst().flatMap(facts.topology().elements()::find);
        return switch (object.orElse(null)) {
            case LocationConstraint location when location.place() instanceof LocationConstraint.OnNode(String node, Score _) ->
                    List.of(node);
            case FencingLevel level when level.target() instanceof FencingLevel.NodeTarget(String node) -> List.of(node);
            case Primitive primitive -> facts.fencing().device(primitive.name()).map(FenceDevice::targets).orElse(Set.of());
            case null, default -> List.of();
        };
    }
}
