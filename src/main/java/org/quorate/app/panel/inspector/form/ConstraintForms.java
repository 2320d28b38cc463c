package org.quorate.app.panel.inspector.form;

import static org.quorate.app.panel.inspector.editor.Form.section;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.Patterns;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.VariantEditor;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.model.TicketConstraint;

/// Forms of constraints.
final class ConstraintForms {

    private static final Codec<Score> SCORE = new Codec<>(text -> {
        Score score = new Score(text.strip());
        if (score.value().isEmpty()) {
            throw new IllegalArgumentException("Enter a number, INFINITY or -INFINITY.");
        }
        return score;
    }, Score::text, "");
    private static final String[] ROLES = {"Started", "Promoted", "Unpromoted", "Stopped"};
    private static final String[] ACTIONS = {"start", "stop", "promote", "demote"};

    private static final String ROLE = "The constraint applies only when the resource has this role";
    private static final String SCORE_HELP = "INFINITY: mandatory. -INFINITY: forbidden. Other numbers are preferences, added to the other scores.";

    private ConstraintForms() {
    }

    static List<Form<?>> all() {
        return List.of(location(), named(), pattern(), ofSets(), onNode(), byRules(), colocation(), colocationSets(), order(), orderSets(), ticket(),
                ticketNamed(), ticketSets());
    }

