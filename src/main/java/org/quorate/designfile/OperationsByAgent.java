package org.quorate.designfile;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AdvisedOperations;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// What follows for a resource from its agent, where the file does not say it (from version 2 of the format on): the operations that the
/// agent advises, as pcs adds them.
public final class OperationsByAgent {

    private static final String KEY = "operations";

    private OperationsByAgent() {
    }

    /// The resources for which something follows, as they are with it.
    ///
    /// @param said the keys that the file has at a resource
    static List<Primitive> completed(Topology topology, Function<Primitive, Set<String>> said) {
        Set<String> promotable = promotable(topology);
        return topology.all(Primitive.class)
                .filter(primitive -> primitive.template().isEmpty() && primitive.operationSet().equals(Operations.NONE)
                        && !said.apply(primitive).contains(KEY))
                .map(primitive -> primitive.withOperationSet(Operations.of(advised(primitive, promotable.contains(primitive.name())))))
                .toList();
    }

    /// Returns the resources with exactly the operations that they get if the file states none.
    public static Set<ElementId> unstated(Topology topology) {
        Set<String> promotable = promotable(topology);
        return topology.all(Primitive.class).filter(primitive -> primitive.template().isEmpty())
                .filter(primitive -> primitive.operationSet().equals(Operations.of(advised(primitive, promotable.contains(primitive
                        .name())))))
                .map(Primitive::id).collect(Collectors.toSet());
    }

    private static Set<String> promotable(Topology topology) {
        return topology.all(Clone.class)
                .filter(Clone::isPromotable)
                .flatMap(clone -> Stream.concat(Stream.of(clone.child()),
                        topology.named(Group.class, clone.child()).stream().flatMap(group -> group.members().stream())))
                .collect(Collectors.toSet());
    }

    private static List<Operation> advised(Primitive primitive, boolean isPromotable) {
        List<Operation> always =
                isPromotable ? AdvisedOperations.ofPromotable(primitive.agent()) : AdvisedOperations.of(primitive.agent());
        return primitive.meta("allow-migrate").filter(CibBoolean::isTrue).isEmpty() ? always
                : Stream.concat(always.stream(), AdvisedOperations.ofMigration(primitive.agent()).stream()).toList();
    }
}
