package org.quorate.rules.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.model.Cluster;
import org.quorate.model.Components;
import org.quorate.model.Deprecation;
import org.quorate.model.Design;
import org.quorate.model.Group;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.OptionHistory;
import org.quorate.model.OptionHistory.Kind;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

/// OPS-02 and OPS-18 report the settings that a version does not read at all. OPS-16 reports its own property, because saved designs
/// accept that finding by its rule.
final class Ops20NoDeprecatedSettings extends BuiltInRule {

    private static final String MESSAGE = "%s in %s is deprecated since Pacemaker %s.";
    private static final String UNSUPPORTED = "A later version will not support it.";
    private static final String SCORE = "score";
    private static final PacemakerVersion LATEST = new PacemakerVersion(List.of(Integer.MAX_VALUE));

    /// The settings of one kind that the cluster or a resource has.
    ///
    /// @param owner  empty for the cluster
    /// @param rivals other sets whose values would apply without these
    /// @param change applies a change of the sets to a design
    private record Place(Kind kind, String title, Optional<Resource> owner, List<NvSet> sets, List<NvSet> rivals,
            BiFunction<Design, UnaryOperator<List<NvSet>>, Design> change) {}

    Ops20NoDeprecatedSettings() {
        super(declare("OPS-20").inputs(RequiredInputs.CIB.only()));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        boolean dependsOnVersion = !facts.version().isKnown() && problems(LATEST, facts).findAny().isPresent();
        return dependsOnVersion ? Optional.of("The Pacemaker version is unknown, and some versions deprecate settings of this cluster.")
                : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.version().isKnown() ? problems(facts.version(), facts) : Stream.empty();
    }

    private static Stream<Problem> problems(PacemakerVersion version, Facts facts) {
        Cluster cluster = facts.asWritten().cluster();
        List<Place> places = new ArrayList<>(ofCluster(cluster));
        for (Resource resource : facts.asWritten().all(Resource.class).toList()) {
            places.add(metaAttributes(Kind.META, resource));
            if (resource instanceof Group) {
                places.add(metaAttributes(Kind.GROUP, resource));
            }
            if (resource instanceof Primitive primitive) {
                places.add(operations(primitive, cluster));
            }
        }
        Stream<Problem> orders = facts.asWritten().all(OrderConstraint.class).flatMap(order -> problems(version, order).stream());
        return Stream.concat(places.stream().flatMap(place -> problems(version, place).stream()), orders);
    }

    private static List<Problem> problems(PacemakerVersion version, OrderConstraint order) {
        List<Problem> problems = new ArrayList<>();
        order.foreign().attributes().forEach((name, value) -> Deprecation.find(version, Kind.ORDER, Nv.of(name, value)).ifPresent(found -> {
            Problem problem = Problem.of(MESSAGE.formatted(name, order.name(), found.since()), order.id()).at(name).because(UNSUPPORTED);
            problems.add(name.equals(SCORE) ? problem.withCase("score").fix(kindForScore(order)) : problem.withCase("ordering"));
        }));
        return problems;
    }

    private static Edit kindForScore(OrderConstraint order) {
        String kind = order.kind().orElse(order.isMandatory() ? "Mandatory" : "Optional");
        return Remedy.change("Change score to kind=%s in %s".formatted(kind, order.name()), order.id(), OrderConstraint.class, each -> {
            Map<String, String> attributes = Changes.option(each.foreign().attributes(), SCORE, Optional.empty());
            return Components.with(each.withKind(Optional.of(kind)), "foreign", Components.with(each.foreign(), "attributes", attributes));
        });
    }

    private static List<Place> ofCluster(Cluster cluster) {
        Place properties = new Place(Kind.PROPERTY, "the cluster properties", Optional.empty(), cluster.properties(), List.of(),
                (design, edit) -> Changes.cluster(design, each -> each.withProperties(edit.apply(each.properties()))));
        Place resources = new Place(Kind.META, "the resource defaults", Optional.empty(), cluster.resourceDefaults(), List.of(),
                (design, edit) -> Changes.cluster(design, each -> each.withResourceDefaults(edit.apply(each.resourceDefaults()))));
        Place operations = new Place(Kind.OPERATION, "the operation defaults", Optional.empty(), cluster.operationDefaults(), List.of(),
                (design, edit) -> Changes.cluster(design, each -> each.withOperationDefaults(edit.apply(each.operationDefaults()))));
        return List.of(properties, resources, operations);
    }

