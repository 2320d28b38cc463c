package org.quorate.simulate.eligibility;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AdvisedOperations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Clone;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// Creates ping clones, and the rules that keep a resource on the nodes where a ping succeeds.
public final class Pings {

    private static final AgentName PING = AgentName.parse("ocf:pacemaker:ping");

    private Pings() {
    }

    /// Returns an unused name for a ping resource, which is also the name of its node attribute.
    public static String name(Topology topology, String target) {
        return freeName(topology, "ping-" + target.replaceAll("[^\\w.-]", "-"));
    }

    /// Adds a ping clone that may run on all nodes. A rule admits it in an opt-in cluster, and states that remote nodes are intended.
    ///
    /// @param hosts separated by spaces
    public static Design withClone(Design design, String name, String hosts) {
        Elements elements = design.topology().elements();
        Primitive ping = Primitive.of(NaturalId.free(elements, Primitive.class, name), name, PING)
                .withInstanceAttributes(List.of(NvSet.of(Nv.of("host_list", hosts), Nv.of("name", name))))
                .withOperationSet(Operations.of(AdvisedOperations.of(PING)));
        String cloneName = freeName(design.topology(), name + "-clone");
        Clone clone = new Clone(NaturalId.free(elements, Clone.class, cloneName), cloneName, Optional.empty(), name, List.of(),
                List.of(NvSet.of(Nv.of("interleave", "true"))), false, List.of(), Foreign.NONE);
        Design added = Edit.put("", List.of(ping, clone)).apply(design);
        Facts facts = Facts.of(design.topology());
        if (facts.locations().isSymmetric() && facts.nodes().all().stream().allMatch(Node::isClusterNode)) {
            return added;
        }
        return withLocation(added, ConstraintNames.location(cloneName), cloneName, CibRule.of("0", NodeExpression.of("#uname", "defined")));
    }

    /// Bans an outermost resource from the nodes where a ping attribute is missing or 0.
    public static Design withRule(Design design, String resource, String attribute) {
        return withLocation(design, ConstraintNames.location(resource, attribute), resource, rule(attribute));
    }

    public static CibRule rule(String attribute) {
        return new CibRule(Optional.empty(), Optional.of("-INFINITY"), Optional.empty(), Optional.of("or"), Optional.empty(),
                List.of(NodeExpression.of(attribute, "not_defined"), NodeExpression.of(attribute, "lt", "1")));
    }

    private static Design withLocation(Design design, String wantedName, String resource, CibRule rule) {
        String name = freeName(design.topology(), wantedName);
        ElementId id = NaturalId.free(design.topology().elements(), LocationConstraint.class, name);
        return Edit.put("", new LocationConstraint(id, name, new LocationConstraint.Named(resource), Optional.empty(),
                new LocationConstraint.ByRules(List.of(rule)), Optional.empty(), Foreign.NONE)).apply(design);
    }

    private static String freeName(Topology topology, String wanted) {
        return Identifiers.unique(wanted, 2, name -> topology.named(Element.class, name).isEmpty());
    }
}
