package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.resources.Actions;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.model.CibRule;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.ResourcePattern;
import org.quorate.model.Tag;
import org.quorate.model.TicketConstraint;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Unwrapping;

/// Collects the changes that give resources another type: the clone, the constraints that refer to it, and the monitors of its roles.
public final class TypeConversion {

    private static final Optional<String> TRUE = Optional.of("true");

    private final Draft draft;
    private final Fresh fresh;
    private final Map<ElementId, Element> changed = new LinkedHashMap<>();
    private final List<ElementId> removed = new ArrayList<>();
    private final Set<String> effects = new LinkedHashSet<>();

    public TypeConversion(Draft draft) {
        this.draft = draft;
        fresh = draft.fresh();
    }

    public Edit edit(String label) {
        Edit put = Edit.put(label, List.copyOf(changed.values()));
        return removed.isEmpty() ? put : put.then(Edit.remove(label, List.copyOf(removed)));
    }

    List<String> effects() {
        return List.copyOf(effects);
    }

    /// Converts an outermost resource.
    ///
    /// @return the outermost resource afterwards
    public ElementId convert(Resource resource, ResourceType type) {
        ResourceType before = ResourceType.of(resource);
        if (before == type) {
            return resource.id();
        }
        List<Primitive> primitives = draft.facts().resources().primitives(resource).toList();
        Clone clone = resource instanceof Clone old ? present(old, Clone.class) : wrap(resource);
        if (type == ResourceType.PROMOTABLE) {
            clone = withAllPromoted(TypeChoice.withMeta(clone, "promotable", TRUE), resource, primitives);
            primitives.forEach(this::addRoleOperations);
        } else if (before == ResourceType.PROMOTABLE) {
            List<NvSet> meta = Unwrapping.without(clone.metaAttributes(), Unwrapping.PROMOTION_OPTIONS::contains);
            clone = Components.with(clone.withMetaAttributes(meta), "master", false);
            primitives.forEach(this::removeRoleMonitors);
            removeRoles(ResourceSelection.parts(draft.facts(), resource).collect(Collectors.toSet()));
        }
        if (type == ResourceType.SINGLE) {
            return unwrap(clone);
        }
        put(withNotify(clone, primitives));
        return clone.id();
    }

    private Clone wrap(Resource resource) {
        String name = fresh.wanted(resource.name() + "-clone");
        retarget(resource.name(), name);
        return new Clone(fresh.id(Clone.class, name), name, Optional.empty(), resource.name(), List.of(),
                List.of(NvSet.of(Nv.of("interleave", "true"))), false, List.of(), Foreign.NONE);
    }

    private Clone withAllPromoted(Clone clone, Resource resource, List<Primitive> primitives) {
        int nodes = draft.facts().locations().allowed(resource).size();
        if (nodes < 2 || primitives.stream().noneMatch(each -> draft.facts().agent(each).is(AgentTrait.MULTI_PRIMARY))) {
            return clone;
        }
        String instances = clone.meta("clone-max").orElse(Integer.toString(nodes));
        effects.add("%s gets promoted-max=%s, because only promoted instances serve clients.".formatted(clone.name(), instances));
        return TypeChoice.withMeta(clone, "promoted-max", Optional.of(instances));
    }

    private Clone withNotify(Clone clone, List<Primitive> primitives) {
        if (primitives.stream().noneMatch(this::usesNotify) || !clone.isPromotable() || clone.meta("notify").isPresent()) {
            return clone;
        }
        effects.add("%s gets notify=true, which its agent uses.".formatted(clone.name()));
        return TypeChoice.withMeta(clone, "notify", TRUE);
    }

    private boolean usesNotify(Primitive primitive) {
        return Stream.of(AgentTrait.NEEDS_NOTIFY, AgentTrait.FOLLOWS_NOTIFY).anyMatch(draft.facts().agent(primitive)::is);
    }

    /// The removal of the clone passes its attributes to the child.
    private ElementId unwrap(Clone clone) {
        Resource child = present(draft.facts().resources().find(clone.child()).orElseThrow(), Resource.class);
        Stream.concat(Unwrapping.inheritedMeta(child, clone).stream(), Unwrapping.inheritedParameters(child, clone).stream())
                .flatMap(set -> set.pairs().stream()).forEach(pair -> effects.add("%s moves to %s.".formatted(pair.name(), child.name())));
        retarget(clone.name(), child.name());
        all(Tag.class).stream().filter(tag -> tag.references().contains(clone.name())).forEach(tag -> {
            put(tag.withReferences(
                    tag.references().stream().map(name -> name.equals(clone.name()) ? child.name() : name).distinct().toList()));
            effects.add("Tag %s refers to %s.".formatted(tag.name(), child.name()));
        });
        effects.add("%s and its clone options are deleted.".formatted(clone.name()));
        removed.add(clone.id());
        return child.id();
    }

    private void retarget(String from, String to) {
        for (Constraint constraint : all(Constraint.class)) {
            if (constraint.resources().contains(from)) {
                put(constraint.speakingOf(name -> name.equals(from) ? to : name));
                effects.add("%s refers to %s instead of %s.".formatted(constraint.name(), to, from));
            } else if (constraint instanceof LocationConstraint location
                    && location.subject() instanceof LocationConstraint.Pattern(String regex)
                    && matches(regex, from) != matches(regex, to)) {
                effects.add("The pattern of %s %s %s. Check this constraint.".formatted(constraint.name(),
                        matches(regex, to) ? "matches" : "does not match", to));
            }
        }
    }

