package org.quorate.app.panel.inspector.resource;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.words.RuleWords;
import org.quorate.app.widget.words.Summary;
import org.quorate.compose.services.ConstraintList;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Term;

/// The rows of a [ConstraintList], the grey rows of constraints that do not fit, and the warnings.
final class ConstraintSection {

    /// more grey rows are shown on request
    private static final int OTHERS = 5;

    private final ResourceContext context;
    private final Consumer<ConstraintRow> decorate;
    private final VBox rows = new VBox();
    private final VBox others = new VBox();
    private final VBox advice = new VBox();
    private final VBox node;
    /// A row keeps its controls when scores reorder the rows, and so keeps the focus.
    private Map<ElementId, ConstraintRow> shown = Map.of();
    private final Map<ElementId, RuleRow> ruleRows = new HashMap<>();
    private boolean showsAllOthers;

    /// @param decorate is called once for each new row
    ConstraintSection(ResourceContext context, String id, HBox head, Consumer<ConstraintRow> decorate) {
        this.context = context;
        this.decorate = decorate;
        node = new VBox(head, rows, others, advice);
        node.setId(id);
        Stream.of(node, rows, others, advice).forEach(box -> box.getStyleClass().add("control-rows"));
    }

    VBox node() {
        return node;
    }

    List<ConstraintRow> rows() {
        return List.copyOf(shown.values());
    }

    void show(ConstraintList<?> list) {
        Map<ElementId, ConstraintRow> next = new LinkedHashMap<>();
        for (ConstraintList.Row row : list.rows()) {
            ConstraintRow controls = shown.get(row.constraints().getFirst());
            if (controls == null) {
                controls = new ConstraintRow(context, row);
                decorate.accept(controls);
            }
            controls.show(row);
            next.put(row.constraints().getFirst(), controls);
        }
        shown = next;
        List<Region> lines = next.values().stream().map(ConstraintRow::node).toList();
        if (!rows.getChildren().equals(lines)) {
            rows.getChildren().setAll(lines);
        }
        ResourceContext.showIf(rows, !lines.isEmpty());
        showOthers(list.others());
        context.show(advice, list.advice());
    }

    private void showOthers(List<Constraint> all) {
        boolean cut = !showsAllOthers && all.size() > OTHERS + 1;
        List<Node> lines = (cut ? all.subList(0, OTHERS) : all).stream().map(each -> ruleRow(each).orElseGet(() -> other(each))).toList();
        if (!others.getChildren().equals(lines)) {
            others.getChildren().setAll(lines);
        }
        if (cut) {
            others.getChildren().add(RowButtons.of("Show %d more".formatted(all.size() - OTHERS), "mdi2c-chevron-down", () -> {
                showsAllOthers = true;
                showOthers(all);
            }));
        }
        ResourceContext.showIf(others, !all.isEmpty());
    }

    private Optional<Node> ruleRow(Constraint effective) {
        return context.session().design().topology().find(effective.id(), LocationConstraint.class)
                .filter(stored -> RuleRow.fits(stored, context)).map(stored -> {
                    RuleRow row = ruleRows.computeIfAbsent(stored.id(), _ -> new RuleRow(context, stored));
                    row.show(stored);
                    return row;
                });
    }

    private Node other(Constraint constraint) {
        List<CibRule> rules = constraint instanceof LocationConstraint location
                && location.place() instanceof LocationConstraint.ByRules(List<CibRule> all) ? all : List.of();
        String kind =
                !rules.isEmpty() ? "Location rule" : constraint.resourceSets().isEmpty() ? Term.of(constraint).title() : "Resource set";
        Label title = Labels.of(kind, "control-title");
        title.setGraphic(Icons.of("mdi2c-code-tags"));
        Hints.on(title, constraint.name());
        Hyperlink edit = new Hyperlink(rules.isEmpty() ? "Edit…" : "Edit rule…");
        edit.setMinWidth(Region.USE_PREF_SIZE);
        edit.setOnAction(_ -> context.forms().go().accept(constraint.id()));
        boolean isOwnRule =
                !rules.isEmpty() && context.selection().elements().stream().map(Element::name).toList().equals(constraint.resources());
        String summary = isOwnRule ? rules.stream().map(RuleWords::of).collect(Collectors.joining("; ")) : Summary.of(constraint);
        VBox row = new VBox(ResourceContext.line(title, ResourceContext.gap(), edit),
                Labels.wrapped(summary + options(constraint), "mono"));
        row.setId("other-" + constraint.id().value());
        row.getStyleClass().add("other-constraint");
        return row;
    }

    /// The attributes that the summary omits. They are often the reason why the constraint has no row.
    private static String options(Constraint constraint) {
        List<Optional<String>> options = switch (constraint) {
            case LocationConstraint each ->
                    List.of(each.role().map("role="::concat), each.discovery().map("resource-discovery="::concat));
            case ColocationConstraint each -> List.of(each.role().map("rsc-role="::concat), each.withRole().map("with-rsc-role="::concat),
                    each.nodeAttribute().map("node-attribute="::concat));
            case OrderConstraint each -> List.of(each.firstAction().map("first-action="::concat),
                    each.thenAction().map("then-action="::concat), each.symmetrical().map("symmetrical="::concat));
            default -> List.of();
        };
        return options.stream().flatMap(Optional::stream).map(", "::concat).collect(Collectors.joining());
    }
}
