package org.quorate.export.svg;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.cluster.ClusterDrawing;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.model.Design;

/// Cuts the Cluster view into one picture per band, so that a page break never divides a band.
public final class BandPages {

    /// An SVG element, with its size in pixels.
    public record Page(String svg, double width, double height) {}

    private final ClusterDiagram diagram;
    private final ClusterDrawing drawing;
    private int pictures;

    public BandPages(Design design, Facts facts, List<Finding> findings) {
        diagram = new ClusterDiagram(facts, findings, ClusterChoices.INITIAL, Optional.empty());
        drawing = new ClusterDrawing(diagram, Set.of());
    }

    public List<Page> bands() {
        DisplayList list = drawing.list();
        return diagram.layout().bands().stream()
                .map(band -> page(new Rect(0, band.y(), list.bounds().width(), band.height()), list.groups(), "Cluster")).toList();
    }

    public Optional<Page> legend(double width) {
        return drawing.legend(width, "").map(legend -> page(legend.bounds(), List.of(legend), "Legend"));
    }

    /// Returns the names in each fold, by its title.
    public List<Map.Entry<String, List<String>>> folds() {
        return diagram.boxes().filter(NodeBox::isFold).map(box -> Map.entry(diagram.title(box), box.names())).toList();
    }

    private Page page(Rect area, List<Group> groups, String title) {
        pictures++;
        String svg = new SvgPainter(Palette.PRINT, 1, 0, "band" + pictures + "-").paint(
                new DisplayList(View.at(1), area, groups.stream().filter(group -> group.bounds().overlaps(area)).toList()), title,
                "Cluster view");
        return new Page(svg.substring(svg.indexOf("<svg")), area.width(), area.height());
    }
}
