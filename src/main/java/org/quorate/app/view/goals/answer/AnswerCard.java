package org.quorate.app.view.goals.answer;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.view.goals.answer.NewAnswers.Creation;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.Typing;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;
import org.quorate.text.Sentence;

/// Asks for one fact of all alike objects at once, with a row for each of a few. Apply, Enter or leaving applies all cards, as one
/// undo step.
final class AnswerCard extends VBox {

    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");

    private static final int MOST_ROWS = 8;
    private static final int MOST_LINKS = 4;

    private final List<FactField> all;
    private final DesignSession session;
    private final Answers.Requests requests;
    private final Label title = Labels.wrapped("", "strong");
    private final VBox form = new VBox(6);
    private final Label warning = Labels.wrapped("With this value, the goal is missed. Apply it anyway if it is true.", "goal-problem");
    private final FlowPane creations = new FlowPane(10, 2);
    private final Button apply = Buttons.of("Apply", this::apply);
    private List<FactField> chosen = List.of();
    /// One for each chosen field.
    private List<Object> values = new ArrayList<>();
    /// Adds the new objects that the values refer to.
    private Edit additions = Edit.of("", design -> design);
    /// What was entered for the objects that were chosen before.
    private final List<Edit> earlier = new ArrayList<>();
    private final IdentityHashMap<FactField, Object> entered = new IdentityHashMap<>();
    private boolean isChanged;
    private Design draft;
    private Optional<Editor<Object>> editor = Optional.empty();
    /// One for each chosen field, or none.
    private final List<Editor<Object>> rows = new ArrayList<>();

