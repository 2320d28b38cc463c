package org.quorate.cib.upgrade;

import java.util.List;
import org.quorate.cib.XmlElement;

/// Whether a dependent has a say in where both go, which a colocation can state since Pacemaker 2.1.
///
/// Source: xml/constraints-3.6.rng
final class Influence implements Rewriting.Step {

    private static final String INFLUENCE = "influence";

    private final Rewriting rewriting;

    Influence(Rewriting rewriting) {
        this.rewriting = rewriting;
    }

    @Override
    public List<XmlElement> apply(XmlElement element, Rewriting.Place place) {
        if (!element.name().equals("rsc_colocation") || element.attribute(INFLUENCE).isEmpty()) {
            return List.of(element);
        }
        rewriting.lose(element, place, "influence is omitted: Pacemaker 2.0 does not support it.");
        return List.of(rewriting.without(element, INFLUENCE));
    }
}
