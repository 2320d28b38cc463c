package org.quorate.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the CIB ids of the parts inside objects, and the references to them (`id-ref`).
public final class InnerIds {

    private static final Set<Class<? extends Record>> WITH_ID = Set.of(NvSet.class, Nv.class, Operations.class, Operation.class,
            CibRule.class, CibRule.NodeExpression.class, CibRule.DateExpression.class, CibRule.TimeParts.class,
            CibRule.ResourceExpression.class, CibRule.OperationExpression.class, ResourceSet.class,
            Bundle.ContainerNetwork.class, Bundle.PortMapping.class, Bundle.Storage.class, Bundle.StorageMapping.class,
            AclRole.Permission.class, Alert.Recipient.class, Alert.SelectedAttribute.class);

    private InnerIds() {
    }

    /// Returns the id that the design stores for a part. An export generates the others.
    public static Optional<String> id(Object part) {
        return WITH_ID.contains(part.getClass()) && Components.get((Record) part, "id") instanceof Optional<?> id
                ? id.map(String.class::cast)
                : Optional.empty();
    }

    /// Returns the stored ids of all parts of an object.
    public static List<String> in(Element object) {
        return Components.records(object).stream().flatMap(part -> id(part).stream()).toList();
    }

    /// Returns the id of the part that this one stands for.
    public static Optional<String> reference(Object part) {
        return switch (part) {
            case NvSet set -> set.reference();
            case CibRule rule -> rule.reference();
            case Operations operations -> operations.reference();
            case ResourceSet set -> set.reference();
            case Nv(_, Value.Shared(String id), _) -> Optional.of(id);
            default -> Optional.empty();
        };
    }

    /// Returns the XML of a part that is preserved as text.
    public static Optional<String> preservedXml(Object part) {
        return switch (part) {
            case Unmodelled object -> Optional.of(object.xml());
            case Foreign.Fragment fragment -> Optional.of(fragment.xml());
            case CibRule.ForeignExpression expression -> Optional.of(expression.xml());
            default -> Optional.empty();
        };
    }
}
