package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.event.ActionEvent;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.agents.InstalledAgents;
import org.quorate.analysis.work.Lazy;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.document.Selection;
import org.quorate.app.panel.explain.WhyQuestion;
import org.quorate.app.panel.explain.WhySection;
import org.quorate.app.panel.fencing.FencingSummary;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.app.panel.inspector.node.NodeSections;
import org.quorate.app.panel.inspector.parameter.LiveAgents;
import org.quorate.app.panel.inspector.paths.DependsOnSection;
import org.quorate.app.panel.inspector.resource.ResourceContext;
import org.quorate.app.panel.inspector.resource.ResourceControls;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.WhenVisible;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.drop.NewFeed;
import org.quorate.compose.services.ResourceType;
import org.quorate.drawing.state.PathTrace;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Switch;
import org.quorate.model.edit.References;
import org.quorate.rules.CheckResult;

/// Shows what is selected and lets it be edited; without a selection, the design itself.
public final class InspectorPanel implements Panel {

    /// the components whose sections stay folded or open when the selection changes
    private static final Set<String> REMEMBERED = Set.of("instanceAttributes", "operationSet", "metaAttributes", "utilization",
            "corosync", "sbd", "scenarios", "controller", "cores", "listedTasks");
    /// so many differences have room beside each other
    private static final int COLUMNS = 2;
    /// A larger selection gets no row per object; the Table view shows those.
    private static final int MOST_LISTED = 100;

    private final DesignSession session;
    private final Selection selection;
    private final Derived<?, CheckResult> check;
    private final RelatedSections related;
    private final Lazy<Forms> forms = new Lazy<>(Forms::new);
    private final FormContext context;
    private final LiveAgents agents;
    private final InspectorHead head = new InspectorHead();
    private final Label lock = Labels.wrapped("", "card", "finding-card", "info");
    private final VBox locks = new VBox();
    private final ResourceControls resources;
    private final WhySection explanation;
    private final FencingSummary fencing;
    private final NodeSections nodeSections;
    private final DependsOnSection dependsOn;
    private final RoleField role;
    /// name, role and agent
    private final VBox identity = new VBox();
    /// fencing, and the impact of a failure
    private final VBox summary = new VBox();
    private final VBox parameters = new VBox();
    private final VBox body = new VBox();
    /// everything that can be edited
    private final VBox fields = new VBox();
    private final VBox explanations = new VBox();
    private final ScrollPane scroll = new ScrollPane();
    private final ScrollAnchor anchor;
    private final FindingsBar findings;
    private final VBox content;
    private final Map<String, Boolean> folded = new HashMap<>();
    private final Runnable show;
    private List<Object> built = List.of();
    private List<Runnable> shows = List.of();
    private boolean isBuilding;
    private Set<ElementId> locked = Set.of();

    /// @param tasks where agents of this machine are read
    /// @param why   leads to the reason of a finding
    /// @param remedy applies a remedy if it is safe
    /// @param advice the same for a fix that belongs to no finding
    /// @param go    leads to an element
    public InspectorPanel(DesignSession session, Selection selection, Derived<?, CheckResult> check, Tasks tasks, Consumer<Finding> why,
                          BiConsumer<Finding, Fix> remedy, Consumer<Fix> advice, Consumer<ElementId> go, Actions actions,
                          Consumer<List<PathTrace>> highlight, GoalTask goals, Dialogs dialogs) {
        this.session = session;
        this.selection = selection;
        this.check = check;
        related = new RelatedSections(session, go);
        show = WhenVisible.by(scroll, this::refresh);
        agents = new LiveAgents(InstalledAgents.ofThisMachine(), tasks.background(), tasks.foreground(), show);
        WhenVisible.by(scroll, agents::list).run();
        context = new FormContext(() -> session.design().topology(), go, agents::catalogue,
                () -> NewFeed.of(session.design(), session.facts(), List.copyOf(selection.ids())).ifPresent(session::commit), session::facts,
                Set.of());
        resources = new ResourceControls(new ResourceContext(session, selection, context, advice, dialogs));
        explanation = new WhySection(tasks, go);
        fencing = new FencingSummary(() -> actions.run(Command.FENCE_ALL));
        nodeSections = new NodeSections(session, tasks, actions, go);
        dependsOn = new DependsOnSection(tasks, actions, highlight, goals);
        Region slack = new Region();
        role = new RoleField(session, selection, dialogs);
        fields.getChildren().addAll(identity, fencing, summary, resources.typeNode(), parameters, resources.node(), body);
        scroll.setContent(new VBox(head, locks, new VBox(slack, fields), dependsOn.node(), explanation.node(), explanations));
        anchor = new ScrollAnchor(scroll, slack);
        findings = new FindingsBar(remedy, why);
        new PendingMark(check.freshness()).dim(findings);
        content = new VBox(scroll, findings);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        scroll.setId("inspector");
        scroll.setFitToWidth(true);
        scroll.getContent().getStyleClass().add("inspector");
        identity.getStyleClass().add("inspector-identity");
        List.of(fields, summary, parameters, body, explanations).forEach(box -> box.getStyleClass().add("inspector-body"));
        List.of(identity, parameters, body).forEach(box -> box.managedProperty().bind(Bindings.isNotEmpty(box.getChildren())));
        summary.managedProperty().bind(nodeSections.managedProperty().and(Bindings.isNotEmpty(summary.getChildren())));
        // A box that leaves the layout keeps its last bounds, and would take the clicks on the fields below it.
        List.of(identity, summary, parameters, body).forEach(box -> box.setPickOnBounds(false));
        fields.addEventHandler(ActionEvent.ACTION, this::rememberFold);
        lock.setId("inspector-lock");
        lock.setGraphic(new FontIcon("mdi2l-lock-outline"));
        lock.setMaxWidth(Double.MAX_VALUE);
        selection.listen(dependsOn::release);
        selection.listen(show);
        session.listen((before, after) -> show.run());
        session.listenUnchanged(this::showValuesAgain);
        check.listen(this::showCards);
        show.run();
    }

