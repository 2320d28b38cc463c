package org.quorate.app.view.table;

import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;

/// The line below a table: the last edit, rejected values and conflicts, each with a link.
final class MessageLine extends HBox {

    enum Kind {
        EDIT("table-edit", "mdi2c-clipboard-outline", "unknown-icon"),
        REJECTED("table-rejected", "mdi2a-alert-octagon", "error-icon"),
        ERROR("table-conflict", "mdi2a-alert-octagon", "error-icon"),
        WARNING("table-conflict", "mdi2a-alert", "warning-icon"),
        HINT("table-hint", "mdi2i-information-outline", "unknown-icon");

        private final String id;
        private final String icon;
        private final String style;

        Kind(String id, String icon, String style) {
            this.id = id;
            this.icon = icon;
            this.style = style;
        }
    }

    record Link(String text, Runnable run) {}

    record Message(Kind kind, String text, Optional<Link> link) {

        Message(Kind kind, String text, String link, Runnable run) {
            this(kind, text, Optional.of(new Link(link, run)));
        }

        private List<Object> look() {
            return List.of(kind, text, link.map(Link::text));
        }
    }

    private List<Message> shown = List.of();

    MessageLine() {
        getStyleClass().add("message-line");
    }

    void show(List<Message> messages) {
        // A click on a link first ends the edit of a cell, and must still find the link afterwards.
        boolean same = messages.stream().map(Message::look).toList().equals(shown.stream().map(Message::look).toList());
        shown = messages;
        if (!same) {
            getChildren().setAll(messages.stream().map(this::node).toList());
        }
    }

    private Node node(Message message) {
        int index = shown.indexOf(message);
        Label text = Labels.of(message.text(), message.kind() == Kind.EDIT ? "strong" : "message");
        Hints.on(text, message.text());
        HBox part = new HBox(Icons.of(message.kind().icon, message.kind().style), text);
        part.setId(message.kind().id);
        part.setMinWidth(message.kind() == Kind.EDIT ? USE_PREF_SIZE : 0);
        message.link().ifPresent(link -> {
            Hyperlink node = new Hyperlink(link.text());
            node.setMinWidth(USE_PREF_SIZE);
            node.setOnAction(_ -> shown.get(index).link().ifPresent(now -> now.run().run()));
            part.getChildren().add(node);
        });
        return part;
    }
}
