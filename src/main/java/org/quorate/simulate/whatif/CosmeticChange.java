package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.model.CibRule;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Names;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// A difference between two topologies that changes no predicted state or time: notes, and the names of switches, racks and PDUs.
/// The names of nodes and resources are not cosmetic, because Pacemaker breaks ties by them.
final class CosmeticChange {

    private static final String OF_HOST_NAME = "[\\w.-]";

    private final Topology before;
    private final Topology after;

    /// The change must be [possible][#isPossible].
    CosmeticChange(Topology before, Topology after) {
        this.before = before;
        this.after = after;
    }

    /// Whether the topologies are equal apart from notes and those names. This test is quick.
    static boolean isPossible(Topology before, Topology after) {
        List<Element> earlier = withoutNotes(before);
        List<Element> later = withoutNotes(after);
        if (earlier.size() != later.size() || !before.equals(after.withElements(before.elements()))) {
            return false;
        }
        for (int i = 0; i < earlier.size(); i++) {
            if (!earlier.get(i).equals(later.get(i)) && !isRenamed(earlier.get(i), later.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static List<Element> withoutNotes(Topology topology) {
        return topology.elements().stream().filter(element -> !(element instanceof Note)).toList();
    }

    private static boolean isRenamed(Element earlier, Element later) {
        return (earlier instanceof Switch || earlier instanceof Rack || earlier instanceof Pdu)
                && Components.with((Record) earlier, "name", later.name()).equals(later);
    }

    /// Whether nothing else can change a prediction. A rule with a date depends on the clock, and a PDU's name is also its host name.
    boolean isCertain() {
        List<Pattern> hostNames = new ArrayList<>();
        List<Object> others = new ArrayList<>(List.of(after.cluster(), after.ownAgents()));
        for (Element element : withoutNotes(after)) {
            String former = before.find(element.id()).orElseThrow().name();
            if (element instanceof Pdu pdu && !former.equals(pdu.name())) {
                if (!isHostName(former) || !isHostName(pdu.name())) {
                    return false;
                }
                hostNames.addAll(List.of(asWord(former), asWord(pdu.name())));
                others.add(List.of(pdu.address(), pdu.port()));
            } else {
                others.add(element);
            }
        }
        return !Components.contains(others, value -> readsClock(value) || mentions(value, hostNames));
    }

    private static boolean isHostName(String name) {
        return !Addresses.isNumeric(name) && Addresses.plain(name).equals(name.toLowerCase(Locale.ROOT));
    }

    private static Pattern asWord(String name) {
        return Pattern.compile("(?<!%s)%s(?!%1$s)".formatted(OF_HOST_NAME, Pattern.quote(name)), Pattern.CASE_INSENSITIVE);
    }

    private static boolean readsClock(Object value) {
        return value instanceof CibRule.DateExpression || (value instanceof String xml && xml.contains("date_expression"));
    }

    private static boolean mentions(Object value, List<Pattern> words) {
        return value instanceof String text && words.stream().anyMatch(word -> word.matcher(text).find());
    }

    /// Returns the former and the present names, in lower case, of the objects that sentences call differently. That includes an
    /// object whose name has become ambiguous.
    Set<String> changedNames() {
        Names earlier = Names.of(before.elements());
        Names later = Names.of(after.elements());
        Set<String> changed = new HashSet<>();
        for (Element element : withoutNotes(after)) {
            Element former = before.find(element.id()).orElseThrow();
            if (!earlier.of(former).equals(later.of(element))) {
                changed.add(former.name().toLowerCase(Locale.ROOT));
                changed.add(element.name().toLowerCase(Locale.ROOT));
            }
        }
        return changed;
    }
}
