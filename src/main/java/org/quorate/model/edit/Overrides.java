package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Inheritance;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// Stores the change of a resolved object, so that no other object changes its meaning.
///
/// The object gets a changed value as its own, and still inherits or shares the rest. Objects that shared the old value get a copy.
/// Pacemaker cannot unset an inherited value, so a removed one moves from the template to its other primitives.
final class Overrides {

    private final Topology topology;
    private final Resolution resolution;

    private Overrides(Topology topology) {
        this.topology = topology;
        resolution = new Resolution(topology);
    }

    static <E extends Element> Topology changed(Topology topology, E stored, UnaryOperator<E> change) {
        Overrides before = new Overrides(topology);
        E wanted = change.apply(before.resolution.of(stored));
        if (stored instanceof Primitive old && wanted instanceof Primitive now && leavesTemplate(topology, old, now)) {
            return before.with(List.of(now.withTemplate(Optional.empty())));
        }
        Topology result = before.with(List.of(before.stored(stored, wanted)));
        if (stored instanceof Primitive old && wanted instanceof Primitive now && old.template().equals(now.template())) {
            return result.templateOf(now).map(template -> new Overrides(result).withoutSurplus(template, now)).orElse(result);
        }
        return result;
    }

    /// A primitive cannot have both a template and an agent of its own.
    private static boolean leavesTemplate(Topology topology, Primitive stored, Primitive wanted) {
        boolean hasOtherAgent = !List.of(AgentName.OF_TEMPLATE, topology.withInheritedAgent(stored).agent()).contains(wanted.agent());
        return stored.template().isPresent() && (wanted.template().isEmpty() || hasOtherAgent);
    }

    /// See [Changes#resolved].
    static Topology withResolved(Topology topology, Elements all) {
        Resolution resolution = new Resolution(topology);
        List<Element> direct = new ArrayList<>();
        List<Element> overriding = new ArrayList<>();
        for (Element wanted : all) {
            Element stored = topology.find(wanted.id()).orElse(null);
            Element resolved = stored == null ? null : resolution.of(stored);
            if (stored == null || stored.equals(resolved)) {
                direct.add(wanted);
            } else {
                direct.add(stored);
                if (!wanted.equals(resolved)) {
                    overriding.add(wanted);
                }
            }
        }
        Topology result = resolution.keptIn(topology.withElements(Elements.of(direct)));
        for (Element wanted : overriding) {
            result = changed(result, result.find(wanted.id()).orElseThrow(), _ -> wanted);
        }
        return result;
    }

    private Topology with(List<? extends Element> changed) {
        return resolution.keptIn(topology.withElements(topology.elements().with(changed)));
    }

    /// Moves what a primitive inherits but must not have from its template to the other primitives.
    private Topology withoutSurplus(Template template, Primitive wanted) {
        Primitive now = resolution.of(topology.find(wanted.id(), Primitive.class).orElseThrow());
        Operations operations = resolution.of(template).operationSet();
        List<String> keys = wanted.operations().stream().map(Inheritance::key).toList();
        List<String> surplus = now.operations().stream().map(Inheritance::key).filter(key -> !keys.contains(key)).toList();
        List<Operation> kept = operations.list().stream().filter(each -> !surplus.contains(Inheritance.key(each))).toList();
        Template smaller = new Template(template.id(), template.name(), template.agent(), template.description(),
                without(template.instanceAttributes(), differing(now.instanceAttributes(), wanted.instanceAttributes())),
                without(template.metaAttributes(), differing(now.metaAttributes(), wanted.metaAttributes())),
                without(template.utilization(), differing(now.utilization(), wanted.utilization())),
                surplus.isEmpty() ? template.operationSet() : operations.withList(kept), template.foreign());
        if (smaller.equals(template)) {
            return topology;
        }
        Overrides after = new Overrides(with(List.of(smaller)));
        return after.with(after.topology.all(Primitive.class)
                .filter(other -> other.template().equals(wanted.template()) && !other.id().equals(wanted.id()))
                .map(other -> after.stored(other, resolution.of(other))).toList());
    }

