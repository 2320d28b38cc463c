package org.quorate.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds what no analysis could finish: a resource that contains itself, deep nesting, too many instances, a pattern that backtracks.
/// A BMC on a port that its host lacks could not be analysed either, nor could a direct cable with one end.
/// Files that exceed a limit are refused, and so are such edits.
public final class Limits {

    /// Of one clone or bundle.
    public static final int MOST_INSTANCES = 1000;

    /// Pacemaker allows two levels, a group in a clone. The rules report anything between that and this limit.
    private static final int DEEPEST = 8;
    private static final String CLONE_MAX = "clone-max";

    /// An exceeded limit.
    ///
    /// @param element empty for the resource defaults
    /// @param key     the entry of a design file that holds the value
    public record Excess(Optional<ElementId> element, String key, String message) {
    }

    private final Topology topology;
    private final List<Excess> found = new ArrayList<>();

    private Limits(Topology topology) {
        this.topology = topology;
    }

    public static List<Excess> exceededBy(Topology topology) {
        Limits limits = new Limits(topology);
        limits.checkNesting();
        limits.checkInstances();
        limits.checkPatterns();
        limits.checkReferences();
        limits.checkSharedPorts();
        DirectCable.looseEnds(topology).forEach(limits::addLooseEnd);
        return List.copyOf(limits.found);
    }

    private void add(Element element, String key, String message) {
        found.add(new Excess(Optional.of(element.id()), key, message));
    }

    private static List<String> members(Resource resource) {
        return switch (resource) {
            case Primitive _ -> List.of();
            case Group group -> group.members();
            case Clone clone -> List.of(clone.child());
            case Bundle bundle -> bundle.child().stream().toList();
        };
    }

    /// Reports the first resource only: the others of a loop or a chain would repeat the message.
    private void checkNesting() {
        Map<String, List<String>> members = new HashMap<>();
        List<Resource> parents = topology.all(Resource.class).filter(resource -> !members(resource).isEmpty()).toList();
        parents.forEach(parent -> members.computeIfAbsent(parent.name(), _ -> new ArrayList<>()).addAll(members(parent)));
        for (Resource parent : parents) {
            Optional<String> problem = nesting(parent.name(), members);
            if (problem.isPresent()) {
                add(parent, parent instanceof Group ? "members" : "of", problem.get());
                return;
            }
        }
    }

    private static Optional<String> nesting(String name, Map<String, List<String>> members) {
        Set<String> level = Set.of(name);
        Set<String> passed = new HashSet<>();
        for (int depth = 0; !level.isEmpty(); depth++) {
            if (depth > DEEPEST) {
                // if the walk has entered a loop, a resource of that loop is reported
                return passed.size() < DEEPEST ? Optional.empty()
                        : Optional.of("Resources in %s are nested more than %d deep, or in a loop. Put only primitives in a group."
                                .formatted(name, DEEPEST));
            }
            Set<String> next = new HashSet<>();
            level.forEach(each -> next.addAll(members.getOrDefault(each, List.of())));
            if (next.contains(name)) {
                String through = passed.isEmpty() || depth == 0 ? ""
                        : ", through " + Names.listed(level.stream().filter(each -> members.getOrDefault(each, List.of()).contains(name))
                                .sorted().toList());
                return Optional.of("%s is a member of itself%s. Remove it from the members.".formatted(name, through));
            }
            next.retainAll(members.keySet());
            passed.addAll(next);
            level = next;
        }
        return Optional.empty();
    }

    private void checkInstances() {
        topology.all(Clone.class).forEach(clone -> tooMany(cloneMax(clone.metaAttributes()))
                .ifPresent(value -> add(clone, CLONE_MAX, instances(CLONE_MAX + " of " + clone.name(), value))));
        tooMany(cloneMax(topology.cluster().resourceDefaults())).ifPresent(
                value -> found.add(new Excess(Optional.empty(), CLONE_MAX, instances(CLONE_MAX + " in the resource defaults", value))));
        topology.all(Bundle.class).forEach(bundle -> Stream.of("replicas", "promoted-max", "masters")
                .forEach(key -> tooMany(Stream.ofNullable(bundle.container().options().get(key)))
                        .ifPresent(value -> add(bundle, key, instances(key + " of " + bundle.name(), value)))));
    }

    private static Stream<String> cloneMax(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream()).filter(pair -> pair.name().equals(CLONE_MAX))
                .flatMap(pair -> pair.text().stream());
    }

    private static Optional<String> tooMany(Stream<String> values) {
        return values.filter(value -> Numbers.leading(value) > MOST_INSTANCES).findFirst();
    }

    private static String instances(String setting, String value) {
        return "%s is %s; Quorate supports at most %d instances. Set it to the number of instances that should run."
                .formatted(setting, value, MOST_INSTANCES);
    }

    /// Reports the first object only: those that refer to it would repeat the message.
    private void checkReferences() {
        topology.all(ClusterElement.class).filter(new Resolution(topology)::leadsTooFar).findFirst().ifPresent(element -> add(element,
                "rules", "A reference (id-ref) in %s leads to more than %d other references. Simplify the rules that refer to each other."
                        .formatted(element.name(), SharedParts.MOST_FOLLOWED)));
    }

    private void checkSharedPorts() {
        for (Host host : topology.all(Host.class).toList()) {
            host.controller().flatMap(ManagementController::sharedPort).filter(_ -> host.portSharedWithBmc().isEmpty())
                    .ifPresent(number -> add(host, "sharedPort",
                            "The BMC of %s shares port %d, but the host has %s. Specify one of its ports, or no shared port."
                                    .formatted(host.name(), number, Count.of(host.ports().size(), "port"))));
        }
    }

    private void addLooseEnd(DirectCable.End end) {
        Host host = end.host();
        Element peer = end.port().through().flatMap(topology::find).orElseThrow();
        String problem = peer.equals(host) ? " itself. Specify a switch or another host in through."
                : ", but %s has no port for that cable. Add {network: %s, through: %s} to the ports of %1$s, or correct this port."
                        .formatted(peer.name(), end.port().network(), host.id());
        add(host, "ports", "Port %d of %s is cabled to %s%s".formatted(end.number(), host.name(), peer.name(), problem));
    }

    private void checkPatterns() {
        topology.all(LocationConstraint.class).forEach(location -> {
            if (location.subject() instanceof LocationConstraint.Pattern(String regex)) {
                checkPattern(location, regex.startsWith("!") ? regex.substring(1) : regex, names());
            }
        });
        topology.all(FencingLevel.class).forEach(level -> {
            if (level.target() instanceof FencingLevel.PatternTarget(String regex)) {
                checkPattern(level, regex, Stream.concat(topology.all(ClusterNode.class).map(ClusterNode::name), names()));
            }
        });
    }

    /// Of resources, and so of remote nodes, and of guest nodes.
    private Stream<String> names() {
        return Stream.concat(topology.all(Resource.class).map(Resource::name),
                topology.all(Primitive.class).flatMap(primitive -> primitive.guestNode().stream()));
    }

    private void checkPattern(Element owner, String regex, Stream<String> names) {
        NamePattern.of(regex).flatMap(pattern -> names.filter(pattern::exceedsBudget).findFirst())
                .ifPresent(name -> add(owner, "pattern",
                        "The pattern of %s needs more than %d steps to match %s. Simplify it: avoid a repetition inside a repetition."
                                .formatted(owner.name(), NamePattern.MOST_STEPS, name)));
    }
}
