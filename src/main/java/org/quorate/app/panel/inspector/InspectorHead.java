package org.quorate.app.panel.inspector;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.text.Count;

/// The head of the inspector: a bar and an icon in the colour of the kind, the name, and where it stands.
final class InspectorHead extends HBox {

    private static final int ICON = 26;

    private final Region bar = new Region();
    private final Label name = new Label();
    private final Label kind = new Label();
    private Optional<Kind> shown = Optional.empty();

    InspectorHead() {
        getStyleClass().add("inspector-head");
        name.getStyleClass().add("object-name");
        kind.getStyleClass().add("muted");
        name.setWrapText(true);
        kind.setWrapText(true);
        bar.getStyleClass().setAll("kind-bar");
    }

    void show(Element element, Facts facts) {
        Kind is = Kinds.of(element, facts);
        List<String> places = places(element, facts.topology());
        String agent = element instanceof Primitive primitive
                ? facts.isFenceDevice(primitive) ? ", " + primitive.agent().type() : " · " + Summary.of(primitive) : "";
        if (element instanceof FencingLevel(var _, String name, FencingLevel.NodeTarget(String node), String index, var _, var _)) {
            long levels = facts.topology().all(FencingLevel.class).filter(level -> level.target().equals(new FencingLevel.NodeTarget(node))).count();
            present(is, "Fencing of " + node, "Level %s (%d in total): %s".formatted(index, levels, name));
            return;
        }
        present(is, Summary.title(element), (is == Kind.SERVICE ? Term.RESOURCE.title() : is.word()) + agent + (places.isEmpty() ? "" : " in " + String.join(", ", places)));
    }

    void show(Design design) {
        present(Kind.NOTE, design.info().title().isEmpty() ? "This design" : design.info().title(), "Design and cluster properties");
    }

    /// Several: `4 fence devices`, `fence_ipmilan, all of them`
    void show(List<Element> elements, Facts facts) {
        List<Term> terms = elements.stream().map(element -> Term.of(element, facts.topology())).distinct().toList();
        boolean alike = terms.size() == 1;
        List<String> agents = elements.stream().map(element -> element instanceof Primitive primitive ? primitive.agent().type() : "").distinct().toList();
        String line = agents.size() == 1 && !agents.getFirst().isEmpty() ? agents.getFirst() + " (all selected objects)" : "";
        present(alike ? Kinds.of(elements.getFirst(), facts) : Kind.NOTE, alike ? terms.getFirst().counted(elements.size())
                : Count.of(elements.size(), "object"), line);
    }

    private void present(Kind is, String title, String line) {
        name.setText(title);
        kind.setText(line);
        if (!shown.equals(Optional.of(is))) {
            shown = Optional.of(is);
            bar.getStyleClass().setAll("kind-bar", is.style());
            getChildren().setAll(bar, Kinds.icon(is, ICON), new VBox(name, kind));
        }
    }

    /// from the inside outward
    private static List<String> places(Element element, Topology topology) {
        return PlaceTree.of(topology).around(element).stream().map(Element::name).toList();
    }
}
