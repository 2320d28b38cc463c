package org.quorate.app.edit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.compose.copying.Contents;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Term;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Removal;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What goes when elements are deleted, and how to ask about it.
///
/// @param chosen what the user selected
/// @param all    that and what cannot be without it
record Deletion(List<ElementId> chosen, Set<ElementId> all, Design design) {

    /// more than these are worth a question
    private static final int MANY = 10;
    /// the characters that a note has for names
    private static final int LINE = 80;
    /// what is named of the contents of a place, where there is any of it
    private static final Set<Term> MAIN = EnumSet.of(Term.RACK, Term.HOST, Term.STORAGE);

    static Deletion of(Design design, Collection<ElementId> chosen) {
        return new Deletion(List.copyOf(chosen), Removal.closure(design, chosen), design);
    }

    /// Whether to ask: undo brings everything back, so only what the user may not see is a reason.
    ///
    /// @param inSight whether everything that goes is in sight
    boolean isWorthAsking(boolean inSight) {
        return all.size() > MANY || all.size() > chosen.size() && !inSight;
    }

    String question() {
        return "Delete " + Count.of(all.size(), "object") + "?";
    }

    /// `5 constraints or fencing levels refer to the selection and will be deleted. You can undo this.`
    String consequence() {
        long referring = all.stream().filter(id -> !chosen.contains(id)).flatMap(id -> design.topology().find(id).stream())
                .filter(element -> element instanceof Constraint || element instanceof FencingLevel).count();
        long others = all.size() - chosen.size() - referring;
        StringBuilder text = new StringBuilder();
        if (others > 0) {
            text.append("This also deletes ").append(Count.of(others, "dependent object")).append(". ");
        }
        if (referring > 0) {
            text.append(Count.of(referring, "constraint or fencing level refers", "constraints or fencing levels refer"))
                    .append(" to the selection and will be deleted. ");
        }
        return text.append("You can undo this.").toString();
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

    /// `Deleting the contents removes 2 PDUs, 3 fence devices and 1 scenario. You can undo this.`
    String besides(Contents contents) {
        List<String> parts = new ArrayList<>();
        all.stream().flatMap(id -> design.topology().find(id).stream()).filter(element -> !contents.places().contains(element))
                .collect(Collectors.groupingBy(Term::of, TreeMap::new, Collectors.counting())).forEach((term, count) -> parts.add(term.counted(count)));
        Design after = edit().apply(design);
        int scenarios = design.scenarios().size() - after.scenarios().size();
        if (scenarios > 0) {
            parts.add(Count.of(scenarios, "scenario"));
        }
        return "Deleting the contents removes " + Names.listed(parts) + "." + unplugged(after) + " You can undo this.";
    }

    /// Of hosts that stand elsewhere, and draw from what goes.
    private String unplugged(Design after) {
        List<String> hosts = after.topology().all(Host.class)
                .filter(host -> design.topology().find(host.id(), Host.class).filter(was -> !was.supplies().equals(host.supplies())).isPresent())
                .map(Host::name).toList();
        return hosts.isEmpty() ? "" : " It also disconnects the power of " + Names.listed(hosts, 3) + ".";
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
        return "Delete " + all.size();
    }

    /// `node1`, `3 objects`
    String what() {
        return chosen.size() == 1 ? design.topology().find(chosen.getFirst()).map(element -> element.name()).orElse("1 object") : Count.of(chosen.size(), "object");
    }

    /// `node3, fence-node3 and location-web-node3-100`: what was chosen first, constraints and levels last, as many as a line holds.
    ///
    /// @param after may lack more than this: what a short form of the file had made for it
    String named(Design after) {
        List<String> names = design.topology().elements().stream().filter(element -> !after.topology().elements().contains(element.id()))
                .sorted(Comparator.comparing((Element element) -> !chosen.contains(element.id()))
                        .thenComparing(element -> element instanceof Constraint || element instanceof FencingLevel))
                .map(Element::name).distinct().toList();
        int most = 1;
        while (most < names.size() && Names.listed(names, most + 1).length() <= LINE) {
            most++;
        }
        return Names.listed(names, most);
    }

    Edit edit() {
        return Edit.remove("Delete " + what(), chosen);
    }
}
