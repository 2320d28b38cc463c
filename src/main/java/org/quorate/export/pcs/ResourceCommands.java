package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.resources.Resources;
import org.quorate.cib.XmlElement;
import org.quorate.export.pcs.command.Pairs;
import org.quorate.export.pcs.command.PcsKind;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.ResourceSteps;
import org.quorate.export.pcs.command.Step;
import org.quorate.export.pcs.command.UndeclaredNames;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// The commands that make some resources of others: what goes, what leaves its group, what has other values, what is new, and what
/// groups and clones are then made of them.
///
/// Source: pcs/usage.py; tried with pcs 0.11.5: what pcs removes takes the constraints along that refer to it
final class ResourceCommands {
    private final Map<String, Resource> old;
    private final Map<String, Resource> now;
    private final Side before;
    private final Side after;
    private final PcsVersion version;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> lost = new LinkedHashSet<>();
    /// whether pcs has words for everything
    private boolean complete = true;

    private ResourceCommands(List<Resource> old, List<Resource> now, Side before, Side after, PcsVersion version) {
        this.old = byName(old);
        this.now = byName(now);
        this.before = before;
        this.after = after;
        this.version = version;
    }

    private static Map<String, Resource> byName(List<Resource> resources) {
        return resources.stream().collect(Collectors.toMap(Resource::name, Function.identity(), (first, _) -> first, LinkedHashMap::new));
    }

    /// Empty where pcs has no words for a change.
    static Optional<ResourceCommands> of(List<Resource> old, List<Resource> now, Side before, Side after, PcsVersion version) {
        ResourceCommands commands = new ResourceCommands(old, now, before, after, version);
        commands.takeApart();
        commands.now.values().stream().filter(resource -> commands.isOutermost(resource)).forEach(commands::put);
        return commands.complete ? Optional.of(commands) : Optional.empty();
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }

    /// The names of those that are gone at some time.
    Set<String> lost() {
        return Set.copyOf(lost);
    }

    private boolean isOutermost(Resource resource) {
        return now.values().stream().noneMatch(other -> Resources.children(other).contains(resource.name()));
    }

    private static List<String> children(Map<String, Resource> resources, String name) {
        return Optional.ofNullable(resources.get(name)).map(Resources::children).orElse(List.of());
    }

    /// Whether a resource stays, perhaps with other values or members.
    private boolean stays(String name) {
        Resource was = old.get(name);
        Resource is = now.get(name);
        if (was == null || is == null) {
            return false;
        }
        return switch (was) {
            case Primitive primitive -> is instanceof Primitive other && primitive.agent().equals(other.agent())
                    && bundleOf(old, name).equals(bundleOf(now, name))
                    && bundleOf(old, name).map(this::stays).orElse(true);
            case Group group -> is instanceof Group other
                    && group.members().stream().anyMatch(member -> other.members().contains(member) && stays(member));
            case Clone clone -> is instanceof Clone other && clone.child().equals(other.child()) && stays(clone.child());
            case Bundle bundle ->
                    is instanceof Bundle other && bundle.container().equals(other.container()) && bundle.network().equals(other.network())
                            && bundle.storage().equals(other.storage()) && bundle.child().equals(other.child());
        };
    }

    private static Optional<String> bundleOf(Map<String, Resource> resources, String name) {
        return resources.values().stream().filter(resource -> resource instanceof Bundle bundle && bundle.child().equals(Optional.of(name)))
                .map(Resource::name).findFirst();
    }

    private void takeApart() {
        Stream.of(Clone.class, Group.class)
                .forEach(kind -> old.values().stream().filter(kind::isInstance).filter(each -> !stays(each.name())).forEach(each -> {
                    lost.add(each.name());
                    boolean emptied = leaves(each.name()).stream().noneMatch(this::stays);
                    if (!emptied) {
                        say(each, each instanceof Clone clone ? List.of("resource", "unclone", clone.child())
                                : List.of("resource", "ungroup", each.name()));
                    }
                }));
        old.values().stream().filter(Bundle.class::isInstance).filter(bundle -> !stays(bundle.name())).forEach(bundle -> {
            lost.add(bundle.name());
            say(bundle, List.of("resource", "remove", bundle.name()));
        });
        old.values().stream().filter(Primitive.class::isInstance).map(Primitive.class::cast).filter(primitive -> !stays(primitive.name()))
                .forEach(this::remove);
        old.values().stream().filter(Group.class::isInstance).filter(group -> stays(group.name())).forEach(group -> {
            List<String> leaving =
                    Resources.children(group).stream().filter(member -> stays(member) && !children(now, group.name()).contains(member))
                            .toList();
            if (!leaving.isEmpty()) {
                say(group, Stream.concat(Stream.of("resource", "group", "remove", group.name()), leaving.stream()).toList());
            }
        });
    }

    private List<String> leaves(String name) {
        return Optional.ofNullable(old.get(name)).map(resource -> resource instanceof Primitive ? List.of(name)
                : Resources.children(resource).stream().flatMap(child -> leaves(child).stream()).toList()).orElse(List.of());
    }

    private void remove(Primitive primitive) {
        lost.add(primitive.name());
        primitive.guestNode().ifPresent(lost::add);
        if (bundleOf(old, primitive.name()).filter(bundle -> !stays(bundle)).isEmpty()) {
            primitive.guestNode().ifPresent(node -> say(primitive, List.of("cluster", "node", "remove-guest", node)));
            say(primitive, PcsKind.isRemote(primitive) ? List.of("cluster", "node", "remove-remote", primitive.name())
                    : List.of(PcsKind.isStonith(primitive) ? "stonith" : "resource", "remove", primitive.name()));
        }
    }

