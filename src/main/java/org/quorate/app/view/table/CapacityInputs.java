package org.quorate.app.view.table;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.hosts.CellValues;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Rack;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.headroom.GuestSize;
import org.quorate.simulate.headroom.HeadroomText;
import org.quorate.simulate.headroom.Loss;
import org.quorate.text.MemorySize;

/// Edits the size of a new guest and the additional situations. Both are stored in the design's intentions.
final class CapacityInputs {

    private static final int MOST_LOST = 4;

    private final DesignSession session;
    private final TextField memory = new TextField();
    private final TextField cpus = new TextField();
    private final HBox size;
    private final MenuButton situations = new MenuButton("Add situation", Icons.of("mdi2p-plus", "link-icon"));

    CapacityInputs(DesignSession session) {
        this.session = session;
        size = new HBox(Labels.of("Size of a new guest", "capacity-note"), field(memory, "guestMemory", "GiB", CellValues::memory),
                field(cpus, "guestCpus", "CPUs", CellValues::cpus));
        size.getStyleClass().add("guest-size");
        situations.setId("capacity-add");
    }

    Node size() {
        return size;
    }

    Node situations() {
        return situations;
    }

    void show(GuestSize shown) {
        show(memory, new MemorySize(shown.memory()).inGibField());
        show(cpus, Integer.toString(shown.cpus()));
        situations.getItems().setAll(Stream.concat(items(Loss.Kind.NODE, "headroomNodes", ClusterNode.class),
                items(Loss.Kind.RACK, "headroomRacks", Rack.class)).toList());
        situations.setVisible(!situations.getItems().isEmpty());
    }

    private static void show(TextField field, String text) {
        field.setUserData(text);
        if (!text.equals(field.getText())) {
            field.setText(text);
        }
    }

    private Stream<MenuItem> items(Loss.Kind kind, String key, Class<? extends Element> type) {
        Topology topology = session.design().topology();
        return IntStream.rangeClosed(2, (int) Math.min(MOST_LOST, topology.all(type).count())).mapToObj(count -> {
            boolean added = Components.get(topology.intentions(), key).equals(Optional.of(count));
            CheckMenuItem item = new CheckMenuItem(HeadroomText.title(kind, count));
            item.setId("capacity-add-" + kind.id() + "-" + count);
            item.setSelected(added);
            item.setOnAction(_ -> set(added ? "Remove situation" : "Add situation", key, Optional.of(count).filter(_ -> !added)));
            return item;
        });
    }

    private Node field(TextField field, String key, String unit, Function<String, Optional<Integer>> parser) {
        Runnable commit = () -> {
            if (!field.getText().equals(field.getUserData())) {
                try {
                    set("Change guest size", key, parser.apply(field.getText().strip()));
                } catch (IllegalArgumentException invalid) {
                    session.refuse("The guest size was not changed. " + invalid.getMessage());
                }
                show(GuestSize.of(session.facts()));
            }
        };
        field.setId("capacity-" + key);
        field.setAccessibleText("Size of a new guest in " + unit);
        field.setOnAction(_ -> commit.run());
        field.focusedProperty().subscribe((_, focused) -> {
            if (!focused) {
                commit.run();
            }
        });
        Label label = Labels.of(unit, "capacity-note");
        label.setMouseTransparent(true);
        // A text with its own unit needs the whole field.
        label.visibleProperty().bind(field.textProperty().map(text -> text.chars().noneMatch(Character::isLetter)));
        return new StackPane(field, label);
    }

    private void set(String label, String key, Optional<Integer> value) {
        session.commit(Edit.of(label, design -> design.withTopology(
                Components.with(design.topology(), "intentions", Components.with(design.topology().intentions(), key, value)))));
    }
}
