package org.quorate.designfile;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Problems;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// Chooses the format version of a design: the lowest one that has all its keys, so that older releases read every design that they can
/// understand. Each key declares its version with [org.quorate.designfile.form.Field#since].
final class FormatVersion {

    /// The oldest version that is written.
    static final int LEAST = 1;

    /// The newest version that is read and written.
    static final int NEWEST = 8;

    /// From this version on a file may leave out what follows from the rest.
    static final int OF_SHORT_FORMS = 2;

    /// From this version on, storage can be on a machine and an address can be unreachable.
    private static final int OF_PATHS = 4;

    private static final int OF_COLD_STARTS = 5;

    private static final int OF_SITE_CABLES = 6;

    /// Releases that read up to version 6 find no path to clients through a pair of core switches.
    private static final int OF_SWITCH_PAIRS = 7;

    private static final int OF_DIRECT_CABLES = 8;

    /// Matches an event for a cable between sites, or for the gateway of a site.
    private static final Pattern SITE_CABLE = Pattern.compile("(?:fail:|return:|cold-start-without:)?(cable:.+/.+|.+/gateway)");

    private static final Pattern COLD_START = Pattern.compile("cold-start(:|-without:.*)?");

    /// Matches `return:` with a node, an IPv4 address, a domain name or an IPv6 address.
    private static final Pattern ADDRESS_RETURN = Pattern.compile("return:(.+@.+|[^:/]+\\.[^:/]+|(\\p{XDigit}*:){2}.*)");

    private FormatVersion() {
    }

    static int of(Design design) {
        return of(DesignText.written(design), design);
    }

    /// The lowest version for a design in a text that keeps these short forms.
    static int of(Design design, ShortForms shortForms) {
        return Math.max(of(design), shortForms.isEmpty() ? LEAST : OF_SHORT_FORMS);
    }

    static int of(Node written, Design design) {
        return Math.max(ofValues(design), ofKeys(written));
    }

    static int whenFormatted(DesignText.Parsed text) {
        return Math.max(whenExpanded(text), text.shortForms().isEmpty() ? LEAST : OF_SHORT_FORMS);
    }

    /// Each release that has read a text must still read it after formatting. So a key can raise the version, because older releases
    /// refuse it anyway, and a new meaning of a value cannot.
    static int whenExpanded(DesignText.Parsed text) {
        return Math.max(ofKeys(DesignText.written(text.design())), Math.min(ofValues(text.design()), text.version()));
    }

    /// Reads a written design again, because reading visits every key, however it is nested.
    private static int ofKeys(Node written) {
        Reading reading = new Reading(new Problems(), LEAST, "");
        DocumentForms.DOCUMENT.read(written, "The design", reading);
        return Math.max(LEAST, reading.neededVersion());
    }

    private static int ofValues(Design design) {
        if (!DirectCable.all(design.topology()).isEmpty()) {
            return OF_DIRECT_CABLES;
        }
        if (hasSwitchPair(design.topology())) {
            return OF_SWITCH_PAIRS;
        }
        if (hasSiteCable(design)) {
            return OF_SITE_CABLES;
        }
        return hasColdStart(design) ? OF_COLD_STARTS : hasPathValues(design) ? OF_PATHS : LEAST;
    }

    private static boolean hasSwitchPair(Topology topology) {
        return topology.all(Switch.class).anyMatch(device -> SwitchPairs.peer(topology, device).isPresent());
    }

    private static boolean hasSiteCable(Design design) {
        return design.scenarios().stream().flatMap(each -> each.steps().stream()).flatMap(List::stream)
                .filter(event -> !event.startsWith("split:")).map(SITE_CABLE::matcher)
                .anyMatch(event -> event.matches() && design.topology().named(Element.class, event.group(1)).isEmpty());
    }

    private static boolean hasColdStart(Design design) {
        return design.scenarios().stream().flatMap(each -> each.steps().stream()).flatMap(List::stream)
                .anyMatch(event -> COLD_START.matcher(event).matches() && design.topology().named(Element.class, event).isEmpty());
    }

    /// Finds new values of old keys. Their forms cannot tell, because the meaning depends on other objects.
    private static boolean hasPathValues(Design design) {
        Topology topology = design.topology();
        Stream<String> events = design.scenarios().stream().flatMap(each -> each.steps().stream()).flatMap(List::stream);
        return topology.all(SharedStorage.class).anyMatch(PlaceTree.of(topology)::isInMachine)
                || events.anyMatch(
                        event -> event.startsWith("unreachable:") || event.startsWith("move:") || returnsAddress(event, topology));
    }

    private static boolean returnsAddress(String event, Topology topology) {
        Matcher address = ADDRESS_RETURN.matcher(event);
        Stream<String> objects = topology.elements().stream().flatMap(each -> Stream.of(each.name(), each.id().value()));
        Stream<String> guests = topology.all(Primitive.class).flatMap(each -> each.guestNode().stream());
        return address.matches() && Stream.concat(objects, guests).noneMatch(address.group(1)::equals);
    }
}
