package org.quorate.export.pcs.command;

import static org.quorate.export.pcs.command.PcsLimits.any;
import static org.quorate.export.pcs.command.PcsLimits.first;
import static org.quorate.export.pcs.command.PcsLimits.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Resources in pcs's words. pcs gives each a monitor, so one that the design does not have is removed again. A resource that pcs cannot say goes with all that stands in it, or around it, as XML.
///
/// Source: pcs/usage.py; what the commands write was tried with pcs 0.11.5
public final class ResourceSteps {
    private static final Set<String> STANDARDS = Set.of("ocf", "lsb", "systemd", "service", "stonith");
    private static final Set<String> CONNECTION = Set.of("server", "port", "reconnect_interval");
    /// what makes a guest node of a virtual machine
    public static final Set<String> GUEST = Set.of("remote-node", "remote-addr", "remote-port", "remote-connect-timeout");

    /// what a fence device gets that is created without operations
    private static final List<Operation> MADE_BY_PCS = List.of(Operation.of("monitor", "60s", Map.of()));

    private final Topology topology;
    private final Resources resources;
    private final CibPieces cib;
    private final PcsVersion version;

    /// @param topology  the resources as they are written
    /// @param resources how they contain each other
    ResourceSteps(Topology topology, Resources resources, CibPieces cib, PcsVersion version) {
        this.topology = topology;
        this.resources = resources;
        this.cib = cib;
        this.version = version;
    }

    /// A resource that stands in no other, with everything in it.
    List<Step> steps(Resource outermost) {
        Optional<String> limit = first(cib.shared("resources", outermost.name()), limit(outermost));
        if (limit.isEmpty()) {
            return said(outermost);
        }
        List<ElementId> from = tree(outermost).map(Resource::id).toList();
        return cib.insert("resources", outermost.name(), limit.get(), from);
    }

    private Stream<Resource> tree(Resource resource) {
        return Stream.concat(Stream.of(resource), children(resource).stream().flatMap(this::tree));
    }

    private List<Resource> children(Resource resource) {
        return Resources.children(resource).stream().flatMap(name -> topology.named(Resource.class, name).stream())
                .filter(child -> resources.parent(child.name()).filter(parent -> parent.id().equals(resource.id())).isPresent()).toList();
    }

    private Optional<String> limit(Resource resource) {
        return first(PcsLimits.id(resource.name()), switch (resource) {
            case Primitive primitive -> limit(primitive);
            case Group _, Clone _ -> wrapperLimit(resource, contents(resource));
            case Bundle bundle -> first(BundleWords.limit(bundle), any(children(bundle), child -> child instanceof Primitive primitive ? inside(primitive)
                    : Optional.of("a bundle whose resource is not a primitive")));
        });
    }

    /// @param contents the limit of the resources in the group or clone
    private static Optional<String> wrapperLimit(Resource wrapper, Optional<String> contents) {
        return switch (wrapper) {
            case Group group -> first(when(group.description().isPresent(), "a description"), attributes(group, group.instanceAttributes()),
                    contents, PcsLimits.foreign(group.foreign()));
            case Clone clone -> first(when(clone.description().isPresent(), "a description"), attributes(clone, clone.instanceAttributes()),
                    contents, when(clone.master(), "the legacy master element"), PcsLimits.foreign(clone.foreign()));
            case Primitive _, Bundle _ -> throw new IllegalArgumentException(wrapper.name() + " is not a group or clone");
        };
    }

    /// Whether pcs can set all values of a primitive, group or clone, apart from the resources in it.
    public static boolean supportsValuesOf(Resource resource) {
        Optional<String> limit = resource instanceof Primitive primitive ? limit(primitive) : wrapperLimit(resource, Optional.empty());
        return first(PcsLimits.id(resource.name()), limit).isEmpty();
    }

    /// Returns the commands that create a group or clone of existing resources.
    public static List<Step> wrapping(Resource wrapper, List<String> children) {
        if (wrapper instanceof Clone clone) {
            return List.of(say(clone, words("resource", "clone", clone.child(), clone.name()), Pairs.after("meta", clone.metaAttributes())));
        }
        Step add = say(wrapper, words("resource", "group", "add", wrapper.name()), children);
        return Pairs.of(wrapper.metaAttributes()).isEmpty() ? List.of(add)
                : List.of(add, say(wrapper, words("resource", "meta", wrapper.name()), Pairs.of(wrapper.metaAttributes())));
    }

    private static Optional<String> attributes(Resource resource, List<NvSet> instanceAttributes) {
        return first(when(!instanceAttributes.isEmpty(), "instance attributes of a group or clone"),
                PcsLimits.sets(resource.metaAttributes(), "meta attributes"));
    }

    private Optional<String> contents(Resource resource) {
        List<Resource> children = children(resource);
        return first(when(children.isEmpty(), "an empty group or clone"),
                when(children.stream().anyMatch(child -> child instanceof Primitive primitive && PcsKind.isStonith(primitive)),
                        "a fence device in a group or clone"),
                any(children, this::limit));
    }

    private Optional<String> inside(Primitive primitive) {
        return first(PcsLimits.id(primitive.name()),
                when(PcsKind.isStonith(primitive) || PcsKind.isRemote(primitive) || primitive.guestNode().isPresent(),
                "a node or fence device in a bundle"), limit(primitive));
    }

