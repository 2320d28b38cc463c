package org.quorate.app.dialog.blueprint;

import java.util.List;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.blueprint.Thumbnail;

/// Draws the picture on a workload's card.
final class ThumbnailView extends VBox {

    ThumbnailView(Thumbnail picture) {
        getStyleClass().add("thumbnail");
        pseudoClassStateChanged(PseudoClass.getPseudoClass("small"), !picture.remotes().isEmpty());
        HBox nodes = row(picture.nodes(), "member");
        if (picture.nodes().size() > 1 && (picture.link() == Thumbnail.Link.REPLICATION || picture.link() == Thumbnail.Link.APART)) {
            nodes.getChildren().add(1, Icons.of(picture.link() == Thumbnail.Link.APART ? "mdi2c-cancel" : "mdi2a-arrow-right"));
        }
        getChildren().add(nodes);
        if (!picture.remotes().isEmpty()) {
            getChildren().addAll(bus("remote"), row(picture.remotes(), "remote"));
        }
        if (picture.link() == Thumbnail.Link.STORAGE) {
            getChildren().addAll(bus("storage"), Icons.of("mdi2d-database-outline", "thumbnail-disk"));
        }
    }

    private static HBox row(List<List<Thumbnail.Symbol>> nodes, String kind) {
        HBox row = new HBox(5);
        row.setAlignment(Pos.CENTER);
        for (List<Thumbnail.Symbol> symbols : nodes) {
            VBox box = new VBox(symbols.stream().map(ThumbnailView::symbol).toArray(Node[]::new));
            box.getStyleClass().addAll("thumbnail-node", kind);
            row.getChildren().add(box);
        }
        return row;
    }

    private static Region bus(String kind) {
        Region bus = new Region();
        bus.getStyleClass().addAll("thumbnail-bus", kind);
        return bus;
    }

    private static Node symbol(Thumbnail.Symbol symbol) {
        StackPane chip = new StackPane(Icons.of(switch (symbol) {
            case PRIMARY -> "mdi2c-crown";
            case REPLICA -> "mdi2d-database-outline";
            case WITNESS -> "mdi2s-scale-balance";
            case ADDRESS -> "mdi2l-lan";
            case FILES -> "mdi2f-folder-open-outline";
            case SERVICE -> "mdi2c-cog-outline";
            case GUEST -> "mdi2m-monitor";
        }));
        chip.getStyleClass().addAll("thumbnail-symbol", symbol.name().toLowerCase(Locale.ROOT));
        return chip;
    }
}
