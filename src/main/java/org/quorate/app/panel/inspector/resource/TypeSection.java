package org.quorate.app.panel.inspector.resource;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterType;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.services.ResourceType;
import org.quorate.compose.services.Setting;
import org.quorate.compose.services.TypeChoice;
import org.quorate.model.Term;
import org.quorate.text.Count;

/// "Type": the three types, the effects of the last change, and the options of a clone or bundle.
final class TypeSection {

    private static final int LISTED_EFFECTS = 12;
    private static final Map<String, String> MEANINGS = Map.of("clone-max", "Instances", "promoted-max", "Promoted instances",
            "interleave", "Apply ordering per node", "notify", "Tell instances about starts and stops");

    private final ResourceContext context;
    private final Map<ResourceType, ToggleButton> buttons = new EnumMap<>(ResourceType.class);
    private final HBox segments = new HBox();
    private final Hyperlink container = new Hyperlink();
    private final Label mixed = Labels.of(Editor.MIXED, "muted");
    private final HBox line;
    private final VBox effects = new VBox();
    private final FlowPane options = new FlowPane();
    private final VBox node;
    private final List<Runnable> shows = new ArrayList<>();
    private List<Setting> settings = List.of();
    private @Nullable TypeChoice choice;

    TypeSection(ResourceContext context, Consumer<ResourceType> change) {
        this.context = context;
        for (ResourceType type : ResourceType.values()) {
            ToggleButton button = new ToggleButton(type.title());
            button.setId("type-" + type.name().toLowerCase(Locale.ROOT));
            button.getStyleClass().setAll("segment");
            button.setMaxWidth(Double.MAX_VALUE);
            button.setOnAction(_ -> {
                show(choice());
                change.accept(type);
            });
            HBox.setHgrow(button, Priority.ALWAYS);
            buttons.put(type, button);
            segments.getChildren().add(button);
        }
        segments.getStyleClass().add("segments");
        HBox.setHgrow(segments, Priority.ALWAYS);
        Hints.on(segments, () -> choice().refusal(ResourceType.PROMOTABLE)
                .orElse("A clone runs on several nodes. A promotable clone also has a promoted instance."));
        container.setId("type-container");
        container.setMnemonicParsing(false);
        Label title = ResourceContext.title("Type", "Whether the resource runs once or on several nodes");
        VBox titles = new VBox(title, mixed);
        titles.getStyleClass().add("type-title");
        line = ResourceContext.line(titles, segments, container);
        effects.setId("type-effects");
        effects.getStyleClass().addAll("card", "finding-card", "info");
        options.getStyleClass().add("clone-options");
        node = new VBox(line, effects, options);
        node.setId("resource-type");
        node.getStyleClass().add("control-rows");
    }

    Region node() {
        return node;
    }

    void show(TypeChoice present) {
        choice = present;
        boolean applies = present.applies();
        buttons.forEach((type, button) -> {
            button.setSelected(present.value().equals(Optional.of(type)));
            button.setDisable(present.refusal(type).isPresent());
        });
        present.container().ifPresent(parent -> {
            container.setText("Member of %s %s".formatted(Term.of(parent).one(), parent.name()));
            container.setOnAction(_ -> context.forms().go().accept(parent.id()));
        });
        showOptions(present.options());
        ResourceContext.showIf(segments, applies);
        ResourceContext.showIf(mixed, applies && present.value().isEmpty());
        ResourceContext.showIf(container, present.container().isPresent());
        ResourceContext.showIf(line, applies || present.container().isPresent());
        ResourceContext.showIf(effects, false);
        ResourceContext.showIf(node, line.isVisible() || options.isVisible());
    }

    /// Lists what else a change of type has changed, until the next edit.
    void showEffects(List<String> sentences, Runnable undo) {
        effects.getChildren().setAll(Labels.wrapped("The type was changed, with these effects:", "strong"));
        sentences.stream().limit(LISTED_EFFECTS).forEach(text -> effects.getChildren().add(Labels.wrapped(text, "preview-line")));
        if (sentences.size() > LISTED_EFFECTS) {
            effects.getChildren().add(Labels.of(Count.of(sentences.size() - LISTED_EFFECTS, "more change"), "muted"));
        }
        Button button = Buttons.of("Undo", undo);
        button.setId("type-undo");
        effects.getChildren().add(button);
        ResourceContext.showIf(effects, !sentences.isEmpty());
    }

    private void showOptions(List<Setting> present) {
        boolean same = settings.stream().map(Setting::attribute).toList().equals(present.stream().map(Setting::attribute).toList());
        settings = present;
        if (!same) {
            shows.clear();
            options.getChildren().setAll(IntStream.range(0, present.size()).mapToObj(index -> option(() -> settings.get(index))).toList());
        }
        shows.forEach(Runnable::run);
        ResourceContext.showIf(options, !present.isEmpty());
    }

    private Node option(Supplier<Setting> setting) {
        String name = setting.get().attribute();
        Optional<Parameter> known = OptionCatalogue.CLONE_META.find(name);
        Region option = known.filter(each -> each.type() == ParameterType.BOOLEAN).isPresent() ? flag(setting)
                : number(setting, known.map(each -> each.preset().orElse("all")).orElse("default"));
        option.setId("type-option-" + name);
        known.ifPresent(each -> Hints.on(option, each.text()));
        return option;
    }

    private Region flag(Supplier<Setting> setting) {
        Editor<Boolean> box = Controls.flag(label(setting.get())).create(context.forms(),
                change -> context.session().commit(setting.get().change(change.apply(false).toString())));
        shows.add(() -> setting.get().value().map(Boolean::valueOf).ifPresentOrElse(box::show, () -> box.showNothing(Editor.MIXED)));
        return box.node();
    }

    private Region number(Supplier<Setting> setting, String prompt) {
        Editor<String> field = context.field(prompt, setting);
        shows.add(() -> ResourceContext.show(field, setting.get()));
        Label label = Labels.of(label(setting.get()), "field-label");
        label.setLabelFor(field.node());
        field.node().getStyleClass().add("clone-number");
        return ResourceContext.line(label, field.node());
    }

    private static String label(Setting setting) {
        String name = setting.attribute();
        return MEANINGS.containsKey(name) ? "%s (%s)".formatted(MEANINGS.get(name), name) : name;
    }

    private TypeChoice choice() {
        return Objects.requireNonNull(choice);
    }
}
