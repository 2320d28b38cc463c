package org.quorate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.fencing.ParameterSpelling;
import org.quorate.model.CibRule;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Elements;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.NvSet;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// The fixes that change resources, what they stand in and where they may run.
public final class ResourceRemedy {

    private ResourceRemedy() {
    }

    public static Edit setParameter(Primitive primitive, String name, String value) {
        return parameter("Set " + name + "=" + value + " on " + primitive.name(), primitive, name, Optional.of(Value.of(value)));
    }

    public static Edit removeParameter(Primitive primitive, String name) {
        return parameter("Remove " + name + " from " + primitive.name(), primitive, name, Optional.empty());
    }

    /// Names a secret as the value of a parameter.
    public static Edit nameSecret(Primitive primitive, String name, String secret) {
        return parameter("Let the exported script ask for the " + name + " of " + primitive.name(), primitive, name,
                Optional.of(new Value.Secret(secret)));
    }

    private static Edit parameter(String label, Primitive primitive, String name, Optional<Value> value) {
        return Remedy.change(label, primitive.id(), Primitive.class, each ->
                each.withInstanceAttributes(NvSet.with(each.instanceAttributes(), ParameterSpelling.asWritten(each, name), value)));
    }

    /// Takes a resource out of its group; a group that would be empty goes.
    public static Edit leaveGroup(Group group, String member) {
        String label = "Remove " + member + " from group " + group.name();
        return Edit.of(label, design -> {
            List<String> left = group.members().stream().filter(name -> !name.equals(member)).toList();
            Edit edit = left.stream().allMatch(name -> standsElsewhere(design, group, name)) ? Edit.remove(label, List.of(group.id()))
                    : Remedy.change(label, group.id(), Group.class, each -> each.withMembers(left));
            return edit.apply(design);
        });
    }

    /// A CIB has each resource once: a group whose members all stand elsewhere would be empty there.
    private static boolean standsElsewhere(Design design, Group group, String resource) {
        return design.topology().all(Group.class).anyMatch(other -> !other.id().equals(group.id()) && other.members().contains(resource))
                || design.topology().all(Clone.class).anyMatch(clone -> clone.child().equals(resource));
    }

    /// Removes a clone, not what it clones.
    public static Edit unclone(Clone clone) {
        return Edit.remove("Remove clone " + clone.name() + " and keep " + clone.child(), List.of(clone.id()));
    }

    /// Removes constraints.
    ///
    /// @param constraints at least one
    public static Edit drop(List<? extends Constraint> constraints) {
        String label = constraints.size() == 1 ? "Remove constraint " + constraints.getFirst().name()
                : "Remove " + constraints.size() + " constraints";
        return Edit.remove(label, constraints.stream().map(Constraint::id).toList());
    }

    public static Edit ban(String resource, String node) {
        return locate("Ban " + resource + " from " + node, resource, node, Score.MINUS_INFINITY);
    }

    /// Lets a resource run on nodes, without preferring them.
    public static Edit admit(String resource, List<String> nodes) {
        String label = "Allow " + resource + " on " + String.join(", ", nodes);
        return nodes.stream().map(node -> locate(label, resource, node, new Score("0"))).reduce(Edit::then).orElseThrow();
    }

    public static Edit locate(String label, String resource, String node, Score score) {
        return add(label, resource, ConstraintNames.location(resource, node), new LocationConstraint.OnNode(node, score));
    }

    /// Keeps a resource off remote and guest nodes by a rule on `#kind`.
    public static Edit onlyOnClusterNodes(String resource) {
        return add("Restrict " + resource + " to cluster nodes", resource, ConstraintNames.onClusterNodes(resource),
                banned(List.of(CibRule.NodeExpression.of("#kind", "ne", "cluster"))));
    }

    /// Keeps a resource off guest nodes by a rule on `#kind`.
    public static Edit notOnGuestNodes(String resource) {
        return add("Ban " + resource + " from guest nodes", resource, ConstraintNames.location(resource, "not-on-guests"),
                banned(List.of(CibRule.NodeExpression.of("#kind", "eq", "container"))));
    }

    /// Keeps a resource off all other nodes, also those that are added later.
    public static Edit onlyOn(String resource, List<String> nodes) {
        return add("Restrict " + resource + " to " + Names.listed(nodes, 3), resource, ConstraintNames.location(resource),
                banned(nodes.stream().<CibRule.Expression>map(node -> CibRule.NodeExpression.of("#uname", "ne", node)).toList()));
    }

    private static LocationConstraint.Place banned(List<CibRule.Expression> where) {
        return new LocationConstraint.ByRules(List.of(new CibRule(Optional.empty(), Optional.of("-INFINITY"), Optional.empty(),
                Optional.of("and").filter(_ -> where.size() > 1), Optional.empty(), where)));
    }

