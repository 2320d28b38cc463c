package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Creates the sections that link to other objects: those that refer to the selected one, and those plugged into a switch.
final class RelatedSections {

    private final DesignSession session;
    private final Consumer<ElementId> go;

    /// @param refresh shows the present design
    record Listing(FoldingSection section, Runnable refresh) {
    }

    private record Link(Element element, String detail) {
    }

    RelatedSections(DesignSession session, Consumer<ElementId> go) {
        this.session = session;
        this.go = go;
    }

    /// The section is hidden while no object refers to this one.
    Listing mentions(ElementId id) {
        VBox rows = new VBox(5);
        FoldingSection section = new FoldingSection("Objects that refer to this one", rows);
        section.managedProperty().bind(section.visibleProperty());
        return new Listing(section, () -> {
            List<Element> others =
                    session.design().topology().find(id).map(present -> Related.mentions(present, session.facts())).orElse(List.of());
            fill(section, rows, others.stream().map(other -> new Link(other, "")).toList());
            section.setVisible(!others.isEmpty());
        });
    }

    Listing pluggedInto(ElementId networkSwitch) {
        VBox rows = new VBox(5);
        rows.setId("plugged-in");
        FoldingSection section = new FoldingSection("Plugged in", rows).folded();
        return new Listing(section, () -> {
            List<Link> links = cables(networkSwitch);
            if (links.isEmpty() || rows.getChildren().isEmpty()) {
                section.fold(links.isEmpty());
            }
            fill(section, rows, links);
        });
    }

    private List<Link> cables(ElementId networkSwitch) {
        Topology topology = session.design().topology();
        List<Link> links = new ArrayList<>();
        for (Element element : topology.elements()) {
            List<String> uses = new ArrayList<>();
            List<Port> ports = Ports.all(element);
            for (int i = 0; i < ports.size(); i++) {
                if (ports.get(i).through().equals(Optional.of(networkSwitch))) {
                    String network = topology.find(ports.get(i).network()).map(Element::name).orElse("unknown network");
                    uses.add(element instanceof Host host && i >= host.ports().size() ? network + " (BMC)" : network);
                }
            }
            if (element instanceof Switch other && other.uplinks().contains(networkSwitch)) {
                uses.add("uplink");
            }
            if (!uses.isEmpty()) {
                links.add(new Link(element, uses.stream().distinct().collect(Collectors.joining(", "))));
            }
        }
        return links;
    }

    private void fill(FoldingSection section, VBox rows, List<Link> links) {
        section.note(links.isEmpty() ? "none specified" : String.valueOf(links.size()));
        if (!links.equals(rows.getUserData())) {
            rows.setUserData(links);
            rows.getChildren().setAll(links.stream().map(this::row).toList());
        }
    }

    private HBox row(Link link) {
        Hyperlink name = new Hyperlink(link.element().name(), Kinds.icon(Kinds.of(link.element(), session.facts()), 16));
        name.setMnemonicParsing(false);
        name.setMinWidth(link.detail().isEmpty() ? 0 : Region.USE_PREF_SIZE);
        name.setOnAction(_ -> go.accept(link.element().id()));
        Label detail = Labels.wrapped(link.detail(), "muted");
        detail.setMaxWidth(Double.MAX_VALUE);
        detail.setAlignment(Pos.CENTER_RIGHT);
        HBox.setHgrow(detail, Priority.ALWAYS);
        HBox row = link.detail().isEmpty() ? new HBox(name) : new HBox(8, name, detail);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
