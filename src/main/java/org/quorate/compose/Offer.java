package org.quorate.compose;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Something that may be done.
///
/// @param clauses what will be so afterwards, one sentence without a full stop: "guest3 will prefer node3 (score 100)"
/// @param edit   does it
/// @param shows  the elements to select afterwards: what was made, or moved
public record Offer(List<String> clauses, Edit edit, List<ElementId> shows) {

    public Offer(String effect, Edit edit, List<ElementId> shows) {
        this(List.of(effect), edit, shows);
    }

    public Offer {
        shows = List.copyOf(shows);
    }

    public String effect() {
        return Names.listed(clauses);
    }

    /// Adds elements; the first of them is shown.
    public static Offer adding(String label, String effect, List<? extends Element> elements) {
        return new Offer(effect, Edit.put(label, elements), List.of(elements.getFirst().id()));
    }

    public Offer assuming(List<Assumed> assumed) {
        return new Offer(clauses, edit.assuming(assumed), shows);
    }

    /// Puts an element in the place of its former self.
    public static Offer changing(String label, String effect, Element element) {
        return new Offer(effect, Edit.put(label, element), List.of(element.id()));
    }

    /// With something more that is done: `web will prefer node1` and `stay on cluster nodes`.
    public Offer and(String deed, Edit more) {
        return new Offer(Stream.concat(clauses.stream(), Stream.of(deed)).toList(), edit.then(more), shows);
    }

    public static Offer together(String label, String effect, List<Offer> offers) {
        Edit edit = offers.stream().map(Offer::edit).reduce(Edit.of(label, design -> design), Edit::then);
        return new Offer(effect, edit, offers.stream().flatMap(offer -> offer.shows().stream()).distinct().toList());
    }
}
