package org.quorate.designfile;

import java.util.List;
import java.util.Optional;
import org.quorate.designfile.form.Choice;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.model.ClusterElement;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.FencingLevel;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.model.TicketConstraint;
import org.quorate.model.Score;

/// Constraints and fencing levels.
final class ConstraintForms {

    private static final Form<Score> SCORE = Forms.scalar("a score", text -> Optional.of(new Score(text)), score -> Scalar.text(score.text()),
            Schema.TEXT);

    private static final Form<String> DISCOVERY = Forms.described(Forms.TEXT, Schema.type("string").with("examples", List.of("always", "never", "exclusive")));

    private static final RecordForm<ResourceSet> SET = RecordForm.of(ResourceSet.class, "a resource set", "Several resources in one constraint.",
            Field.list("resources", Forms.TEXT, "The names of resources, templates or tags, in order."),
            Field.texts("options", "`sequential`, `require-all`, `action`, `role`, `score`, `kind`, `ordering`."),
            Field.optional("id", Forms.TEXT, "The CIB ID, if it differs from the generated ID."),
            Field.optional("reference", Forms.TEXT, "The CIB ID of another set to reuse (id-ref). Other keys must then be omitted.").as("sameAs"));

    private static final Form<List<ResourceSet>> SETS = Forms.lines(SET);

    private static final Choice<LocationConstraint.Subject> SUBJECT = Choice.of(
            RecordForm.of(LocationConstraint.Sets.class, "resource sets", "",
                    Field.required("sets", SETS, "The resource sets that the constraint applies to.")).defined("LocationSets"),
            RecordForm.of(LocationConstraint.Named.class, "a resource", "",
                    Field.required("resource", Forms.TEXT, "The resource that the constraint applies to.")),
            RecordForm.of(LocationConstraint.Pattern.class, "a pattern", "",
                    Field.required("regex", Forms.TEXT, "Applies to every resource whose name matches this extended regular expression. A leading `!` inverts the match.").as("pattern")));

    private static final Choice<LocationConstraint.Place> PLACE = Choice.of(
            RecordForm.of(LocationConstraint.OnNode.class, "a node", "",
                    Field.required("node", Forms.TEXT, "The name of the node."),
                    Field.required("score", SCORE, "The score: a number, INFINITY or -INFINITY. A positive score prefers the node; a negative score avoids it.")),
            RecordForm.of(LocationConstraint.ByRules.class, "rules", "",
                    Field.required("rules", Forms.list(NvForms.RULE), "The rules that select nodes, with their scores.")));

    private static final RecordForm<LocationConstraint> LOCATION = RecordForm.element(LocationConstraint.class, "location",
            "A location constraint: where a resource should, must or must not run.",
            SUBJECT.within("subject"), PLACE.within("place"),
            Field.optional("role", Forms.TEXT, "`Started`, `Promoted` or `Unpromoted`."),
            Field.optional("discovery", DISCOVERY, "Whether Pacemaker probes the resource on these nodes (resource-discovery): `always`, `never`, `exclusive`."),
            NvForms.FOREIGN);

    private static final RecordForm<ColocationConstraint> COLOCATION = RecordForm.element(ColocationConstraint.class, "colocation",
            "A colocation constraint: a resource runs with, or apart from, another resource.",
            Field.required("resource", Forms.TEXT, "The dependent resource."),
            Field.optional("role", Forms.TEXT, "The role of the dependent resource."),
            Field.required("with", Forms.TEXT, "The primary resource, which is placed first."),
            Field.optional("withRole", Forms.TEXT, "The role of the primary resource."),
            Field.optional("score", SCORE, "The score: a number, INFINITY or -INFINITY. A negative score keeps the resources apart. Without a score, the constraint has no effect."),
            Field.optional("nodeAttribute", Forms.TEXT, "Colocate on nodes with the same value of this node attribute (for example, a rack) instead of on the same node."),
            Field.optional("influence", Forms.TEXT, "Whether the dependent resource influences the placement of the primary resource."),
            NvForms.FOREIGN);

