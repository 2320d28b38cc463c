package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.cib.XmlElement;
import org.quorate.cib.outline.CibOutline;
import org.quorate.cib.upgrade.Upgrade;
import org.quorate.export.ExportOptions;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// The CIB of a design before it is text.
///
/// @param root   `<cib>`, or the section or objects that are wanted
/// @param origin the object that an element stands for
public record CibElements(XmlElement root, List<LeftOut> leftOut, Function<XmlElement, Optional<ElementId>> origin) {

    public CibElements {
        leftOut = List.copyOf(leftOut);
    }

    /// The objects that it contains.
    public Set<ElementId> objects() {
        return root.all().flatMap(element -> origin.apply(element).stream()).collect(Collectors.toSet());
    }

    /// @throws IllegalArgumentException if the options name a target or section that there is not
    public static CibElements of(Design design, ExportOptions options) {
        return of(design, options, (_, upgrade) -> upgrade);
    }

    /// The same for a file that names its schema, and is held against it.
    static CibElements valid(Design design, ExportOptions options) {
        return of(design, options, Schema::valid);
    }

    private static CibElements of(Design design, ExportOptions options, BiFunction<Schema, Upgrade, Upgrade> last) {
        Schema schema = Schema.of(design, options.target());
        CibOutline outline = CibOutline.of(design.topology(), NodeIds.of(design.topology()), options.section(), options.select());
        Upgrade upgrade = last.apply(schema, schema.upgrade(outline.configuration()).orElse(Upgrade.none(outline.configuration())));
        XmlElement configuration = upgrade.configuration();
        boolean whole = options.section().isEmpty() && options.select().isEmpty();
        XmlElement root = whole ? schema.around(configuration) : options.section().isPresent() && !configuration.children().isEmpty()
                ? configuration.children().getFirst() : configuration;
        List<LeftOut> leftOut = new ArrayList<>();
        leftOut.addAll(outline.leftOut());
        upgrade.changes().forEach(change -> leftOut.add(told(outline, change)));
        if (whole) {
            leftOut.addAll(schema.leftOut());
            leftOut.addAll(BesideTheCib.of(design.topology()));
        }
        return new CibElements(root, leftOut, element -> outline.origin(upgrade.source(element)));
    }

    /// The configuration in the words of a target, with nothing told but what these change.
    public static CibElements inWordsOf(String target, Design design) {
        CibOutline outline = CibOutline.of(design.topology(), NodeIds.of(design.topology()), Optional.empty(), List.of());
        Upgrade upgrade = Schema.of(design, Optional.of(target)).upgrade(outline.configuration()).orElseThrow();
        return new CibElements(upgrade.configuration(), upgrade.changes().stream().map(change -> told(outline, change)).toList(),
                element -> outline.origin(upgrade.source(element)));
    }

    /// Lists what an upgrade to a target drops or changes.
    public static List<Upgrade.Change> changesFor(String target, Design design) {
        CibOutline outline = CibOutline.of(design.topology(), NodeIds.of(design.topology()), Optional.empty(), List.of());
        return Schema.of(design, Optional.of(target)).upgrade(outline.configuration()).orElseThrow().changes();
    }

    /// of the innermost object that the change is in
    private static LeftOut told(CibOutline outline, Upgrade.Change change) {
        return new LeftOut(change.about().stream().flatMap(element -> outline.origin(element).stream()).findFirst(), change.message(),
                change.isLoss());
    }
}