    private static Optional<String> limit(Primitive primitive) {
        return first(when(primitive.description().isPresent(), "a description"),
                when(primitive.template().isPresent(), "templates"),
                when(primitive.operationSet().id().isPresent() || primitive.operationSet().reference().isPresent(), "operations with an id"),
                when(!STANDARDS.contains(primitive.agent().standard()), "agents of the class " + primitive.agent().standard()),
                when(primitive.agent().type().isEmpty() || primitive.agent().toString().chars().anyMatch(Character::isWhitespace), "this agent name"),
                PcsLimits.sets(primitive.instanceAttributes(), "instance attributes"),
                PcsLimits.sets(primitive.metaAttributes(), "meta attributes"),
                PcsLimits.utilization(primitive.utilization()),
                PcsLimits.operations(primitive.operations()),
                PcsLimits.foreign(primitive.foreign()),
                when(PcsKind.isRemote(primitive) && primitive.guestNode().isPresent(), "a remote node that is a guest node as well"),
                PcsKind.isRemote(primitive) ? otherThan(primitive.instanceAttributes(), CONNECTION) : Optional.empty(),
                when(primitive.guestNode().isPresent() && GUEST.stream().anyMatch(name -> hasSecret(primitive, name)), "a secret in a guest node's address"));
    }

    private static Optional<String> otherThan(List<NvSet> sets, Set<String> names) {
        return sets.stream().flatMap(set -> set.pairs().stream()).filter(pair -> !names.contains(pair.name())).findFirst()
                .map(pair -> "the parameter " + pair.name() + " of a remote node's connection");
    }

    private static boolean hasSecret(Primitive primitive, String name) {
        return NvSet.names(primitive.metaAttributes(), name) && primitive.meta(name).isEmpty();
    }

    private List<Step> said(Resource resource) {
        return switch (resource) {
            case Primitive primitive -> said(primitive, List.of());
            case Group _, Clone _ -> {
                List<Step> steps = new ArrayList<>(children(resource).stream().flatMap(child -> said(child).stream()).toList());
                steps.addAll(wrapping(resource, children(resource).stream().map(Resource::name).toList()));
                yield steps;
            }
            case Bundle bundle -> {
                List<Step> steps = new ArrayList<>(List.of(say(bundle, BundleWords.words(bundle), List.of())));
                children(bundle).forEach(child -> steps.addAll(said((Primitive) child, words("bundle", bundle.name()))));
                yield steps;
            }
        };
    }

    /// @param where what stands behind all else
    private List<Step> said(Primitive primitive, List<String> where) {
        List<Step> steps = new ArrayList<>();
        UndeclaredNames undeclared = new UndeclaredNames(primitive);
        steps.add(created(undeclared.declaredPart(), where));
        steps.addAll(undeclared.steps(version));
        if (primitive.operations().stream().noneMatch(operation -> operation.name().equals("monitor"))) {
            steps.add(say(primitive, version.removeOperation(PcsKind.isStonith(primitive)), words(primitive.name(), "monitor")));
        }
        if (!primitive.utilization().isEmpty()) {
            steps.add(say(primitive, words("resource", "utilization", primitive.name()), Pairs.of(primitive.utilization())));
        }
        addGuest(primitive).ifPresent(words -> steps.add(say(primitive, words, List.of())));
        return steps;
    }

    private static Step created(Primitive primitive, List<String> where) {
        List<String> words = new ArrayList<>();
        if (PcsKind.isRemote(primitive)) {
            words.addAll(words("cluster", "node", "add-remote", primitive.name(), primitive.parameter("server").orElse(primitive.name())));
            words.addAll(Pairs.of(without(primitive.instanceAttributes(), Set.of("server"))));
        } else {
            words.addAll(PcsKind.isStonith(primitive) ? words("stonith", "create", primitive.name(), primitive.agent().type())
                    : words("resource", "create", primitive.name(), primitive.agent().toString()));
            words.addAll(Pairs.of(primitive.instanceAttributes()));
        }
        if (!PcsKind.isStonith(primitive) || !primitive.operations().equals(MADE_BY_PCS)) {
            words.addAll(Pairs.operations(primitive.operations()));
        }
        words.addAll(Pairs.after("meta", primitive.guestNode().isPresent() ? without(primitive.metaAttributes(), GUEST) : primitive.metaAttributes()));
        words.addAll(where);
        return new Step.Create(words, List.of(primitive.id()));
    }

    /// The guest node that a resource makes, with how it is reached; empty: none.
    public static List<String> guest(Primitive primitive) {
        return primitive.guestNode().map(node -> Stream.concat(Stream.of(node), guestOptions(primitive, node).stream()).toList()).orElse(List.of());
    }

    /// The command that makes a guest node of a VM; empty for any other resource.
    public static Optional<List<String>> addGuest(Primitive primitive) {
        return primitive.guestNode().map(node -> Stream.concat(Stream.of("cluster", "node", "add-guest", node, primitive.name()),
                guestOptions(primitive, node).stream()).toList());
    }

    /// Without an address pcs would take one from the machine on which it runs; Pacemaker's default is the node's name.
    public static List<String> guestOptions(Primitive primitive, String node) {
        List<String> options = new ArrayList<>();
        options.add("remote-addr=" + primitive.meta("remote-addr").orElse(node));
        for (String name : List.of("remote-port", "remote-connect-timeout")) {
            primitive.meta(name).ifPresent(value -> options.add(name + "=" + value));
        }
        return options;
    }

    public static List<NvSet> without(List<NvSet> sets, Set<String> names) {
        return sets.stream().map(set -> set.withPairs(set.pairs().stream().filter(pair -> !names.contains(pair.name())).toList())).toList();
    }

    private static List<String> words(String... words) {
        return List.of(words);
    }

    private static Step say(Resource resource, List<String> command, List<String> options) {
        return new Step.Say(Stream.concat(command.stream(), options.stream()).toList(), List.of(resource.id()));
    }
}