    private static boolean matches(String regex, String name) {
        return new ResourcePattern(regex).matches(name);
    }

    /// Operations that are shared by `id-ref` belong to another resource and stay as they are.
    private void addRoleOperations(Primitive effective) {
        Primitive primitive = present(effective, Primitive.class);
        Stream<Operation> advised = AdvisedOperations.ofPromotable(effective.agent()).stream()
                .filter(each -> isRoleAction(Optional.of(each.name())) || (each.name().equals("notify") && usesNotify(effective)))
                .filter(each -> effective.operations().stream().noneMatch(own -> own.name().equals(each.name())));
        List<Operation> added = Stream.concat(Actions.lackingMonitors(effective).stream(), advised).toList();
        if (primitive.operationSet().reference().isEmpty()) {
            put(withOperations(primitive, Stream.concat(primitive.operations().stream(), added.stream()).toList()));
            added.forEach(operation -> effects.add("%s gets %s.".formatted(primitive.name(), words(operation))));
        }
    }

    /// The monitor of unpromoted instances becomes the ordinary monitor if there is none.
    private void removeRoleMonitors(Primitive effective) {
        Primitive primitive = present(effective, Primitive.class);
        boolean monitored = Actions.monitors(effective).anyMatch(each -> !hasRole(each));
        List<Operation> kept = new ArrayList<>();
        for (Operation operation : primitive.operations()) {
            if (!hasRole(operation)) {
                kept.add(operation);
            } else if (monitored || Actions.isOfPromoted(operation)) {
                effects.add("%s loses %s.".formatted(primitive.name(), words(operation)));
            } else {
                kept.add(Components.with(operation, "options", Changes.option(operation.options(), "role", Optional.empty())));
                effects.add("The monitor of %s (every %s) loses its role.".formatted(primitive.name(), operation.interval()));
            }
        }
        put(withOperations(primitive, kept));
    }

    /// A role in a location constraint or a resource set stays: without it, the constraint would ban or bind every instance.
    private void removeRoles(Set<String> names) {
        for (Constraint constraint : all(Constraint.class)) {
            Constraint plain = switch (constraint) {
                case ColocationConstraint pair -> pair.withDependentRole(plainRole(pair.role(), names.contains(pair.resource())))
                        .withWithRole(plainRole(pair.withRole(), names.contains(pair.with())));
                case OrderConstraint pair -> plainOrder(pair, names);
                default -> constraint;
            };
            if (!plain.equals(constraint)) {
                put(plain);
                effects.add("%s no longer depends on a role.".formatted(constraint.name()));
            } else if (keepsRole(constraint, names)) {
                effects.add("%s still refers to a role. Check this constraint.".formatted(constraint.name()));
            }
        }
    }

    private static Optional<String> plainRole(Optional<String> role, boolean converted) {
        return converted && ColocatedWith.needsPromotable(role) ? Optional.empty() : role;
    }

    private static OrderConstraint plainOrder(OrderConstraint order, Set<String> names) {
        String first = order.firstAction().orElse("start");
        String plainFirst = names.contains(order.first()) ? plainAction(first) : first;
        String plainThen = names.contains(order.then()) ? plainAction(order.waitingAction()) : order.waitingAction();
        return plainFirst.equals(first) && plainThen.equals(order.waitingAction()) ? order : order.withActions(plainFirst, plainThen);
    }

    private static String plainAction(String action) {
        return Map.of("promote", "start", "demote", "stop").getOrDefault(action, action);
    }

    private static boolean keepsRole(Constraint constraint, Set<String> names) {
        boolean inSet = constraint.resourceSets().stream().anyMatch(set -> set.resources().stream().anyMatch(names::contains)
                && (ColocatedWith.needsPromotable(set.option("role")) || isRoleAction(set.option("action"))));
        return inSet || (constraint.resources().stream().anyMatch(names::contains) && switch (constraint) {
            case LocationConstraint location -> ColocatedWith.needsPromotable(location.role())
                    || (location.place() instanceof LocationConstraint.ByRules(List<CibRule> rules)
                            && rules.stream().anyMatch(rule -> ColocatedWith.needsPromotable(rule.role())));
            case TicketConstraint ticket ->
                    ticket.subject() instanceof TicketConstraint.Named named && ColocatedWith.needsPromotable(named.role());
            default -> false;
        });
    }

    private static boolean isRoleAction(Optional<String> action) {
        return action.filter(name -> !plainAction(name).equals(name)).isPresent();
    }

    private static boolean hasRole(Operation operation) {
        return ColocatedWith.needsPromotable(Optional.ofNullable(operation.options().get("role")));
    }

    private static String words(Operation operation) {
        return operation.name().equals("monitor")
                ? "a monitor every %s%s".formatted(operation.interval(),
                        hasRole(operation) ? " for role " + operation.options().get("role") : "")
                : "a %s operation".formatted(operation.name());
    }

    private static Primitive withOperations(Primitive primitive, List<Operation> operations) {
        return primitive.withOperationSet(primitive.operationSet().withList(operations));
    }

    /// The object as the design has it, with the changes so far.
    private <E extends Element> E present(Element element, Class<E> type) {
        return type.cast(changed.getOrDefault(element.id(), draft.find(element.id(), type).orElseThrow()));
    }

    private <E extends Element> List<E> all(Class<E> type) {
        return draft.all(type).map(each -> present(each, type)).toList();
    }

    private void put(Element element) {
        changed.put(element.id(), element);
    }
}
