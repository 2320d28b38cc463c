package org.quorate.app.panel.inspector.resource;

import java.util.Optional;
import java.util.Set;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.app.document.OwnStep;
import org.quorate.compose.services.ColocatedWith;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.compose.services.ResourceStorage;
import org.quorate.compose.services.ResourceType;
import org.quorate.compose.services.StartsAfter;
import org.quorate.compose.services.TypeChoice;
import org.quorate.model.ElementId;

/// Shows the type, allowed nodes, colocations, ordering and storage of the selected resources. Hidden for any other selection.
public final class ResourceControls {

    private final ResourceContext context;
    private final VBox node = new VBox();
    private final VBox typeBox = new VBox();
    private Set<ElementId> builtFor = Set.of();
    private @Nullable Facts shownFacts;
    private @Nullable Sections sections;

    private record Sections(TypeSection type, AllowedNodesSection nodes, DependencySection colocations, DependencySection orders,
            StorageSection storage) {}

    public ResourceControls(ResourceContext context) {
        this.context = context;
        node.setId("resource-controls");
        node.getStyleClass().addAll("form", "resource-controls");
        typeBox.getStyleClass().addAll("form", "resource-controls");
    }

    /// The type, which the inspector shows beside the name.
    public Region typeNode() {
        return typeBox;
    }

    /// The constraints and the storage.
    public Region node() {
        return node;
    }

    /// Reads the design and the selection. Each selection gets new controls, so that typed text cannot reach another resource.
    public void show() {
        // a refresh for another reason must not close the effects of a change or the field for a device path
        if (context.session().facts().equals(shownFacts) && builtFor.equals(context.selection().ids())) {
            return;
        }
        shownFacts = context.session().facts();
        Optional<ResourceSelection> selected = selected();
        ResourceContext.showIf(node, selected.isPresent());
        if (selected.isEmpty() || !builtFor.equals(context.selection().ids())) {
            builtFor = context.selection().ids();
            sections = null;
            node.getChildren().clear();
            typeBox.getChildren().clear();
        }
        selected.ifPresent(resources -> {
            Sections shown = sections == null ? build() : sections;
            shown.type().show(new TypeChoice(resources));
            shown.nodes().show(resources);
            shown.colocations().show(new ColocatedWith(resources));
            shown.orders().show(new StartsAfter(resources));
            shown.storage().show(new ResourceStorage(resources));
        });
        ResourceContext.showIf(typeBox, sections != null && sections.type().node().isVisible());
    }

    /// Whether the selected resources can be changed to a type.
    public boolean canBecome(ResourceType type) {
        return selected().map(TypeChoice::new)
                .filter(choice -> choice.applies() && choice.refusal(type).isEmpty() && !choice.value().equals(Optional.of(type)))
                .isPresent();
    }

    /// Changes the type at once, and shows the effects.
    public void become(ResourceType type) {
        TypeChoice.Change change = new TypeChoice(selected().orElseThrow()).change(type);
        int count = context.selection().ids().size();
        OwnStep step = OwnStep.commit(context.session(), change.edit());
        if (context.selection().ids().size() < count) {
            context.selection().set(change.shows());
        }
        show();
        if (sections != null) {
            sections.type().showEffects(change.effects(), step::takeBack);
        }
    }

    private Optional<ResourceSelection> selected() {
        return ResourceSelection.of(context.session().design(), context.session().facts(), context.selection().ids());
    }

    private Sections build() {
        Sections built = new Sections(new TypeSection(context, this::become), new AllowedNodesSection(context),
                new DependencySection(context, "colocated-with",
                        ResourceContext.title("Colocated with", "Runs where these resources run. A negative score keeps them apart.")),
                new DependencySection(context, "starts-after",
                        ResourceContext.title("Starts after", "Starts after these resources, and stops before them.")),
                new StorageSection(context));
        typeBox.getChildren().setAll(built.type().node());
        node.getChildren().setAll(built.nodes().node(), built.colocations().node(), built.orders().node(),
                built.storage().node());
        sections = built;
        return built;
    }
}
