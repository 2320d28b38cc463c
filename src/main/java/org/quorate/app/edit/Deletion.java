package org.quorate.app.edit;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.compose.copying.Contents;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Term;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The deletion of some objects, and the words for it.
///
/// @param chosen what the user selected
record Deletion(List<ElementId> chosen, Design design) {

    /// more than these are worth a question
    private static final int MANY = 10;
    /// what is named of the contents of a place, where there is any of it
    private static final Set<Term> MAIN = EnumSet.of(Term.RACK, Term.HOST, Term.STORAGE);

    static Deletion of(Design design, Collection<ElementId> chosen) {
        return new Deletion(List.copyOf(chosen), design);
    }

    /// Undo brings everything back, so only a large selection needs a confirmation.
    boolean isWorthAsking() {
        return chosen.size() > MANY;
    }

    String question() {
        return "Delete " + what() + "?";
    }

    /// `Delete rack-1 with its 2 hosts?`; empty when nothing stands in what goes.
    static Optional<String> question(Contents contents) {
        if (contents.inside().isEmpty()) {
            return Optional.empty();
        }
        List<Element> places = contents.places();
        String what = places.size() == 1 ? places.getFirst().name() : Count.of(places.size(), placeWord(contents));
        Map<Term, Long> counts = contents.all().stream().collect(Collectors.groupingBy(Term::of, TreeMap::new, Collectors.counting()));
        boolean machines = counts.keySet().stream().anyMatch(MAIN::contains);
        List<String> inside = counts.entrySet().stream().filter(entry -> !machines || MAIN.contains(entry.getKey()))
                .map(entry -> entry.getValue() == 1 ? entry.getKey().one() : entry.getKey().counted(entry.getValue())).toList();
        return Optional.of("Delete %s and %s contents (%s)?".formatted(what, places.size() == 1 ? "its" : "their", Names.listed(inside)));
    }

    /// `Delete rack only`, `Delete sites only`
    static String placesOnly(Contents contents) {
        String word = placeWord(contents);
        return "Delete " + word + (contents.places().size() == 1 ? " only" : "s only");
    }

    private static String placeWord(Contents contents) {
        return contents.places().stream().allMatch(Rack.class::isInstance) ? "rack" : contents.places().stream().allMatch(Site.class::isInstance) ? "site" : "location";
    }

    String verb() {
        return "Delete " + chosen.size();
    }

    /// `node1`, `3 objects`
    String what() {
        return chosen.size() == 1 ? design.topology().find(chosen.getFirst()).map(element -> element.name()).orElse("1 object") : Count.of(chosen.size(), "object");
    }

    Edit edit() {
        return Edit.remove("Delete " + what(), chosen);
    }
}