    /// Makes a resource what it shall be, what is in it first.
    private void put(Resource resource) {
        if (!stays(resource.name()) && resource instanceof Bundle) {
            steps.addAll(after.steps(resource.id()));
            Resources.children(resource).stream().flatMap(child -> Optional.ofNullable(now.get(child)).stream())
                    .forEach(child -> steps.addAll(after.steps(child.id())));
            return;
        }
        Resources.children(resource).stream().flatMap(child -> Optional.ofNullable(now.get(child)).stream()).forEach(this::put);
        Resource was = old.get(resource.name());
        if (was == null || !stays(resource.name())) {
            steps.addAll(resource instanceof Primitive ? after.steps(resource.id())
                    : ResourceSteps.wrapping(resource, Resources.children(resource)));
            return;
        }
        if (was instanceof Primitive primitive && resource instanceof Primitive other) {
            update(primitive, other);
            return;
        }
        if (resource instanceof Group group) {
            order(group,
                    new ArrayList<>(
                            Resources.children(was).stream().filter(member -> stays(member) && group.members().contains(member)).toList()));
        }
        List<String> meta = ValueWords.pairs(was.metaAttributes(), resource.metaAttributes());
        if (!meta.isEmpty()) {
            say(resource, Stream.concat(Stream.of("resource", "meta", resource.name()), meta.stream()).toList());
        }
    }

    /// @param present its members so far
    private void order(Group group, List<String> present) {
        List<String> wanted = group.members();
        for (int i = 0; i < wanted.size(); i++) {
            String member = wanted.get(i);
            if (i < present.size() && present.get(i).equals(member)) {
                continue;
            }
            List<String> words = new ArrayList<>(List.of("resource", "group", "add", group.name()));
            present.remove(member);
            if (i == present.size()) {
                List<String> rest = wanted.subList(i, wanted.size());
                boolean fresh = rest.stream().noneMatch(children(old, group.name())::contains);
                words.addAll(fresh ? rest : List.of(member));
                words.addAll(fresh ? List.of() : List.of("--after", wanted.get(i - 1)));
                present.addAll(fresh ? rest : List.of(member));
            } else {
                words.addAll(i == 0 ? List.of(member, "--before", present.getFirst()) : List.of(member, "--after", wanted.get(i - 1)));
                present.add(i, member);
            }
            say(group, words);
        }
    }

    private void update(Primitive was, Primitive is) {
        boolean guestChanges = !ResourceSteps.guest(was).equals(ResourceSteps.guest(is));
        Optional<ValueWords.Operations> operations = ValueWords.operations(was.operations(), is.operations());
        complete &= operations.isPresent();
        List<String> words = new ArrayList<>(ValueWords.pairs(was.instanceAttributes(), is.instanceAttributes()));
        // pcs accepts a new value for an undeclared parameter that is already set
        UndeclaredNames undeclared = new UndeclaredNames(is);
        List<Nv> forced = undeclared.parameters().stream().filter(pair -> !NvSet.names(was.instanceAttributes(), pair.name())).toList();
        words.removeAll(forced.stream().map(Pairs::word).toList());
        List<Operation> updated = operations.map(ValueWords.Operations::updated).orElse(List.of());
        words.addAll(Pairs.operations(updated.stream().filter(operation -> !undeclared.needsForce(operation)).toList()));
        List<String> meta = ValueWords.pairs(was.metaAttributes(), is.metaAttributes(), ResourceSteps.GUEST);
        if (!meta.isEmpty()) {
            words.add("meta");
            words.addAll(meta);
        }
        if (!words.isEmpty()) {
            say(is, Stream.concat(Stream.of(PcsKind.isStonith(is) ? "stonith" : "resource", "update", is.name()), words.stream())
                    .toList());
        }
        steps.addAll(undeclared.setParameters(forced));
        updated.stream().filter(undeclared::needsForce).map(undeclared::update).forEach(steps::add);
        operations.ifPresent(
                changed -> changed.gone().forEach(index -> say(is,
                        Stream.concat(version.removeOperation(PcsKind.isStonith(is)).stream(),
                                Stream.of(operationId(was, index))).toList())));
        List<String> utilization = ValueWords.pairs(was.utilization(), is.utilization());
        if (!utilization.isEmpty()) {
            say(is, Stream.concat(Stream.of("resource", "utilization", is.name()), utilization.stream()).toList());
        }
        if (guestChanges) {
            was.guestNode().ifPresent(node -> {
                lost.add(node);
                say(is, List.of("cluster", "node", "remove-guest", node));
            });
            ResourceSteps.addGuest(is).ifPresent(command -> say(is, command));
        }
    }

    private String operationId(Primitive primitive, int index) {
        return before.section("resources").all()
                .filter(part -> part.name().equals("primitive") && part.attribute("id").equals(Optional.of(primitive.name())))
                .flatMap(XmlElement::all).filter(part -> part.name().equals("op")).skip(index).findFirst()
                .flatMap(part -> part.attribute("id")).orElseThrow();
    }

    private void say(Resource resource, List<String> words) {
        steps.add(new Step.Say(words, List.of(resource.id())));
    }
}
