package org.quorate.importing;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Template;
import org.quorate.model.Value;

/// The names that a design gave to secrets, kept when the same parameters are imported again.
final class SecretNames {

    private SecretNames() {
    }

    /// The parts of an element that can hold secrets, with the names that an older state of the same element has for them.
    static ClusterElement kept(ClusterElement old, ClusterElement fresh) {
        return switch (fresh) {
            case Primitive primitive when old instanceof Primitive known -> primitive
                    .withInstanceAttributes(kept(known.instanceAttributes(), primitive.instanceAttributes()))
                    .withOperationSet(kept(known.operationSet(), primitive.operationSet()));
            case Template template when old instanceof Template known -> template
                    .withInstanceAttributes(kept(known.instanceAttributes(), template.instanceAttributes()))
                    .withOperationSet(kept(known.operationSet(), template.operationSet()));
            case Resource resource when old instanceof Resource known && known.getClass() == resource.getClass() ->
                    resource.withInstanceAttributes(kept(known.instanceAttributes(), resource.instanceAttributes()));
            case Alert alert when old instanceof Alert known -> alert.withInstanceAttributes(kept(known.instanceAttributes(), alert.instanceAttributes()))
                    .withRecipients(IntStream.range(0, alert.recipients().size())
                            .mapToObj(index -> kept(known, index, alert.recipients().get(index))).toList());
            default -> fresh;
        };
    }

    private static Operations kept(Operations old, Operations fresh) {
        return fresh.withList(fresh.list().stream().map(operation -> old.list().stream()
                .filter(known -> known.name().equals(operation.name()) && known.interval().equals(operation.interval())).findFirst()
                .map(known -> operation.withAttributes(kept(known.attributes(), operation.attributes()))).orElse(operation)).toList());
    }

    private static Alert.Recipient kept(Alert old, int index, Alert.Recipient fresh) {
        return old.recipients().stream().filter(known -> known.value().equals(fresh.value())).findFirst()
                .or(() -> withSecretAddress(old, index, fresh))
                .map(known -> Components.with(fresh, "value", known.value())
                        .withInstanceAttributes(kept(known.instanceAttributes(), fresh.instanceAttributes()))).orElse(fresh);
    }

    /// Addresses that are secrets cannot be compared, so such a recipient is known by its id, or else by its position.
    private static Optional<Alert.Recipient> withSecretAddress(Alert old, int index, Alert.Recipient fresh) {
        return old.recipients().stream().filter(known -> known.id().isPresent() && known.id().equals(fresh.id())).findFirst()
                .or(() -> old.recipients().stream().skip(index).findFirst().filter(known -> known.id().equals(fresh.id())))
                .filter(known -> Stream.of(known, fresh).allMatch(each -> SecretPlaceholder.parse(each.value()).isPresent()));
    }

    private static List<NvSet> kept(List<NvSet> old, List<NvSet> fresh) {
        return fresh.stream().map(set -> set.withPairs(set.pairs().stream().map(pair -> kept(old, pair)).toList())).toList();
    }

    private static Nv kept(List<NvSet> old, Nv pair) {
        Optional<Value> known = old.stream().flatMap(set -> set.pair(pair.name()).stream()).map(Nv::value)
                .filter(Value.Secret.class::isInstance).findFirst();
        return known.isPresent() && (pair.value() instanceof Value.Secret || isUndetected(pair))
                ? new Nv(pair.name(), known.get(), pair.id()) : pair;
    }

    /// Any parameter can be a secret in a design, but an import recognises only the usual ones.
    private static boolean isUndetected(Nv pair) {
        return pair.text().filter(text -> !text.isEmpty() && !SecretPlaceholder.isKeptOutside(text)
                && !SecretParameters.isSecret(pair.name(), text)).isPresent();
    }
}
