package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Clone;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Replica;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.eligibility.Admission;

/// Adds a synchronous replica of a promotable clone, on a node of the same kind that has none.
final class AddStandby implements Cure {

    private static final String MOST_INSTANCES = "clone-max";
    private static final int MOST_NODES = 2;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        for (Clone clone : replicated(trouble).filter(each -> !each.replicas().isEmpty()).toList()) {
            Set<String> holders = clone.replicas().stream().map(Replica::node).collect(Collectors.toSet());
            trouble.usable().filter(node -> !holders.contains(node.name()) && OwnerDecisions.suits(trouble.facts(), clone, node))
                    .flatMap(node -> adding(clone, node, trouble.facts()).stream()).limit(MOST_NODES).forEach(candidates::add);
        }
        return candidates;
    }

    /// Returns the promotable clones that the cause names.
    static Stream<Clone> replicated(Trouble trouble) {
        Resources resources = trouble.facts().resources();
        return trouble.cause().root().names().stream().flatMap(name -> resources.find(name).stream()).map(resources::outermost).distinct()
                .flatMap(each -> trouble.topology().find(each.id(), Clone.class).stream()).filter(Clone::isPromotable);
    }

    private static Optional<Candidate> adding(Clone clone, Node node, Facts facts) {
        Replica standby = new Replica(node.name(), false, Optional.of(Replica.Mode.SYNCHRONOUS), Optional.empty());
        Clone larger = clone.withReplicas(Stream.concat(clone.replicas().stream(), Stream.of(standby)).toList());
        if (clone.meta(MOST_INSTANCES).flatMap(Numbers::integer).filter(most -> most < clone.replicas().size() + 1).isPresent()) {
            Value count = Value.of(Integer.toString(larger.replicas().size()));
            larger = larger.withMetaAttributes(NvSet.with(clone.metaAttributes(), MOST_INSTANCES, Optional.of(count)));
        }
        Edit edit = Edit.put("Add a synchronous standby of %s on %s".formatted(clone.name(), node.name()), larger);
        Optional<Edit> admitted =
                facts.locations().allows(clone, node) ? Optional.of(edit)
                        : new Admission(facts, clone).adding(List.of(node)).map(edit::then);
        return admitted.map(each -> new Candidate(each, Optional.of(clone.id()), Candidate.Effort.EQUIPMENT)
                .needing(new Note("Install the software on %s and copy the data there first.".formatted(node.name()), List.of(node
                        .name()))));
    }
}
