package org.quorate.app.view.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.simulate.headroom.Headroom.NodeLoad;
import org.quorate.simulate.headroom.Headroom.Row;
import org.quorate.simulate.headroom.HeadroomText;
import org.quorate.text.Count;

/// Draws the load of each host as a stack of blocks, grouped by rack.
final class HostBlocks extends VBox {

    private static final double HEIGHT = 128;
    private static final double ICON_HEIGHT = 18;
    private static final int MOST_BLOCKS = 16;
    private static final int NODES_PER_CARD = 6;

    /// @param block  the amount of a whole block
    /// @param guest  the amount of a new guest
    /// @param pixels for an amount of 1
    private record Scale(long block, long guest, double pixels) {}

    HostBlocks() {
        getStyleClass().add("host-blocks");
    }

    void show(HeadroomText text, Row row) {
        long guest = text.headroom().demand().getOrDefault(text.headroom().limit(), 1);
        long largest = Math.max(1, row.nodes().stream().mapToLong(NodeLoad::offered).max().orElse(0));
        Scale scale = new Scale(guest * Math.ceilDiv(largest, guest * MOST_BLOCKS), guest, HEIGHT / largest);
        String failed = String.join(", ", row.worst().failed());
        FlowPane cards = new FlowPane(10, 10);
        row.nodes().stream().collect(Collectors.groupingBy(NodeLoad::place, LinkedHashMap::new, Collectors.toList()))
                .forEach((place, nodes) -> cards.getChildren().add(card(place.orElse("Rack unknown"), nodes, text, scale)));
        long recovered = row.nodes().stream().mapToLong(NodeLoad::recovered).sum();
        long running = row.nodes().stream().mapToLong(NodeLoad::used).sum() - recovered;
        FlowPane legend = new FlowPane(22, 4, key("running", "Running (%s)".formatted(text.amount(running))),
                key("free", "Free (%s)".formatted(Count.of(row.nodes().stream().mapToLong(NodeLoad::free).sum(), "guest"))));
        if (recovered > 0) {
            legend.getChildren().add(1, key("recovered", "Recovered or moved (%s)".formatted(text.amount(recovered))));
        }
        getChildren().setAll(new FlowPane(14, 2,
                Labels.of(failed.isEmpty() ? text.cells(row).getFirst() : "After the loss of " + failed, "strong"),
                Labels.of("%s per node; one block is %s".formatted(text.limit(), text.amount(scale.block())), "capacity-note")), cards,
                legend);
    }

    private static Node card(String place, List<NodeLoad> nodes, HeadroomText text, Scale scale) {
        BorderPane title = new BorderPane();
        title.setLeft(Labels.of(place, "capacity-note", "strong"));
        if (nodes.stream().noneMatch(NodeLoad::up)) {
            title.setRight(Labels.of("Failed", "capacity-failed"));
        }
        GridPane stacks = new GridPane(6, 8);
        stacks.setAlignment(Pos.CENTER);
        for (int i = 0; i < nodes.size(); i++) {
            stacks.add(stack(nodes.get(i), text, scale), i % NODES_PER_CARD, i / NODES_PER_CARD);
        }
        VBox card = new VBox(title, stacks);
        card.getStyleClass().add("capacity-card");
        return card;
    }

    private static Node stack(NodeLoad node, HeadroomText text, Scale scale) {
        VBox blocks = new VBox();
        blocks.setAlignment(Pos.BOTTOM_CENTER);
        blocks.setMinHeight(HEIGHT);
        blocks.setSnapToPixel(false);
        long used = node.up() ? Math.min(node.used(), node.offered()) : 0;
        long recovered = Math.min(used, node.recovered());
        add(blocks, "running", "", used - recovered, scale);
        add(blocks, "recovered", "mdi2r-restart", recovered, scale);
        add(blocks, "free", "mdi2p-plus", node.free() * scale.guest(), scale);
        add(blocks, "unusable", "", node.offered() - used - node.free() * scale.guest(), scale);
        Label name = Labels.of(node.node(), node.up() ? "strong" : "capacity-note");
        Hints.on(name, node.node());
        VBox stack = new VBox(blocks, name,
                Labels.of(node.up() ? text.number(node.used()) + " of " + text.number(node.offered()) : "down", "capacity-note"));
        stack.getStyleClass().add("capacity-stack");
        return stack;
    }

    private static void add(VBox blocks, String style, String icon, long amount, Scale scale) {
        for (long left = amount; left > 0; left -= scale.block()) {
            StackPane block = block(style, Math.min(left, scale.block()) * scale.pixels());
            if (!icon.isEmpty() && block.getPrefHeight() >= ICON_HEIGHT) {
                block.getChildren().add(Icons.of(icon));
            }
            blocks.getChildren().addFirst(block);
        }
    }

    private static StackPane block(String style, double height) {
        StackPane block = new StackPane();
        block.getStyleClass().addAll("capacity-block", style);
        block.setMinHeight(height);
        block.setPrefSize(20, height);
        return block;
    }

    private static Label key(String style, String text) {
        Label key = Labels.of(text, "capacity-note");
        key.setGraphic(block(style, 14));
        return key;
    }
}