    private static Edit add(String label, String resource, String name, LocationConstraint.Place place) {
        // The rules ban nodes that may lack the software, where a probe can fail.
        Optional<String> discovery = Optional.of("never").filter(_ -> place instanceof LocationConstraint.ByRules);
        return Edit.of(label, design -> {
            Elements elements = design.topology().elements();
            return added(design, new LocationConstraint(NaturalId.free(elements, LocationConstraint.class, name), freeName(elements, name),
                    new LocationConstraint.Named(resource), Optional.empty(), place, discovery, Foreign.NONE));
        });
    }

    private static Design added(Design design, LocationConstraint constraint) {
        return Edit.put("Add " + constraint.name(), constraint).apply(design);
    }

    private static String freeName(Elements elements, String wanted) {
        return Remedy.free(elements.of(Constraint.class).map(Constraint::name).toList(), wanted);
    }

    /// Colocates two resources with a score, INFINITY to tie them and less than 0 to keep them apart.
    public static Edit colocate(String label, String resource, String with, Score score) {
        return colocate(label, resource, with, score, Optional.empty());
    }

    /// The same by a node attribute, such as the rack.
    public static Edit colocate(String label, String resource, String with, Score score, Optional<String> nodeAttribute) {
        return Edit.of(label, design -> {
            Elements elements = design.topology().elements();
            String name = freeName(elements, ConstraintNames.colocation(resource, with) + nodeAttribute.map(each -> "-" + each).orElse(""));
            return Edit.put(label, new ColocationConstraint(NaturalId.free(elements, ColocationConstraint.class, name), name, resource,
                    Optional.empty(), with, Optional.empty(), Optional.of(score), nodeAttribute, Optional.empty(),
                            Foreign.NONE)).apply(design);
        });
    }

    /// Starts a resource after a clone is promoted. An order of the two that waits only for the clone's start is changed.
    public static Edit startAfterPromotion(String resource, String clone) {
        String label = "Start %s after %s is promoted".formatted(resource, clone);
        return Edit.of(label, design -> {
            Elements elements = design.topology().elements();
            String name = freeName(elements, ConstraintNames.order(clone, resource));
            OrderConstraint order = elements.of(OrderConstraint.class)
                    .filter(each -> each.first().equals(clone) && each.then().equals(resource)
                            && (each.isMandatory() || each.kind().isPresent())
                            && !each.firstAction().equals(Optional.of("stop")) && !each.firstAction().equals(Optional.of("demote"))).findFirst()
                    .orElseGet(() -> new OrderConstraint(NaturalId.free(elements, OrderConstraint.class, name), name, clone, Optional.empty(),
                            resource, Optional.empty(), Optional.empty(), Optional.empty(), Foreign.NONE));
            OrderConstraint mandatory = order.isMandatory() ? order : order.withKind(Optional.of("Mandatory"));
            return Edit.put(label, mandatory.withActions("promote", "start")).apply(design);
        });
    }

    public static Edit startAfter(String resource, String first) {
        String label = "Start %s after %s".formatted(resource, first);
        return Edit.of(label, design -> {
            Elements elements = design.topology().elements();
            String name = freeName(elements, ConstraintNames.order(first, resource));
            return Edit.put(label, new OrderConstraint(NaturalId.free(elements, OrderConstraint.class, name), name, first,
                    Optional.empty(), resource, Optional.empty(), Optional.empty(), Optional.empty(), Foreign.NONE)).apply(design);
        });
    }

    /// Runs a resource where a clone is promoted. A colocation of the two that is content with any instance is changed.
    public static Edit runBesidePromoted(String resource, String clone) {
        String label = "Colocate %s with the promoted role of %s".formatted(resource, clone);
        return Edit.of(label, design -> {
            Elements elements = design.topology().elements();
            String name = freeName(elements, ConstraintNames.colocation(resource, clone));
            ColocationConstraint colocation = elements.of(ColocationConstraint.class)
                    .filter(each -> each.resource().equals(resource) && each.with().equals(clone) && each.nodeAttribute().isEmpty()).findFirst()
                    .orElseGet(() -> new ColocationConstraint(NaturalId.free(elements, ColocationConstraint.class, name), name, resource,
                            Optional.empty(), clone, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Foreign.NONE));
            return Edit.put(label, colocation.withWithRole(Optional.of("Promoted")).withScore(Optional.of(Score.INFINITY))).apply(design);
        });
    }

    /// Turns preferences into confinement: nodes that none of the constraints names are out of the question.
    ///
    /// @param constraints at least one
    public static Edit confine(String resource, List<LocationConstraint> constraints) {
        List<LocationConstraint> exclusive = new ArrayList<>();
        constraints.forEach(each -> exclusive.add(each.withDiscovery(Optional.of("exclusive"))));
        return Edit.put("Restrict " + resource + " to its preferred nodes", exclusive);
    }
}
