package org.quorate.report;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.simulate.StartState;

/// What a section describes. It is printed beside the section's heading.
record Scope(String label) {

    static final Scope AS_FOUND = new Scope(StartState.AS_FOUND);
    static final Scope ALL_NODES_UP = new Scope(StartState.ALL_NODES_UP);
    /// The section is the same in every state.
    static final Scope DESIGN = new Scope("Design");

    static Scope of(Facts facts) {
        return new Scope(StartState.of(facts).name());
    }

    /// Adds the label to each heading in some markup.
    List<Html> mark(List<? extends Html> parts) {
        return parts.stream().map(this::mark).toList();
    }

    Html mark(Html part) {
        if (!(part instanceof Html.Element element)) {
            return part;
        }
        return new Html.Element(element.name(), element.attributes(), element.name().equals("h2")
                ? Stream.concat(element.children().stream(), Stream.of(new Html.Text(" "), Html.of("span", label).styled("state"))).toList()
                : mark(element.children()));
    }
}
