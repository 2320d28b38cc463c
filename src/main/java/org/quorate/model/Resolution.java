package org.quorate.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Resolves the templates and references (`id-ref`) of a stored design, as Pacemaker does. An instance is for one thread.
///
/// Resolved objects keep their element ids. The parts that they inherit or share have no CIB ids.
public final class Resolution {

    private final Topology stored;
    private final Map<String, Template> inheritable = new HashMap<>();
    private @Nullable SharedParts shared;

    public Resolution(Topology stored) {
        this.stored = stored;
    }

    /// Returns the configuration that Pacemaker acts on. Of values that tie, it has only the one that counts.
    ///
    /// @return the same instance if there is nothing to resolve
    public Topology topology() {
        List<ClusterElement> changed = new ArrayList<>();
        for (ClusterElement element : stored.all(ClusterElement.class).toList()) {
            ClusterElement resolved = withoutStrayMachine(of(element));
            if (allSets(resolved).anyMatch(Resolution::hasTies)) {
                resolved = decided(resolved);
            }
            if (!resolved.equals(element)) {
                changed.add(resolved);
            }
        }
        Cluster cluster = stored.cluster();
        if (sets(cluster).anyMatch(sets -> SharedParts.refers(sets) || hasTies(sets))) {
            cluster = decided(writtenOut(cluster));
        }
        Topology result = changed.isEmpty() ? stored : stored.withElements(stored.elements().with(changed));
        return cluster.equals(stored.cluster()) ? result : result.withCluster(cluster);
    }

    /// Returns an object with all that it inherits or shares.
    @SuppressWarnings("unchecked")
    public <E extends Element> E of(E element) {
        E own = SharedParts.refers(element) ? writtenOut(element) : element;
        if (element instanceof Primitive written && own instanceof Primitive primitive) {
            Template template = stored.templateOf(written).orElse(null);
            if (template != null) {
                Template copy = inheritable.computeIfAbsent(template.name(), _ -> SharedParts.copy(of(template)));
                boolean inheritsOperations = Inheritance.passesOperations(template.operationSet(), written.operationSet());
                return (E) Inheritance.joined(stored.withInheritedAgent(primitive), copy, inheritsOperations);
            }
        }
        return own;
    }

    /// Replaces each reference in any part of the design by a copy of what it stands for.
    public <T> T writtenOut(T part) {
        return Components.replaced(part, shared()::followed);
    }

    /// Returns a later state of the design in which no reference has changed its meaning. Such a reference is replaced by a copy of
    /// what it stood for.
    public Topology keptIn(Topology later) {
        List<ClusterElement> referring = later.all(ClusterElement.class).filter(SharedParts::refers).toList();
        if (referring.isEmpty() && sets(later.cluster()).noneMatch(SharedParts::refers)) {
            return later;
        }
        SharedParts now = new SharedParts(later);
        UnaryOperator<Object> kept = part -> {
            Object meant = shared().followed(part);
            return meant.equals(now.followed(part)) ? part : meant;
        };
        return later.withElements(later.elements().with(Components.replaced(referring, kept)))
                .withCluster(Components.replaced(later.cluster(), kept));
    }

    /// Whether a reference of an object leads to more references than are followed.
    boolean leadsTooFar(Element element) {
        return SharedParts.refers(element) && Components.contains(element, shared()::leadsTooFar);
    }

    private SharedParts shared() {
        if (shared == null) {
            shared = new SharedParts(stored);
        }
        return shared;
    }

    /// Removes the CIB ids from all sets, pairs, rules and operations in a part.
    public static <T> T withoutIds(T part) {
        return Components.replaced(part, inner -> inner instanceof Record record
                ? Components.map(record, (name, value) -> name.equals("id") && value instanceof Optional ? Optional.empty() : value)
                : inner);
    }

    /// A fence device runs no machine.
    private ClusterElement withoutStrayMachine(ClusterElement element) {
        return element instanceof Primitive device && device.machine().isPresent() && stored.isFenceDevice(device)
                ? device.withMachine(Optional.empty())
                : element;
    }

    private static boolean hasTies(List<NvSet> sets) {
        return !NvSet.ties(sets).isEmpty();
    }

    private static <T> T decided(T owner) {
        return Components.replaced(owner, part -> NvSet.listed(part).isEmpty() ? part : NvSet.decided(NvSet.listed(part)));
    }

    private static Stream<List<NvSet>> sets(Cluster cluster) {
        return Stream.of(cluster.properties(), cluster.resourceDefaults(), cluster.operationDefaults());
    }

    /// Returns the attribute sets of an object, without those of its operations and recipients.
    public static Stream<List<NvSet>> sets(Element element) {
        return switch (element) {
            case Primitive primitive -> Stream.of(primitive.instanceAttributes(), primitive.metaAttributes(), primitive.utilization());
            case Template template -> Stream.of(template.instanceAttributes(), template.metaAttributes(), template.utilization());
            case Resource resource -> Stream.of(resource.instanceAttributes(), resource.metaAttributes());
            case ClusterNode node -> Stream.of(node.attributes(), node.utilization());
            case RemoteNodeEntry node -> Stream.of(node.attributes(), node.utilization());
            case Alert alert -> Stream.of(alert.instanceAttributes(), alert.metaAttributes());
            default -> Stream.empty();
        };
    }

    static Stream<List<NvSet>> allSets(Element element) {
        List<List<NvSet>> all = new ArrayList<>();
        sets(element).forEach(all::add);
        List<Operation> operations = switch (element) {
            case Primitive primitive -> primitive.operations();
            case Template template -> template.operationSet().list();
            default -> List.of();
        };
        for (Operation operation : operations) {
            all.add(operation.attributes());
            all.add(operation.meta());
        }
        if (element instanceof Alert alert) {
            alert.recipients().forEach(each -> all.addAll(List.of(each.instanceAttributes(), each.metaAttributes())));
        }
        return all.stream();
    }
}