    private static final RecordForm<OrderConstraint> ORDER = RecordForm.element(OrderConstraint.class, "order",
            "An ordering constraint: an action of one resource precedes an action of another.",
            Field.required("first", Forms.TEXT, "The resource that acts first."),
            Field.optional("firstAction", Forms.TEXT, "The action of the first resource: `start` (the default), `promote`, `stop`, `demote`."),
            Field.required("then", Forms.TEXT, "The resource that acts second."),
            Field.optional("thenAction", Forms.TEXT, "The action of the second resource. Default: the same as the first action."),
            Field.optional("kind", Forms.TEXT, "`Mandatory` (the default), `Optional` or `Serialize`."),
            Field.optional("symmetrical", Forms.TEXT, "Whether the reverse order applies to the opposite actions. Default: true."),
            NvForms.FOREIGN);

    private static final RecordForm<ColocationSetConstraint> COLOCATION_SETS = RecordForm.element(ColocationSetConstraint.class, "colocationSet",
            "A colocation constraint with resource sets.",
            Field.optional("score", SCORE, "The score: a number, INFINITY or -INFINITY. A negative score keeps the resources apart. Without a score, the constraint has no effect."),
            Field.optional("influence", Forms.TEXT, "Whether dependent resources influence the placement of the others."),
            Field.withDefault("sets", SETS, List.of(), "The sets."),
            NvForms.FOREIGN).inLines();

    private static final RecordForm<OrderSetConstraint> ORDER_SETS = RecordForm.element(OrderSetConstraint.class, "orderSet",
            "An ordering constraint with resource sets.",
            Field.optional("kind", Forms.TEXT, "`Mandatory` (the default), `Optional` or `Serialize`."),
            Field.optional("symmetrical", Forms.TEXT, "Whether the reverse order applies to the opposite actions. Default: true."),
            Field.withDefault("sets", SETS, List.of(), "The sets."),
            NvForms.FOREIGN).inLines();

    private static final Choice<TicketConstraint.Subject> TICKET_SUBJECT = Choice.of(
            RecordForm.of(TicketConstraint.Named.class, "a resource", "",
                    Field.required("resource", Forms.TEXT, "The name of the resource that needs the ticket."),
                    Field.optional("role", Forms.TEXT, "The role that needs the ticket.")).defined("TicketNamed"),
            RecordForm.of(TicketConstraint.Sets.class, "resource sets", "",
                    Field.required("sets", SETS, "The sets of resources that need the ticket.")).defined("TicketSets"));

    private static final RecordForm<TicketConstraint> TICKET = RecordForm.element(TicketConstraint.class, "ticketConstraint",
            "A ticket constraint: resources run only while the ticket is granted.",
            Field.required("ticket", Forms.TEXT, "The ticket's name."),
            TICKET_SUBJECT.within("subject"),
            Field.optional("lossPolicy", Forms.TEXT, "The action when the ticket is revoked: `stop` (the default), `demote`, `fence`, `freeze`."),
            NvForms.FOREIGN);

    static final Choice<ClusterElement> CONSTRAINTS = Choice.of(LOCATION, COLOCATION, COLOCATION_SETS, ORDER, ORDER_SETS, TICKET,
            NodeForms.unmodelled("constraints"));

    private static final Choice<FencingLevel.Target> TARGET = Choice.of(
            RecordForm.of(FencingLevel.NodeTarget.class, "a node", "",
                    Field.required("node", Forms.TEXT, "The name of the target node.")),
            RecordForm.of(FencingLevel.PatternTarget.class, "a pattern", "",
                    Field.required("regex", Forms.TEXT, "Targets every node whose name matches this extended regular expression.").as("pattern")),
            RecordForm.of(FencingLevel.AttributeTarget.class, "an attribute", "",
                    Field.required("attribute", Forms.TEXT, "Targets every node on which this node attribute equals `value`."),
                    Field.required("value", Forms.TEXT, "The value that the node attribute must have.")));

    private static final RecordForm<FencingLevel> LEVEL = RecordForm.element(FencingLevel.class, "level",
            "A fencing level. Levels are tried in ascending order; all devices in a level must succeed.",
            TARGET.within("target"),
            Field.required("index", Forms.TEXT, "The level number, 1 to 9."),
            Field.list("devices", Forms.TEXT, "The names of the fence devices, in order."),
            NvForms.FOREIGN);

    static final Choice<ClusterElement> FENCING_LEVELS = Choice.of(LEVEL, NodeForms.unmodelled("fencing-topology"));

    private ConstraintForms() {
    }
}
