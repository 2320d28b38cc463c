package org.quorate.app.panel.fencing;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// One line of the inspector that names the fencing methods of the selected nodes and opens "Set up fencing".
public final class FencingSummary extends HBox {

    private final Label methods = new Label("", Icons.of("mdi2s-shield-outline", "kind-fence"));

    public FencingSummary(Runnable setUp) {
        super(8);
        setAlignment(Pos.CENTER_LEFT);
        methods.setId("inspector-fencing");
        methods.setMaxWidth(Double.MAX_VALUE);
        Hints.on(methods, methods::getText);
        HBox.setHgrow(methods, Priority.ALWAYS);
        Hyperlink open = new Hyperlink("Set up fencing…");
        open.setId("inspector-set-up-fencing");
        open.setMinWidth(USE_PREF_SIZE);
        open.setOnAction(_ -> setUp.run());
        getChildren().addAll(methods, open);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    public void show(List<Element> selected, Facts facts) {
        Set<ElementId> ids = selected.stream().map(Element::id).collect(Collectors.toSet());
        List<List<FencingMethod>> used = facts.nodes().all().stream()
                .filter(node -> node.kind() != Node.Kind.GUEST
                        && (ids.contains(node.element()) || node.machine().filter(ids::contains).isPresent()))
                .map(node -> FencingMethod.usedFor(node, facts)).distinct().toList();
        setVisible(!used.isEmpty());
        methods.setText(used.size() != 1 ? "Mixed" : used.getFirst().isEmpty() ? facts.fencing().isKnown() ? "No fence device" : "Unknown"
                : used.getFirst().stream().map(method -> method.isSbd() ? "SBD" : method.title()).collect(Collectors.joining(", ")));
    }
}