    @Override
    public String id() {
        return "inspector";
    }

    @Override
    public String title() {
        return "Inspector";
    }

    @Override
    public String icon() {
        return "mdi2t-tune";
    }

    @Override
    public Region content() {
        return content;
    }

    public boolean isBusy() {
        return explanation.isBusy() || nodeSections.isBusy() || dependsOn.isBusy();
    }

    public ResourceControls resources() {
        return resources;
    }

    /// Changes the type of the selected resources.
    public void changeType(ResourceType type) {
        scroll.setVvalue(0);
        resources.become(type);
    }

    @Override
    public void takeFocus() {
        focus("name");
        if (scroll.getScene().getFocusOwner() instanceof TextInputControl input) {
            input.selectAll();
        }
    }

    /// Says of some elements that they are to stay as they are.
    public void showLocks(Set<ElementId> elements, String why) {
        locked = Set.copyOf(elements);
        lock.setText(why);
        showCards();
    }

    /// Brings a field into view and gives it the keyboard; where the form has none such, its parameters or its first field.
    ///
    /// @param component of a record, or the name of a parameter or an option
    public void focus(String component) {
        new FieldFocus(scroll, fields, resources).focus(component);
    }

    /// Puts the cursor into the first field that is empty and must not be, if there is one.
    public void focusNeeded() {
        new FieldFocus(scroll, fields, resources).focusNeeded();
    }

    /// A field that a new selection removes commits as it loses the focus, and has nothing left to show.
    private void showValuesAgain() {
        if (!isBuilding) {
            show.run();
        }
    }

    private void refresh() {
        List<Element> elements = selection.elements();
        List<Element> parts = elements.size() == 1 ? Related.parts(elements.getFirst(), session.facts()) : List.of();
        Stream.concat(elements.stream(), parts.stream()).filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .forEach(primitive -> agents.want(primitive.agent()));
        resources.show();
        dependsOn.show(elements, session.facts());
        explanation.show(WhyQuestion.resourceOf(elements, session.facts())
                .map(resource -> new WhyQuestion(resource, session.meaning(), Optional.empty())));
        fencing.show(elements.size() == 1 ? List.of() : elements, session.facts());
        List<Object> wanted = new ArrayList<>();
        Stream.concat(elements.stream(), parts.stream()).forEach(element -> wanted.add(List.of(element.id(), element.getClass())));
        if (!wanted.equals(built) || shows.isEmpty()) {
            built = wanted;
            isBuilding = true;
            try {
                build(elements, parts);
            } finally {
                isBuilding = false;
            }
        } else {
            shows.forEach(Runnable::run);
        }
        showHead(elements);
        showCards();
    }

    private void build(List<Element> elements, List<Element> parts) {
        List.of(identity, summary, parameters, body, explanations).forEach(box -> box.getChildren().clear());
        shows = new ArrayList<>();
        if (elements.isEmpty()) {
            buildDesign();
        } else if (elements.stream().map(Element::getClass).distinct().count() > 1 && elements.stream().allMatch(Constraint.class::isInstance)) {
            elements.stream().collect(Collectors.groupingBy(Element::getClass, LinkedHashMap::new, Collectors.toList())).values().forEach(this::buildConstraints);
        } else if (elements.stream().map(Element::getClass).distinct().count() > 1) {
            buildRole(elements);
            buildTally(elements);
        } else {
            if (elements.size() > 1) {
                buildDifferences(elements);
            }
            buildForms(elements, parts);
            if (elements.size() == 1) {
                buildNodeSections(elements.getFirst());
                buildRelated(elements.getFirst(), parts);
            } else if (elements.size() <= MOST_LISTED) {
                buildSelected(elements);
            }
        }
        fields.lookupAll(".section").stream().filter(FoldingSection.class::isInstance).map(FoldingSection.class::cast)
                .forEach(section -> section.fold(folded.getOrDefault(section.getUserData(), section.isFolded())));
        anchor.release();
        scroll.setVvalue(0);
    }

