package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.model.AclRole;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.FencingLevel;
import org.quorate.model.InnerIds;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Replica;
import org.quorate.model.Resource;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Replaces the name of a node in every part of a configuration that refers to the node, whichever object contains the part.
final class NodeRenaming {

    private final String old;
    private final String name;
    /// The replacements of the stored pairs that list nodes. An equal pair can mean something else to another agent.
    private final IdentityHashMap<Nv, Nv> lists = new IdentityHashMap<>();
    /// The parameters and meta attributes that a rule compares with the name of a node (`value-source`).
    private final Set<String> compared = new HashSet<>();

    NodeRenaming(String old, String name) {
        this.old = old;
        this.name = name;
    }

    /// The guest nodes of a bundle are named after it: `web-0`, `web-1`. Only those that the configuration mentions are renamed.
    static Topology ofReplicas(Topology topology, Bundle old, String name) {
        Pattern replica = Pattern.compile(Pattern.quote(old.name()) + "-\\d+");
        Set<String> mentioned = new TreeSet<>();
        for (Record part : Components.records(topology.configuration())) {
            nodeIn(part).filter(replica.asMatchPredicate()).ifPresent(mentioned::add);
        }
        topology.all(ClusterNode.class).forEach(node -> mentioned.remove(node.name()));
        for (Primitive other : topology.all(Primitive.class).toList()) {
            mentioned.remove(other.name());
            other.guestNode().ifPresent(mentioned::remove);
        }
        Topology renamed = topology;
        for (String node : mentioned) {
            renamed = new NodeRenaming(node, name + node.substring(old.name().length())).in(renamed);
        }
        return renamed;
    }

    private static Optional<String> nodeIn(Record part) {
        return switch (part) {
            case LocationConstraint.OnNode place -> Optional.of(place.node());
            case CibRule.NodeExpression expression -> expression.value();
            case RemoteNodeEntry entry -> Optional.of(entry.name());
            default -> Optional.empty();
        };
    }

    Topology in(Topology topology) {
        Map<String, Record> definitions = new HashMap<>();
        for (Record part : Components.records(topology.configuration())) {
            InnerIds.id(part).ifPresent(id -> definitions.putIfAbsent(id, part));
            if (part instanceof CibRule.NodeExpression expression && isAboutName(expression) && !isLiteral(expression)) {
                expression.value().ifPresent(compared::add);
            }
        }
        for (Primitive resource : withInheritedSets(topology)) {
            findLists(topology, resource, definitions);
        }
        return topology.withParts(this::renamed);
    }

    Object renamed(Object part) {
        return switch (part) {
            case LocationConstraint.OnNode place when isOld(place.node()) -> new LocationConstraint.OnNode(name, place.score());
            case CibRule.NodeExpression expression when namesOld(expression) -> expression.withValue(Optional.of(name));
            case FencingLevel.NodeTarget(String node) when isOld(node) -> new FencingLevel.NodeTarget(name);
            case FencingLevel.PatternTarget(String regex) -> new FencingLevel.PatternTarget(Selectors.inPattern(regex, old, name));
            case Replica replica when replica.node().equals(old) -> replica.withNode(name);
            case RemoteNodeEntry entry when entry.name().equals(old) -> entry.withName(name);
            case AclRole.Permission permission -> Selectors.inXpath(permission, Selectors.NODE_ATTRIBUTES, old, name);
            case Nv pair when compared.contains(pair.name()) && pair.text().filter(this::isOld).isPresent() -> withText(pair, name);
            case Nv pair -> lists.getOrDefault(pair, pair);
            default -> part;
        };
    }

    private static Nv withText(Nv pair, String text) {
        return new Nv(pair.name(), Value.of(text), pair.id());
    }

    /// Pacemaker compares the names of nodes without regard to case.
    private boolean isOld(String node) {
        return node.equalsIgnoreCase(old);
    }

    private boolean namesOld(CibRule.NodeExpression expression) {
        return isAboutName(expression) && isLiteral(expression) && expression.value().filter(this::isOld).isPresent();
    }

    /// The id of a remote or guest node is its name. That of a cluster node is a number, which its name can be too.
    private boolean isAboutName(CibRule.NodeExpression expression) {
        return expression.attribute().equals("#uname") || (expression.attribute().equals("#id") && !old.matches("\\d+"));
    }

    private static boolean isLiteral(CibRule.NodeExpression expression) {
        return expression.valueSource().orElse("literal").equals("literal");
    }

    /// Returns each primitive with the stored sets of its template and its parents, and each template that no primitive uses.
    private static List<Primitive> withInheritedSets(Topology topology) {
        Map<String, Resource> parents = new HashMap<>();
        topology.all(Resource.class).forEach(parent -> parent.children().forEach(child -> parents.putIfAbsent(child, parent)));
        List<Primitive> resources = new ArrayList<>();
        Set<String> usedTemplates = new HashSet<>();
        for (Primitive primitive : topology.all(Primitive.class).toList()) {
            List<NvSet> sets = new ArrayList<>(primitive.instanceAttributes());
            primitive.template().ifPresent(usedTemplates::add);
            topology.templateOf(primitive).ifPresent(template -> sets.addAll(template.instanceAttributes()));
            Set<String> seen = new HashSet<>();
            Resource parent = parents.get(primitive.name());
            while (parent != null && seen.add(parent.name())) {
                sets.addAll(parent.instanceAttributes());
                parent = parents.get(parent.name());
            }
            resources.add(topology.withInheritedAgent(primitive).withInstanceAttributes(sets));
        }
        for (Template unused : topology.all(Template.class).filter(each -> !usedTemplates.contains(each.name())).toList()) {
            resources.add(Primitive.of(unused.id(), unused.name(), unused.agent()).withInstanceAttributes(unused.instanceAttributes()));
        }
        return resources;
    }

    /// Asks the catalogue about each pair that contains the name, also about one that a rule or another set hides.
    private void findLists(Topology topology, Primitive resource, Map<String, Record> definitions) {
        List<Nv> stored = new ArrayList<>();
        List<Nv> parameters = new ArrayList<>();
        for (NvSet set : resource.instanceAttributes()) {
            for (Nv pair : meant(set, NvSet.class, definitions).pairs()) {
                Nv source = meant(pair, Nv.class, definitions);
                stored.add(source);
                parameters.add(new Nv(pair.name().isEmpty() ? source.name() : pair.name(), source.value(), Optional.empty()));
            }
        }
        for (int i = 0; i < stored.size(); i++) {
            Nv parameter = parameters.get(i);
            String text = parameter.text().orElse("");
            if (text.toLowerCase(Locale.ROOT).contains(old.toLowerCase(Locale.ROOT))) {
                Primitive asked = resource.withInstanceAttributes(List.of(NvSet.of(parameter), NvSet.of(parameters)));
                String renamed = FenceTargetEditor.INSTANCE.renamed(topology, asked, old, name).parameter(parameter.name()).orElse(text);
                if (!renamed.equals(text)) {
                    lists.put(stored.get(i), withText(stored.get(i), renamed));
                }
            }
        }
    }

    private static <R extends Record> R meant(R part, Class<R> type, Map<String, Record> definitions) {
        return InnerIds.reference(part).map(definitions::get).filter(type::isInstance).map(type::cast).orElse(part);
    }
}