    private static Place metaAttributes(Kind kind, Resource resource) {
        return new Place(kind, resource.name(), Optional.of(resource), resource.metaAttributes(), List.of(), (design, edit) -> Changes
                .element(design, resource.id(), Resource.class, each -> each.withMetaAttributes(edit.apply(each.metaAttributes()))));
    }

    /// The options of all operations count as one set, in which a name can occur several times.
    private static Place operations(Primitive primitive, Cluster cluster) {
        List<Nv> options = primitive.operations().stream().flatMap(operation -> options(operation).pairs().stream()).toList();
        List<NvSet> rivals = new ArrayList<>(cluster.operationDefaults());
        primitive.operations().forEach(operation -> rivals.addAll(operation.meta()));
        return new Place(Kind.OPERATION, "the operations of " + primitive.name(), Optional.of(primitive), List.of(NvSet.of(options)),
                rivals, (design, edit) -> Changes.element(design, primitive.id(), Primitive.class, each -> withOptions(each, edit)));
    }

    private static NvSet options(Operation operation) {
        return NvSet.of(operation.options().entrySet().stream().map(option -> Nv.of(option.getKey(), option.getValue())).toList());
    }

    private static Primitive withOptions(Primitive primitive, UnaryOperator<List<NvSet>> edit) {
        List<Operation> operations = new ArrayList<>();
        for (Operation operation : primitive.operations()) {
            Map<String, String> options = new LinkedHashMap<>();
            for (NvSet set : edit.apply(List.of(options(operation)))) {
                set.pairs().forEach(pair -> options.put(pair.name(), pair.text().orElse("")));
            }
            operations.add(Components.with(operation, "options", options));
        }
        return Components.with(primitive, "operationSet", primitive.operationSet().withList(operations));
    }

    private static List<Problem> problems(PacemakerVersion version, Place place) {
        Map<String, Problem> byName = new LinkedHashMap<>();
        for (NvSet set : place.sets()) {
            for (Nv pair : set.pairs()) {
                if (pair.name().equals(Ops16IpcLimit.PROPERTY)) {
                    continue;
                }
                Deprecation.find(version, place.kind(), pair)
                        .ifPresent(found -> byName.computeIfAbsent(pair.name(), _ -> problem(version, place, pair, found)));
            }
        }
        return List.copyOf(byName.values());
    }

    private static Problem problem(PacemakerVersion version, Place place, Nv pair, Deprecation deprecation) {
        String setting = pair.name() + deprecation.value().map("="::concat).orElse("");
        String message = MESSAGE.formatted(setting, place.title(), deprecation.since());
        Problem problem = place.owner().map(owner -> Problem.of(message, owner.id())).orElseGet(() -> Problem.of(message)).at(pair.name());
        Optional<Nv> current = Deprecation.current(version, place.kind(), pair);
        if (current.equals(Optional.of(pair))) {
            return problem.withCase(place.kind() == Kind.GROUP ? "group" : "no-replacement")
                    .because("A later version will behave as if the setting were true.");
        }
        problem = problem.withCase(current.isPresent() ? "renamed" : "needless").because(UNSUPPORTED);
        if (!isOnlySource(version, place, pair)) {
            return problem;
        }
        String label = current.map(newer -> "Change %s to %s".formatted(setting, deprecation.value().isEmpty() ? newer.name()
                : newer.text().orElse(""))).orElse("Remove " + pair.name());
        UnaryOperator<List<NvSet>> edit = sets -> Deprecation.replaced(version, place.kind(), sets, pair.name());
        return problem.fix(Edit.of(label + place.owner().map(owner -> " in " + owner.name()).orElse(""),
                design -> place.change().apply(design, edit)));
    }

    /// If several sets have a setting, a change can alter which value applies.
    private static boolean isOnlySource(PacemakerVersion version, Place place, Nv pair) {
        List<String> names = new ArrayList<>(OptionHistory.spellings(pair.name()));
        Deprecation.current(version, place.kind(), pair).ifPresent(newer -> names.add(newer.name()));
        return Stream.concat(place.sets().stream(), place.rivals().stream())
                .filter(set -> set.pairs().stream().map(Nv::name).anyMatch(names::contains)).count() == 1;
    }
}