    private static Form<LocationConstraint> location() {
        return new Form<>(LocationConstraint.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Resource", Field.of("subject", "", subject()),
                        Field.of("role", "Only in role", Editors.suggesting(Codec.TEXT.optional(), "any", ROLES)).help(ROLE)),
                section("Placement", Field.of("place", "", place()),
                        Field.of("discovery", "Probing on these nodes (resource-discovery)", Editors.suggesting(Codec.TEXT.optional(), "always (default)", "always", "never", "exclusive"))
                                .help("resource-discovery: whether Pacemaker probes the resource on this node. exclusive: probe only nodes marked exclusive.")),
                ClusterForms.RAW));
    }

    private static EditorType<LocationConstraint.Subject> subject() {
        return VariantEditor.of(List.of(
                new VariantEditor.Variant<>("for one resource", LocationConstraint.Named.class, RecordEditor.of(named()),
                        context -> new LocationConstraint.Named(Suggestions.resources(context.topology().get()).stream().findFirst().orElse("resource"))),
                new VariantEditor.Variant<>("for resources that match a name pattern", LocationConstraint.Pattern.class, RecordEditor.of(pattern()),
                        context -> new LocationConstraint.Pattern("^guest")),
                new VariantEditor.Variant<>("for resource sets", LocationConstraint.Sets.class, RecordEditor.of(ofSets()),
                        context -> new LocationConstraint.Sets(firstSet(context)))));
    }

    private static List<ResourceSet> firstSet(FormContext context) {
        return List.of(ResourceSet.of(Suggestions.resources(context.topology().get()).stream().limit(1).toList(), Map.of()));
    }

    private static Field resource(String component, String label) {
        return Field.of(component, label, Editors.naming(Codec.required("A resource"), "", Suggestions::placeable))
                .help("Resource name. A tag or template means all resources that use it.");
    }

    private static Form<LocationConstraint.Named> named() {
        return Form.of(LocationConstraint.Named.class, resource("resource", "Resource"));
    }

    private static Form<LocationConstraint.Pattern> pattern() {
        return Form.of(LocationConstraint.Pattern.class, Field.of("regex", "Resource name pattern", Editors.line(Patterns.REGEX, ""))
                .help("Regular expression that matches resource names. A leading ! inverts the match."));
    }

    private static Form<LocationConstraint.Sets> ofSets() {
        return Form.of(LocationConstraint.Sets.class, Field.of("sets", "", ResourceSetForms.ofLocation()));
    }

    private static EditorType<LocationConstraint.Place> place() {
        return VariantEditor.of(List.of(
                new VariantEditor.Variant<>("on one named node", LocationConstraint.OnNode.class, RecordEditor.of(onNode()),
                        context -> new LocationConstraint.OnNode(Suggestions.nodes(context.topology().get()).stream().findFirst().orElse("node1"), Score.of(100))),
                new VariantEditor.Variant<>("on nodes that match a rule", LocationConstraint.ByRules.class, RecordEditor.of(byRules()),
                        context -> new LocationConstraint.ByRules(List.of(RuleForms.blank())))), ConstraintForms::carried);
    }

    /// A node becomes the rule that means the same, and a rule passes its score on to the node.
    private static LocationConstraint.Place carried(LocationConstraint.Place before, LocationConstraint.Place first) {
        if (before instanceof LocationConstraint.OnNode on && first instanceof LocationConstraint.ByRules) {
            return new LocationConstraint.ByRules(List.of(new CibRule(Optional.empty(), Optional.of(on.score().text()), Optional.empty(),
                    Optional.empty(), Optional.empty(), List.of(CibRule.NodeExpression.of("#uname", "eq", on.node())))));
        }
        if (before instanceof LocationConstraint.ByRules(List<CibRule> rules) && first instanceof LocationConstraint.OnNode on) {
            String node = rules.stream().flatMap(rule -> rule.expressions().stream())
                    .flatMap(each -> each instanceof CibRule.NodeExpression test && test.attribute().equals("#uname")
                            && test.operation().equals("eq") ? test.value().stream() : Stream.empty()).findFirst().orElse(on.node());
            return new LocationConstraint.OnNode(node, rules.stream().flatMap(rule -> rule.score().stream()).map(Score::new)
                    .filter(score -> score.value().isPresent()).findFirst().orElse(on.score()));
        }
        return before;
    }

    private static Form<LocationConstraint.OnNode> onNode() {
        return Form.of(LocationConstraint.OnNode.class,
                Field.of("node", "Node", Editors.naming(Codec.required("A node"), "", Suggestions::nodes)).help("Name of the node"),
                Field.of("score", "Score", Editors.suggesting(SCORE, "", "INFINITY", "100", "-INFINITY")).help(SCORE_HELP));
    }

    private static Form<LocationConstraint.ByRules> byRules() {
        return Form.of(LocationConstraint.ByRules.class, Field.of("rules", "", ListEditor.of(new ListEditor.Items<>(RuleForms.scored(), "rule",
                context -> Optional.of(CibRule.of("0", CibRule.NodeExpression.of("#uname", "defined"))), rule -> true))));
    }

    private static Form<ColocationConstraint> colocation() {
        return new Form<>(ColocationConstraint.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Colocation",
                        resource("resource", "Resource"),
                        Field.of("role", "Only in role", Editors.suggesting(Codec.TEXT.optional(), "any", ROLES)).help(ROLE),
                        resource("with", "Colocated with"),
                        Field.of("withRole", "Role that the other resource must have", Editors.suggesting(Codec.TEXT.optional(), "any", ROLES)).help("Colocate with the instance of the other resource that has this role"),
                        colocationScore(),
                        Field.of("nodeAttribute", "Colocate by node attribute, such as rack", Editors.optionalText("none: the same node (default)"))
                                .help("Colocate on nodes that share the value of this attribute, such as rack, instead of on one node"),
                        influence()),
                ClusterForms.RAW));
    }

    private static Field colocationScore() {
        return Field.of("score", "Score", Editors.suggesting(SCORE.optional(), "INFINITY (default)", "INFINITY", "100", "-INFINITY")).help(SCORE_HELP);
    }

    private static Field influence() {
        return Field.of("influence", "May move the other resource (influence)", Editors.suggesting(Codec.TEXT.optional(), "true, unless critical=false (default)", "true", "false"))
                .help("true: both resources move if the dependent resource cannot stay on its node. false: only the dependent resource stops.");
    }

    private static Form<ColocationSetConstraint> colocationSets() {
        return new Form<>(ColocationSetConstraint.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Colocation", colocationScore(), influence(),
                        Field.of("sets", "Colocated resource sets", ResourceSetForms.ofColocation())
                                .help("Each set is colocated with the next set. In a sequential set, each member is colocated with the previous member.")),
                ClusterForms.RAW));
    }

    private static Form<OrderConstraint> order() {
        return new Form<>(OrderConstraint.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Ordering",
                        Field.of("firstAction", "Action to wait for", Editors.suggesting(Codec.TEXT.optional(), "start (default)", ACTIONS)).help("Action of the first resource that must complete first"),
                        resource("first", "First resource"),
                        Field.of("thenAction", "Action that waits", Editors.suggesting(Codec.TEXT.optional(), "same action (default)", ACTIONS)).help("Action that waits for the first action"),
                        resource("then", "Resource that waits"),
                        kind(), symmetrical()),
                ClusterForms.RAW));
    }

    private static Field kind() {
        return Field.of("kind", "How strictly the order applies (kind)", Editors.suggesting(Codec.TEXT.optional(), "Mandatory (default)", "Mandatory", "Optional", "Serialize"))
                .help("Mandatory: always enforced. Optional: only if both actions are in one transition. Serialize: any order, never concurrent.");
    }

    private static Field symmetrical() {
        return Field.of("symmetrical", "Stop in reverse order (symmetrical)", Editors.suggesting(Codec.TEXT.optional(), "true (default)", "true", "false"))
                .help("Whether the resources stop in reverse order");
    }

    private static Form<OrderSetConstraint> orderSets() {
        return new Form<>(OrderSetConstraint.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Ordering", kind(), symmetrical(),
                        Field.of("sets", "Resource sets (in start order)", ResourceSetForms.ofOrder())
                                .help("Sets start one after another. So do the members of a sequential set.")),
                ClusterForms.RAW));
    }

    private static Form<TicketConstraint> ticket() {
        return new Form<>(TicketConstraint.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Ticket",
                        Field.of("ticket", "Required ticket", Editors.naming(Codec.required("A ticket"), "", Suggestions::tickets))
                                .help("The resource runs only while the site holds this ticket. A ticket manager, such as Booth, grants and revokes it."),
                        Field.of("lossPolicy", "Action if the ticket is lost (loss-policy)", Editors.suggesting(Codec.TEXT.optional(), "stop (default)", "stop", "demote", "fence", "freeze"))
                                .help("Action when the ticket is revoked: stop or demote the resources, fence their nodes, or freeze them")),
                section("Dependent resources", Field.of("subject", "", ticketSubject())),
                ClusterForms.RAW));
    }

    private static EditorType<TicketConstraint.Subject> ticketSubject() {
        return VariantEditor.of(List.of(
                new VariantEditor.Variant<>("for one resource", TicketConstraint.Named.class, RecordEditor.of(ticketNamed()), context -> new TicketConstraint.Named(
                        Suggestions.resources(context.topology().get()).stream().findFirst().orElse("resource"), Optional.empty())),
                new VariantEditor.Variant<>("for resource sets", TicketConstraint.Sets.class, RecordEditor.of(ticketSets()),
                        context -> new TicketConstraint.Sets(firstSet(context)))));
    }

    private static Form<TicketConstraint.Named> ticketNamed() {
        return Form.of(TicketConstraint.Named.class, resource("resource", "Resource"),
                Field.of("role", "Only in role", Editors.suggesting(Codec.TEXT.optional(), "any", ROLES)).help("Require the ticket only for this role, such as Promoted"));
    }

    private static Form<TicketConstraint.Sets> ticketSets() {
        return Form.of(TicketConstraint.Sets.class, Field.of("sets", "", ResourceSetForms.ofTicket()));
    }
}
