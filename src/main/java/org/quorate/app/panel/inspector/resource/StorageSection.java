package org.quorate.app.panel.inspector.resource;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.services.Advice;
import org.quorate.compose.services.ResourceStorage;
import org.quorate.compose.services.ResourceStorage.Volume;

/// "Storage": the volume, a field for its device path if the design has none, and the missing constraints.
final class StorageSection {

    private final ResourceContext context;
    private final ChoiceButton choice = new ChoiceButton("Storage", this::pick);
    private final TextField path = new TextField();
    private final VBox advice = new VBox();
    private final VBox node;
    private @Nullable ResourceStorage storage;

    StorageSection(ResourceContext context) {
        this.context = context;
        choice.setId("storage-volume");
        HBox.setHgrow(choice, Priority.ALWAYS);
        path.setId("storage-path");
        Label title = ResourceContext.title("Storage", "The volume that holds the data. Choosing one sets the agent's device parameter.");
        title.setMinWidth(90);
        title.setLabelFor(choice);
        node = new VBox(ResourceContext.line(title, choice), path, advice);
        node.setId("resource-storage");
        node.getStyleClass().add("control-rows");
    }

    Region node() {
        return node;
    }

    void show(ResourceStorage present) {
        storage = present;
        ResourceContext.showIf(node, present.applies());
        ResourceContext.showIf(path, false);
        if (present.applies()) {
            choice.show(present.title(), present.volume().map(_ -> Kinds.icon(Kind.STORAGE, 14)));
            context.show(advice, present.advice());
        }
    }

    private void pick(ChoiceButton below) {
        List<Volume> volumes = storage().volumes();
        if (volumes.isEmpty()) {
            context.show(advice, List.of(new Advice("The design has no volume. Add storage from the palette.", Optional.empty())));
            return;
        }
        Picker.ofOne(volumes.stream().map(Volume::title).toList(),
                title -> volumes.stream().filter(volume -> volume.title().equals(title)).findFirst().ifPresent(this::use))
                .show(below, storage().volume().map(Volume::title));
    }

    /// A device path is never guessed.
    private void use(Volume volume) {
        if (!storage().needsPath(volume)) {
            context.session().commit(storage().use(volume, Optional.empty()));
            return;
        }
        choice.show(Optional.of(volume.title()), Optional.empty());
        path.clear();
        path.setPromptText("Type the device path and press Enter");
        path.setOnKeyPressed(event -> {
            boolean entered = event.getCode() == KeyCode.ENTER && !path.getText().isBlank();
            if (entered || event.getCode() == KeyCode.ESCAPE) {
                choice.requestFocus();
                if (!entered || !context.session().commit(storage().use(volume, Optional.of(path.getText().strip())))) {
                    show(storage());
                }
                event.consume();
            }
        });
        ResourceContext.showIf(path, true);
        path.requestFocus();
    }

    private ResourceStorage storage() {
        return Objects.requireNonNull(storage);
    }
}