    AnswerCard(List<FactField> all, DesignSession session, Answers.Requests requests) {
        super(6);
        this.all = all;
        this.session = session;
        this.requests = requests;
        draft = session.design();
        getStyleClass().addAll("goal-cause", "goal-answer");
        form.getStyleClass().add("form");
        warning.managedProperty().bind(warning.visibleProperty());
        apply.setId("answer-apply");
        form.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER && event.getTarget() instanceof TextField) {
                // The field reads its text first.
                Platform.runLater(this::apply);
            }
        });
        getChildren().add(title);
        if (all.size() > 1) {
            getChildren().add(objectChoice());
        }
        FlowPane actions = new FlowPane(8, 4, apply, link("answer-inspector", "Open in inspector", this::openInspector));
        getChildren().addAll(form, creations, actions, warning);
        if (!all.getFirst().question().assumptions().isEmpty()) {
            getChildren().add(link("answer-accept", "Accept this assumption…", () -> requests.accept().accept(assumptions())));
        }
        choose(all);
    }

    private Node objectChoice() {
        ComboBox<String> box = new ComboBox<>();
        box.setId("answer-object");
        box.setAccessibleText("Object");
        box.setMaxWidth(Double.MAX_VALUE);
        box.getItems().add("All %d: %s".formatted(all.size(), names(all)));
        all.forEach(field -> box.getItems().add("%s (1 of %d)".formatted(field.name(), all.size())));
        box.getSelectionModel().select(0);
        box.getSelectionModel().selectedIndexProperty()
                .subscribe((_, index) -> choose(index.intValue() <= 0 ? all : List.of(all.get(index.intValue() - 1))));
        return box;
    }

    @SuppressWarnings("unchecked") // The value of a field has the type of its editor.
    private void choose(List<FactField> fields) {
        if (isChanged) {
            earlier.add(edit());
            for (int i = 0; i < chosen.size(); i++) {
                entered.put(chosen.get(i), values.get(i));
            }
        }
        isChanged = false;
        chosen = fields;
        values = new ArrayList<>(fields.stream().map(field -> entered.getOrDefault(field, field.value())).toList());
        dropAdditions();
        title.setText(assumptions().isEmpty() ? "Specify the %s of %s.".formatted(label(), names(chosen))
                : "Met if %s.".formatted(new AlikeConditions(assumptions()).clause()));
        FormContext context = new FormContext(() -> draft.topology(), id -> requests.inspect().accept(List.of(id), "name"),
                AgentCatalogue::bundled, this::addFeed, session::facts, Set.of()).editing(objects());
        Field field = fields.getFirst().field();
        Editor<Object> created = ((EditorType<Object>) field.editor()).create(context, this::change);
        created.node().setId("answer-" + field.component());
        String subject = field.label().isEmpty() ? Sentence.capitalised(label()) : field.label();
        Label caption = Labels.wrapped("%s of %s".formatted(subject, names(chosen)), "field-label");
        caption.setLabelFor(created.node());
        form.getChildren().setAll(new VBox(3, caption, created.node()));
        editor = Optional.of(created);
        // Without any storage, the list would offer nothing. The links below answer with one click.
        boolean hasChoice = !isAboutDisks() || draft.topology().all(SharedStorage.class).findAny().isPresent();
        for (Node part : List.of(form, apply)) {
            part.setVisible(hasChoice);
            part.setManaged(hasChoice);
        }
        addRows(context, (EditorType<Object>) field.editor());
        creations.getChildren().clear();
        if (isAboutDisks()) {
            addStorageLinks();
        }
        List<Creation> offers = offers(session.facts());
        for (int i = 0; i < offers.size(); i++) {
            int position = i;
            creations.getChildren().add(link("answer-new-" + (i + 1), offers.get(i).label(), () -> create(position)));
        }
        if (fields.size() > 1 && field.component().equals("place") && fields.getFirst().object() instanceof Host) {
            creations.getChildren().add(link("answer-new-each", "New rack for each", this::createRacks));
        }
        showValues();
    }

    /// Places, cables and power sources usually differ between the objects.
    private void addRows(FormContext context, EditorType<Object> type) {
        rows.clear();
        boolean mayDiffer = switch (all.getFirst().question().fact()) {
            case PLACE, HYPERVISOR, SUPPLY, FEED, SWITCH -> values.getFirst() instanceof Optional<?>;
            default -> false;
        };
        for (int i = 0; mayDiffer && chosen.size() > 1 && chosen.size() <= MOST_ROWS && i < chosen.size(); i++) {
            int index = i;
            Editor<Object> row = type.create(context, change -> changeOne(index, change));
            row.node().setId("answer-row-" + (i + 1));
            Label name = Labels.wrapped(chosen.get(i).name(), "field-label");
            name.setLabelFor(row.node());
            form.getChildren().add(new VBox(3, name, row.node()));
            rows.add(row);
        }
    }

    private boolean isAboutDisks() {
        return all.getFirst().field().component().equals("storage");
    }

    /// Adds links that answer with one click.
    private void addStorageLinks() {
        List<SharedStorage> storages = session.design().topology().all(SharedStorage.class).limit(MOST_LINKS).toList();
        for (SharedStorage storage : storages) {
            creations.getChildren().add(link("answer-on-" + storage.name(), "On " + storage.name(), () -> {
                change(_ -> Optional.of(storage.id()));
                apply();
            }));
        }
        List<VirtualMachine> hosted = chosen.stream().map(FactField::object).filter(VirtualMachine.class::isInstance)
                .map(VirtualMachine.class::cast).filter(vm -> vm.host().isPresent())
                .filter(vm -> !Endpoints.of(session.facts()).isManagedVm(Part.of(vm.id()))).toList();
        if (hosted.size() == chosen.size()) {
            creations.getChildren().add(link("answer-local", "On local disks", () -> {
                hosted.forEach(vm -> earlier.add(Edit.of("Set storage of " + vm.name(), design -> DiskAnswers.local(design, vm))));
                apply();
            }));
        }
    }

    private void createRacks() {
        dropAdditions();
        for (int i = 0; i < chosen.size(); i++) {
            Creation rack = new NewAnswers(draft, Facts.of(draft.topology())).rack(chosen.get(i));
            additions = additions.then(rack.edit());
            draft = rack.edit().apply(draft);
            changeOne(i, _ -> Optional.of(rack.id()));
        }
    }

    private List<Creation> offers(Facts facts) {
        return new NewAnswers(draft, facts).of(chosen.getFirst());
    }

    /// The list of feeds has its own entry for a new one.
    private void addFeed() {
        create(0);
    }

    /// A list can take several new objects. In other fields, a new object replaces the previous one.
    private void create(int position) {
        if (values.getFirst() instanceof Optional<?>) {
            dropAdditions();
        }
        for (List<FactField> sharing : Groups.of(chosen, new NewAnswers(draft, session.facts())::feedSite)) {
            List<Creation> offers = new NewAnswers(draft, Facts.of(draft.topology())).of(sharing.getFirst());
            if (position < offers.size()) {
                Creation creation = offers.get(position);
                additions = additions.then(creation.edit());
                draft = creation.edit().apply(draft);
                sharing.forEach(field -> changeOne(chosen.indexOf(field), value -> creation.usedIn(field.field().component(), value)));
            }
        }
        if (isAboutDisks()) {
            apply();
        }
    }

    private void dropAdditions() {
        additions = Edit.of("", design -> design);
        draft = earlier.stream().reduce(additions, Edit::then).apply(session.design());
    }

    private void change(UnaryOperator<Object> change) {
        isChanged = true;
        values = new ArrayList<>(values.stream().map(change).toList());
        showValues();
    }

    private void changeOne(int index, UnaryOperator<Object> change) {
        isChanged = true;
        values.set(index, change.apply(values.get(index)));
        showValues();
    }

    private void showValues() {
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).about(List.of((Record) chosen.get(i).object()));
            rows.get(i).showAll(List.of(values.get(i)));
        }
        editor.ifPresent(shown -> {
            shown.about(chosen.stream().map(field -> (Record) field.object()).toList());
            shown.showAll(values);
        });
        boolean isAvoided = false;
        for (int i = 0; i < chosen.size(); i++) {
            List<ElementId> avoided = chosen.get(i).question().assumptions().stream().flatMap(each -> each.avoided().stream()).toList();
            isAvoided |= values.get(i) instanceof Optional<?> value && value.filter(avoided::contains).isPresent();
        }
        warning.setVisible(isAvoided);
    }

    private void apply() {
        if (getParent() != null) {
            apply.requestFocus();
            applyAll(getParent(), session);
        }
    }

    /// A change of the design replaces all cards, so none may keep a value back.
    ///
    /// @return false if a value is refused; its field then shows the reason and has the focus
    static boolean applyAll(Parent panel, DesignSession session) {
        List<Edit> edits = new ArrayList<>();
        for (Node child : panel.getChildrenUnmodifiable()) {
            if (child instanceof AnswerCard card) {
                Typing.endIn(card.form);
                Optional<Node> refused = card.refusedField();
                if (refused.isPresent()) {
                    refused.get().requestFocus();
                    return false;
                }
                edits.addAll(card.earlier);
                if (card.isChanged) {
                    edits.add(card.edit());
                }
            }
        }
        Edit together = edits.stream().reduce(Edit.of("Add missing data", design -> design), Edit::then);
        if (!edits.isEmpty()) {
            session.commit(edits.size() == 1 ? edits.getFirst() : together);
        }
        return true;
    }

    private Optional<Node> refusedField() {
        return form.lookupAll(".text-field").stream()
                .filter(node -> node instanceof TextField field && !field.getText().isEmpty())
                .filter(node -> node.getPseudoClassStates().contains(REFUSED)).findFirst();
    }

    private Edit edit() {
        Edit edit = Edit.of("Set %s of %s".formatted(label(), names(chosen)), design -> design).then(additions);
        for (int i = 0; i < chosen.size(); i++) {
            edit = edit.then(chosen.get(i).edit().apply(values.get(i)));
        }
        return edit;
    }

    private void openInspector() {
        requests.inspect().accept(objects(), chosen.getFirst().component());
    }

    private List<ElementId> objects() {
        return chosen.stream().map(field -> field.object().id()).distinct().toList();
    }

    private List<Assumption> assumptions() {
        return chosen.stream().flatMap(field -> field.question().assumptions().stream()).distinct().toList();
    }

    private String label() {
        return all.getFirst().question().fact().label();
    }

    private static String names(List<FactField> fields) {
        return Ranges.of(fields.stream().map(FactField::name).distinct().toList());
    }

    static Hyperlink link(String id, String text, Runnable action) {
        Hyperlink link = new Hyperlink(text);
        link.setId(id);
        link.setWrapText(true);
        link.setOnAction(_ -> action.run());
        return link;
    }
}
