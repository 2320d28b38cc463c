package org.quorate.app.panel.stack;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.model.ElementId;
import org.quorate.text.Abbreviations;

/// Draws the stacks side by side, with corosync at one height and what talks to each other at another, so that all lines are straight.
final class StackDiagram extends Pane {

    static final double HEIGHT = 426;
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final double WIDEST = 166;
    private static final double GAP = 22;
    private static final double INSET = 5;
    private static final double BADGE = 18;
    private static final double DAEMONS = 166;
    private static final double SMALL = 25;
    private static final double COROSYNC = 310;
    private static final double MACHINE = 370;
    private static final List<String> LACKING = List.of("no corosync: no vote", "no controld: never the DC", "no fenced: cannot fence");

    private final Consumer<List<ElementId>> go;
    private final Consumer<Optional<Daemon>> point;
    private Abbreviations names = new Abbreviations(List.of());

    /// @param go    selects objects
    /// @param point is told which daemon is pointed at
    StackDiagram(Consumer<List<ElementId>> go, Consumer<Optional<Daemon>> point) {
        this.go = go;
        this.point = point;
        getStyleClass().add("stack-diagram");
        setMinHeight(HEIGHT);
        setPrefHeight(HEIGHT);
    }

    /// @param links of corosync, so many lines are drawn
    /// @param room  the width that there is
    void show(StackView view, int links, double room) {
        getChildren().clear();
        names = new Abbreviations(view.columns().stream().map(column -> column.node().name()).toList());
        int count = view.columns().size();
        double width = Math.floor(Math.min(WIDEST, (room - GAP * (count - 1)) / count));
        for (int i = 0; i < count; i++) {
            StackColumn column = view.columns().get(i);
            boolean right = i + 1 < count && isHeld(view.columns().get(i + 1), column);
            column(column, i * (width + GAP), width, right, column.node().equals(view.selected()));
        }
        for (int i = 0; i + 1 < count; i++) {
            between(view.columns().get(i), view.columns().get(i + 1), i * (width + GAP) + width - INSET, links, view.connectionNote());
        }
    }

    private static boolean isHeld(StackColumn end, StackColumn by) {
        return end.holder().filter(by.node().name()::equals).isPresent();
    }

    private void column(StackColumn column, double x, double width, boolean mirrored, boolean selected) {
        Region ground = place(new Region(), x, 0, width, HEIGHT - 2, "stack-column");
        ground.pseudoClassStateChanged(SELECTED, selected);
        Kind kind = column.kind();
        place(Kinds.icon(kind, 20), x + INSET, 14);
        Label name = place(ShortNames.in(new Label(column.node().name()), () -> names), x + INSET + 27, 8, width - 2 * INSET - 27, 18,
                "stack-name");
        leads(name, List.of(column.node().machine().orElse(column.node().element())));
        place(new Label(column.node().kind().term()), x + INSET + 27, 26, width - 2 * INSET - 27, 16, "stack-kind", kind.style());
        double y = DAEMONS - 14 - column.resources().size() * (SMALL + 6);
        for (StackColumn.Box box : column.resources()) {
            Label resource = place(Labels.name(box.text()), x + INSET, y, width - 2 * INSET, SMALL, "stack-resource", box.kind().style());
            leads(resource, box.elements());
            y += SMALL + 6;
        }
        if (column.node().isClusterNode()) {
            cluster(x + INSET, width - 2 * INSET, mirrored);
        } else {
            daemon(Daemon.REMOTED, x + INSET, DAEMONS, width - 2 * INSET, SMALL).getStyleClass().add(kind.style());
            for (int i = 0; i < LACKING.size(); i++) {
                place(new Label("– " + LACKING.get(i)), x + INSET - 3, DAEMONS + SMALL + 14 + i * 22, width - INSET + 3, 18, "stack-lack");
            }
        }
        place(Labels.name(column.machine()), x + INSET, MACHINE, width - 2 * INSET, 36, "stack-machine");
    }

    /// @param mirrored controld stands at the right, beside the node that it talks to
    private void cluster(double x, double width, boolean mirrored) {
        // the first of each pair has the longer name
        double wide = Math.floor((width - 6) * 0.57);
        double left = mirrored ? width - 6 - wide : wide;
        List<List<Daemon>> pairs = List.of(List.of(Daemon.CONTROLD, Daemon.EXECD), List.of(Daemon.SCHEDULERD, Daemon.FENCED),
                List.of(Daemon.BASED, Daemon.ATTRD));
        for (int i = 0; i < pairs.size(); i++) {
            List<Daemon> pair = mirrored ? pairs.get(i).reversed() : pairs.get(i);
            daemon(pair.getFirst(), x, DAEMONS + i * (SMALL + 5), left, SMALL);
            daemon(pair.getLast(), x + left + 6, DAEMONS + i * (SMALL + 5), width - 6 - left, SMALL);
        }
        daemon(Daemon.PACEMAKERD, x, DAEMONS + 3 * (SMALL + 5) + 5, width, 28);
        daemon(Daemon.COROSYNC, x, COROSYNC, width, 38);
    }

    private Label daemon(Daemon daemon, double x, double y, double width, double height) {
        Label label = place(new Label(daemon.word()), x, y, width, height, "daemon");
        label.setUserData(daemon);
        label.setTooltip(new Tooltip(daemon.word() + " " + daemon.task()));
        label.addEventHandler(MouseEvent.MOUSE_ENTERED, _ -> point.accept(Optional.of(daemon)));
        label.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> point.accept(Optional.empty()));
        return label;
    }

    private void between(StackColumn left, StackColumn right, double x, int links, String note) {
        double width = GAP + 2 * INSET;
        if (left.node().isClusterNode() && right.node().isClusterNode()) {
            int lines = Math.clamp(links, 1, 3);
            for (int i = 0; i < lines; i++) {
                place(new Region(), x, COROSYNC + 19 + (i - (lines - 1) / 2.0) * 12, width, 2, "stack-link", i == 0 ? "first" : "further");
            }
            badge("1", x + width / 2, COROSYNC + 20);
        } else if (isHeld(left, right) || isHeld(right, left)) {
            boolean guest = (left.node().isClusterNode() ? right : left).node().kind() == org.quorate.analysis.nodes.Node.Kind.GUEST;
            place(new Region(), x, DAEMONS + SMALL / 2 - 1, width, 2, "stack-link", guest ? "guest" : "remote");
            badge(note, x + width / 2, DAEMONS + SMALL / 2);
        }
    }

    private void badge(String number, double x, double y) {
        place(Labels.of(number), x - BADGE / 2, y - BADGE / 2, BADGE, BADGE, "stack-badge");
    }

    private void leads(Node node, List<ElementId> elements) {
        node.getStyleClass().add("leads");
        node.setOnMouseClicked(_ -> go.accept(elements));
    }

    private void place(Node icon, double x, double y) {
        icon.relocate(x, y);
        getChildren().add(icon);
    }

    private <T extends Region> T place(T region, double x, double y, double width, double height, String... styles) {
        region.getStyleClass().addAll(styles);
        region.setMinSize(width, height);
        region.setPrefSize(width, height);
        region.setMaxSize(width, height);
        region.relocate(Math.rint(x), Math.rint(y));
        getChildren().add(region);
        return region;
    }
}