    private void buildNodeSections(Element element) {
        summary.getChildren().add(nodeSections);
        explanations.getChildren().add(nodeSections.connections());
        shows.add(() -> nodeSections.show(element.id()));
        nodeSections.show(element.id());
    }

    private void buildRelated(Element element, List<Element> parts) {
        if (element instanceof Switch) {
            add(parameters, related.pluggedInto(element.id()));
        }
        RelatedSections.Listing mentions = related.mentions(element.id());
        mentions.section().fold(resources.node().isVisible() || !parts.isEmpty());
        add(explanations, mentions);
    }

    private void add(VBox box, RelatedSections.Listing listing) {
        shows.add(listing.refresh());
        listing.refresh().run();
        box.getChildren().add(listing.section());
    }

    private void rememberFold(ActionEvent event) {
        if (event.getTarget() instanceof Node heading && heading.getParent() != null
                && heading.getParent().getParent() instanceof FoldingSection section && section.getUserData() instanceof String component
                && REMEMBERED.contains(component)) {
            folded.put(component, section.isFolded());
        }
    }

    private void buildDesign() {
        Editor<Design> editor = RecordEditor.of(forms.get().design()).create(context,
                change -> session.commit(ElementEdits.of(forms.get(), session.design(), change.apply(session.design()))));
        shows.add(() -> editor.show(session.design()));
        editor.show(session.design());
        body.getChildren().add(editor.node());
    }

    /// What each has for itself stands in a table; the form below is for all of them.
    private void buildDifferences(List<Element> elements) {
        Label rule = new Label("Edits apply to all %d selected objects. Fields that you do not edit keep their values.".formatted(elements.size()));
        rule.setWrapText(true);
        rule.setMaxWidth(Double.MAX_VALUE);
        rule.getStyleClass().addAll("card", "finding-card", "info");
        identity.getChildren().add(rule);
        if (elements.size() > MOST_LISTED) {
            identity.getChildren().add(Labels.wrapped("To edit individual values, use the Table view or select fewer objects.", "muted"));
            return;
        }
        List<Difference> differences = Difference.of(elements);
        if (!differences.isEmpty()) {
            VBox tables = new VBox();
            tables.getStyleClass().add("form");
            for (int i = 0; i < differences.size(); i += COLUMNS) {
                DifferenceTable table = new DifferenceTable(session, elements, differences.subList(i, Math.min(i + COLUMNS, differences.size())));
                shows.add(table::show);
                tables.getChildren().add(table.node());
            }
            identity.getChildren().add(new FoldingSection("Individual values", Integer.toString(differences.size()), tables));
        }
    }

    private void buildSelected(List<Element> elements) {
        VBox rows = new VBox();
        rows.getStyleClass().add("form-rows");
        elements.forEach(element -> {
            Label name = new Label(element.name(), Kinds.icon(Kinds.of(element, session.facts()), 16));
            name.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(name, Priority.ALWAYS);
            rows.getChildren().add(row(name, Buttons.icon("deselect-" + element.id().value(), "mdi2c-close", "Deselect " + element.name(),
                    () -> selection.toggle(element.id()))));
        });
        body.getChildren().add(new FoldingSection("Selected objects", rows));
    }