    /// Returns what to store for an object so that it resolves to the wanted one, as far as its template allows.
    private Element stored(Element stored, Element wanted) {
        Element resolved = resolution.of(stored);
        if (resolved.equals(stored)) {
            return wanted;
        }
        return (Element) Components.map((Record) wanted, (name, value) -> {
            Object own = Components.get((Record) stored, name);
            Object now = Components.get((Record) resolved, name);
            if (value.equals(now)) {
                return own;
            } else if (value instanceof Operations operations && stored instanceof Primitive primitive) {
                return operations(primitive, operations.list());
            }
            List<NvSet> sets = NvSet.listed(now);
            return sets.isEmpty() || now.equals(own) ? value : sets(NvSet.listed(own), sets, NvSet.listed(value));
        });
    }

    private Operations operations(Primitive stored, List<Operation> wanted) {
        Operations own = stored.operationSet();
        List<Operation> inherited = topology.templateOf(stored).filter(template -> template.operationSet().reference().isEmpty())
                .map(template -> Resolution.withoutIds(resolution.of(template)).operationSet().list()).orElse(List.of());
        List<Operation> writtenOut = resolution.writtenOut(own.list());
        List<Operation> list = new ArrayList<>();
        for (Operation operation : wanted) {
            int place = writtenOut.indexOf(operation);
            if (place >= 0) {
                list.add(own.list().get(place));
            } else if (!alike(wanted, operation).equals(alike(inherited, operation))) {
                list.add(operation);
            }
        }
        return own.reference().isPresent() ? Operations.of(list) : own.withList(list);
    }

    private static List<Operation> alike(List<Operation> operations, Operation one) {
        return operations.stream().filter(each -> Inheritance.key(each).equals(Inheritance.key(one))).toList();
    }

    private List<NvSet> sets(List<NvSet> own, List<NvSet> resolved, List<NvSet> wanted) {
        Set<String> names = differing(resolved, wanted);
        if (names.isEmpty()) {
            // The edit only rearranges the sets.
            return wanted;
        }
        List<NvSet> result = own;
        for (String name : names) {
            result = withValues(result, name, values(wanted, name));
        }
        return result;
    }

    private static Set<String> differing(List<NvSet> one, List<NvSet> other) {
        Set<String> names = new LinkedHashSet<>();
        Stream.concat(one.stream(), other.stream()).forEach(set -> set.pairs().forEach(pair -> names.add(pair.name())));
        names.removeIf(name -> values(one, name).equals(values(other, name)));
        return names;
    }

    /// Returns each value of a name as a set of its own, with its score and rule.
    private static List<NvSet> values(List<NvSet> sets, String name) {
        List<NvSet> values = new ArrayList<>();
        for (NvSet set : sets) {
            set.pair(name).ifPresent(pair -> values.add(NvSet.of(pair).withScore(set.score()).withRule(set.rule())));
        }
        return Resolution.withoutIds(values);
    }

    private List<NvSet> without(List<NvSet> sets, Set<String> names) {
        List<NvSet> result = sets;
        for (String name : names) {
            result = withValues(result, name, List.of());
        }
        return result;
    }

    /// Replaces the values of a name. A single value joins a set with its score and rule; several need their order.
    private List<NvSet> withValues(List<NvSet> sets, String name, List<NvSet> values) {
        List<NvSet> result = new ArrayList<>();
        List<NvSet> unplaced = new ArrayList<>(values);
        for (NvSet stored : sets) {
            NvSet meant = resolution.writtenOut(stored);
            boolean hasName = meant.pair(name).isPresent();
            NvSet set = hasName ? meant : stored;
            boolean isHome = values.size() == 1 && !unplaced.isEmpty() && set.reference().isEmpty()
                    && appliesAlike(meant, values.getFirst());
            Optional<Nv> pair = isHome ? unplaced.removeFirst().pair(name) : Optional.empty();
            NvSet changed = set.withValue(name, pair.map(Nv::value));
            if (!hasName || !changed.pairs().isEmpty() || !changed.foreign().isEmpty()) {
                result.add(changed);
            }
        }
        result.addAll(unplaced);
        return result;
    }

    private static boolean appliesAlike(NvSet set, NvSet value) {
        return set.score().equals(value.score()) && Resolution.withoutIds(set.rule()).equals(value.rule());
    }
}
