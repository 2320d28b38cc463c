package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.cib.CibIds;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.change.PropertyMatch;
import org.quorate.export.pcs.command.PropertySteps;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.Deprecation;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.OptionHistory;
import org.quorate.model.OptionHistory.Kind;

/// Changes the cluster properties that have two names. The cluster may use either, whichever the earlier design has, so a change sets one
/// name and removes the other. A property that is only written differently needs no command.
///
/// @param isImported whether the earlier configuration is a cluster's own
record RenamedProperties(List<PropertyMatch> matches, boolean isImported) {

    static final RenamedProperties NONE = new RenamedProperties(List.of(), false);

    private static final String SECTION = "crm_config";
    private static final String MAY_BE_UNSET = "removing a property that may not be set";

    static RenamedProperties between(Design before, Design after) {
        List<PropertyMatch> matches = PropertyMatch.between(before.topology(), after.topology()).stream()
                .filter(match -> match.isSame() || mayHaveNewerName(match)).toList();
        return new RenamedProperties(matches, before.topology().cluster().importedCib());
    }

    /// A cluster can have been updated within its series since the design was saved.
    private static boolean mayHaveNewerName(PropertyMatch match) {
        boolean hasNewerName = usesNewerName(match, match.before()) || usesNewerName(match, match.after());
        Optional<String> added = OptionHistory.entries(Kind.PROPERTY, match.names().getFirst(), "").stream()
                .filter(OptionHistory.Entry::isOtherName).findFirst().flatMap(OptionHistory.Entry::added);
        return added.filter(release -> hasNewerName || match.version().isAtLeast(series(release))).isPresent();
    }

    private static String series(String release) {
        return release.substring(0, release.lastIndexOf('.'));
    }

    private static boolean usesNewerName(PropertyMatch match, List<Nv> pairs) {
        return !pairs.isEmpty() && pairs.getFirst().name().equals(match.names().getFirst());
    }

    /// The properties that other steps must not change.
    Set<String> names() {
        return matches.stream().flatMap(match -> match.names().stream()).collect(Collectors.toSet());
    }

    List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (PropertyMatch match : matches) {
            if (!match.isSame()) {
                steps.addAll(steps(match));
            }
        }
        return steps;
    }

    private List<Step> steps(PropertyMatch match) {
        List<Step> steps = new ArrayList<>();
        if (match.after().isEmpty()) {
            match.names().forEach(name -> steps.add(removal(name)));
            return steps;
        }
        String name = nameToSet(match);
        String value = OptionHistory.commonValue(name, match.after().getFirst().text().orElseThrow());
        Optional<String> limit = PropertySteps.limit(Nv.of(name, value), match.version());
        for (String each : match.names()) {
            if (!each.equals(name) || limit.isPresent()) {
                steps.add(removal(each));
            }
        }
        steps.add(limit.map(reason -> insertion(name, value, reason))
                .orElseGet(() -> new Step.Say(List.of("property", "set", name + "=" + value), List.of())));
        return steps;
    }

    /// Every version reads the older name, so the newer one needs evidence that the cluster knows it.
    private String nameToSet(PropertyMatch match) {
        String newer = match.names().getFirst();
        PacemakerVersion version = match.version();
        boolean isInCluster = isImported && usesNewerName(match, match.before());
        boolean isDesigned = !version.isKnown() && usesNewerName(match, match.after());
        boolean isExact = version.numbers().size() > 2;
        return !isExact && (isInCluster || isDesigned) ? newer : Deprecation.currentName(version, match.names().getLast());
    }

    private static Step removal(String name) {
        return new Step.Drop(SECTION, xml(new XmlElement("nvpair", Map.of("name", name), List.of())), MAY_BE_UNSET, List.of());
    }

    private static Step insertion(String name, String value, String reason) {
        Map<String, String> attributes = new TreeMap<>(Map.of("id", CibIds.PROPERTIES + "-" + name, "name", name, "value", value));
        XmlElement pair = new XmlElement("nvpair", attributes, List.of());
        XmlElement set = new XmlElement("cluster_property_set", Map.of("id", CibIds.PROPERTIES), List.of(pair));
        return new Step.Insert(SECTION, xml(set), reason, List.of());
    }

    private static String xml(XmlElement element) {
        return XmlText.of(element).stripTrailing();
    }
}
