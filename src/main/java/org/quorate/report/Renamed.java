package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diff.Comparison;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// A resource with another name. For Pacemaker one goes and one comes; for people it is the same, since it has the same agent and the same
/// guest node or parameters.
record Renamed(ObjectChange old, ObjectChange now, String from, String to) {

    static List<Renamed> of(Comparison comparison) {
        List<Renamed> all = new ArrayList<>();
        for (ObjectChange old : comparison.changes()) {
            primitive(old, ObjectChange.Kind.REMOVED, comparison.before()).flatMap(gone -> comparison.changes().stream()
                    .filter(now -> all.stream().noneMatch(each -> each.now().equals(now)))
                    .flatMap(now -> primitive(now, ObjectChange.Kind.ADDED, comparison.after())
                            .filter(fresh -> isSame(gone, fresh)).map(fresh -> new Renamed(old, now, gone.name(), fresh.name())).stream())
                    .findFirst()).ifPresent(all::add);
        }
        return all;
    }

    private static Optional<Primitive> primitive(ObjectChange change, ObjectChange.Kind kind, Design design) {
        return design.topology().find(change.element(), Primitive.class).filter(_ -> change.kind() == kind);
    }

    private static boolean isSame(Primitive gone, Primitive fresh) {
        return gone.agent().equals(fresh.agent()) && (gone.guestNode().isPresent() ? gone.guestNode().equals(fresh.guestNode())
                : !parameters(gone).isEmpty() && parameters(gone).equals(parameters(fresh)));
    }

    private static List<List<Object>> parameters(Primitive primitive) {
        return primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .map(pair -> List.<Object>of(pair.name(), pair.value())).toList();
    }

    /// The name, and what else differs.
    ObjectChange asOne() {
        Stream<ValueChange> others = Stream.concat(old.values().stream(), now.values().stream()).map(ValueChange::key).distinct()
                .map(name -> new ValueChange(name, value(old, name).flatMap(ValueChange::before),
                        value(now, name).flatMap(ValueChange::after)))
                .filter(value -> !value.before().equals(value.after()));
        String names = "%s (renamed to %s)".formatted(old.name(), to);
        return new ObjectChange(now.part(), ObjectChange.Kind.CHANGED, now.key(), old.noun(), names, now.element(),
                Stream.concat(Stream.of(new ValueChange(ValueKey.of("name"), Optional.of(from), Optional.of(to))), others).toList());
    }

    private static Optional<ValueChange> value(ObjectChange change, ValueKey name) {
        return change.values().stream().filter(value -> value.key().equals(name)).findFirst();
    }
}