    private static HBox row(Node... parts) {
        HBox row = new HBox(parts);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /// An edge of the Services view selects an ordering constraint and a colocation together, for each stack of a fold.
    private void buildConstraints(List<Element> ofOneType) {
        Kind kind = Kinds.of(ofOneType.getFirst(), session.facts());
        Label title = new Label((ofOneType.size() == 1 ? "" : ofOneType.size() + " × ") + kind.word(), Kinds.icon(kind, 16));
        title.getStyleClass().add("part-title");
        body.getChildren().add(title);
        add(body, formOf(ofOneType.getFirst()).only(EnumSet.allOf(Form.Kind.class)), ofOneType);
    }

    private void buildTally(List<Element> elements) {
        Map<Kind, Long> tally = elements.stream().collect(Collectors.groupingBy(element -> Kinds.of(element, session.facts()), java.util.TreeMap::new, Collectors.counting()));
        tally.forEach((kind, count) -> body.getChildren().add(new Label(count + " × " + kind.word(), Kinds.icon(kind, 16))));
        Label hint = new Label("To edit several objects together, select objects of one type.");
        hint.getStyleClass().add("muted");
        hint.setWrapText(true);
        if (!resources.node().isVisible()) {
            body.getChildren().add(hint);
        }
    }

    /// Name, role and agent come first and the agent's parameters next, also where they belong to a part of the object.
    private void buildForms(List<Element> elements, List<Element> parts) {
        addSections(formOf(elements.getFirst()), elements);
        buildRole(elements);
        Optional<Region> machineForm = elements.getFirst() instanceof Machine ? Optional.of((Region) body.getChildren().getFirst()) : Optional.empty();
        for (Element part : parts) {
            Form<?> form = formOf(part).asPart();
            body.getChildren().add(partTitle(part));
            addSections(machineForm.isPresent() ? joinSections(form, part, machineForm.get()) : form, List.of(part));
        }
        if (needsPlatformField(elements, parts)) {
            PlatformField platform = new PlatformField(forms.get().of(RemoteNodeEntry.class), elements.getFirst().id(), context, session);
            shows.add(platform::show);
            body.getChildren().add(platform.node());
        }
    }

    /// Moves a part's sections into those of the same title in the form of its host or VM, and returns the others.
    private <R extends Record> Form<R> joinSections(Form<R> form, Element part, Region machineForm) {
        List<Form.Section> rest = new ArrayList<>();
        for (Form.Section section : form.sections()) {
            Form<R> fieldsOnly = Form.of(form.type(), section.fields().toArray(Field[]::new));
            if (!FoldingSection.extend(machineForm, section.title(), () -> shown(fieldsOnly, List.of(part)))) {
                rest.add(section);
            }
        }
        return new Form<>(form.type(), rest);
    }

    private static boolean needsPlatformField(List<Element> elements, List<Element> parts) {
        return elements.size() == 1 && parts.stream().noneMatch(RemoteNodeEntry.class::isInstance)
                && (elements.getFirst() instanceof Primitive || elements.getFirst() instanceof Machine);
    }

    private Form<?> formOf(Element element) {
        return forms.get().of(element.getClass().asSubclass(Record.class));
    }

    private void addSections(Form<?> form, List<Element> elements) {
        add(identity, form.only(EnumSet.of(Form.Kind.GENERAL)), elements);
        add(parameters, form.only(EnumSet.of(Form.Kind.PARAMETERS)), elements);
        add(body, form.only(EnumSet.of(Form.Kind.OTHER, Form.Kind.ADVANCED)), elements);
    }

    private void add(VBox box, Form<?> form, List<Element> elements) {
        if (!form.sections().isEmpty()) {
            box.getChildren().add(shown(form, elements));
        }
    }

    private Region shown(Form<?> form, List<Element> elements) {
        ElementForm<?> shown = ElementForm.of(form, elements, context, session);
        shows.add(shown::show);
        return shown.node();
    }

    private void buildRole(List<Element> elements) {
        List<ElementId> ids = elements.stream().map(each -> References.machine(each).orElse(each.id())).distinct().toList();
        Supplier<List<Machine>> machines = () -> ids.stream().flatMap(id -> session.design().topology().find(id, Machine.class).stream()).toList();
        if (machines.get().size() == ids.size()) {
            Runnable showRole = () -> role.show(machines.get());
            shows.add(showRole);
            showRole.run();
            identity.getChildren().add(role.row());
        }
    }

    private Label partTitle(Element part) {
        Label title = new Label("", Kinds.icon(Kinds.of(part, session.facts()), 16));
        title.getStyleClass().add("part-title");
        title.setWrapText(true);
        Runnable showName = () -> session.design().topology().find(part.id())
                .ifPresent(present -> title.setText(Kinds.of(present, session.facts()).word() + " " + present.name()));
        shows.add(showName);
        showName.run();
        return title;
    }

    private void showHead(List<Element> elements) {
        if (elements.isEmpty()) {
            head.show(session.design());
        } else if (elements.size() == 1) {
            head.show(elements.getFirst(), session.facts());
        } else {
            head.show(elements, session.facts());
        }
    }

    private void showCards() {
        findings.show(selection.ids().size() != 1 ? List.of() : about(selection.primary().orElseThrow()));
        boolean isLocked = selection.ids().stream().anyMatch(locked::contains);
        locks.getChildren().setAll(isLocked ? List.of(lock) : List.of());
        locks.setManaged(isLocked);
    }

    private List<Finding> about(ElementId id) {
        List<ElementId> ids = new ArrayList<>(List.of(id));
        session.design().topology().find(id).ifPresent(element -> Related.parts(element, session.facts()).forEach(part -> ids.add(part.id())));
        session.design().topology().find(id, Resource.class).ifPresent(resource -> ids.add(session.facts().resources().outermost(resource).id()));
        return check.value().map(CheckResult::findings).orElse(List.of()).stream()
                .filter(finding -> finding.subjects().stream().anyMatch(ids::contains))
                .sorted(Comparator.comparing(Finding::severity)).toList();
    }
}
