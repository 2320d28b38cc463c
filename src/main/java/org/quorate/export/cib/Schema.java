package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.cib.upgrade.Upgrade;
import org.quorate.finding.LeftOut;
import org.quorate.model.Cluster;
import org.quorate.model.Design;

/// The `<cib>` element: which schema it names and which attributes it has.
///
/// A design of our own names `pacemaker-3.7`, which every Pacemaker 2.1 and 3.0 reads. An import keeps its schema, words and
/// attributes without a target. With one it is written in the words of the target: for Pacemaker 2.0 those of schema 3.5, for 2.1
/// those of 3.x, for 3.0 those of 4.0.
///
/// @param target   empty: none
/// @param imported the schema that the words are from
///
record Schema(Map<String, String> attributes, List<LeftOut> leftOut, Optional<PacemakerTarget> target, String imported) {

    private static final String DEFAULT = "pacemaker-3.7";
    private static final String FIRST_OF_TODAY = "pacemaker-3.0";
    /// of Pacemaker 2.0.0; without one, or with an older one, `pcs -f` cannot change the file
    private static final String FIRST_FEATURE_SET = "3.1.0";

    /// @throws IllegalArgumentException if the target is none that a CIB can be for
    static Schema of(Design design, Optional<String> wanted) {
        Cluster cluster = design.topology().cluster();
        Optional<PacemakerTarget> known = PacemakerTarget.of(design, wanted);
        List<LeftOut> leftOut = new ArrayList<>();
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("validate-with", schema(cluster, known, leftOut));
        if (cluster.cibAttributes().isEmpty()) {
            attributes.put("crm_feature_set", FIRST_FEATURE_SET);
            List.of("epoch", "num_updates", "admin_epoch").forEach(name -> attributes.put(name, "0"));
        }
        cluster.cibAttributes().forEach((name, value) -> {
            if (name.equals("crm_feature_set") && known.filter(target -> newer(value, target.featureSet())).isPresent()) {
                leftOut.add(LeftOut.of("crm_feature_set " + value + ": " + known.get().name() + " would reject it."));
            } else if (XmlText.isName(name) && XmlText.canHold(value)) {
                attributes.put(name, value);
            } else {
                leftOut.add(LeftOut.of("An attribute of <cib>: its name or value is not valid in XML."));
            }
        });
        return new Schema(attributes, leftOut, known, cluster.validateWith().orElse(DEFAULT));
    }

    private static String schema(Cluster cluster, Optional<PacemakerTarget> target, List<LeftOut> leftOut) {
        String imported = cluster.validateWith().filter(XmlText::canHold).orElse(DEFAULT);
        boolean unknown = target.filter(each -> newer(imported, each.schema())).isPresent();
        boolean replaced = unknown || newer(FIRST_OF_TODAY, imported);
        String wanted = target.filter(each -> !each.series().equals("2.1")).map(PacemakerTarget::schema).orElse(DEFAULT);
        if (cluster.validateWith().isEmpty()) {
            return newer(DEFAULT, wanted) ? wanted : DEFAULT;
        }
        boolean kept = !replaced && target.filter(PacemakerTarget::isThree).isEmpty();
        if (target.isEmpty() || imported.equals(wanted) || kept || numbers(imported).isEmpty()) {
            return imported;
        }
        leftOut.add(LeftOut.of(unknown ? "The schema " + imported + ": " + target.get().name() + " does not support it; " + wanted + " is used instead."
                : "The schema " + imported + " is changed to " + wanted + "."));
        return wanted;
    }

    /// The configuration in the words of the target.
    Optional<Upgrade> upgrade(XmlElement configuration) {
        return target.map(version -> {
            Upgrade today = newer(FIRST_OF_TODAY, imported) ? Upgrade.to30(configuration) : Upgrade.none(configuration);
            Upgrade named = today.then(each -> Upgrade.withOptionsOf(PacemakerVersion.parse(version.name()), each));
            return version.isThree() ? named.then(Upgrade::to40) : named;
        });
    }

    /// The same with the names of roles that the schema lists: what was added to an old import has those of today.
    Upgrade valid(Upgrade upgrade) {
        return newer(DEFAULT, attributes.getOrDefault("validate-with", DEFAULT)) ? upgrade.then(Upgrade::withFormerRoles) : upgrade;
    }

    /// compares dotted numbers, with a common prefix of letters
    private static boolean newer(String version, String than) {
        List<Integer> left = numbers(version);
        List<Integer> right = numbers(than);
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            int order = left.get(i).compareTo(right.get(i));
            if (order != 0) {
                return order > 0;
            }
        }
        return false;
    }

    private static List<Integer> numbers(String version) {
        return Pattern.compile("\\d{1,9}").matcher(version).results().map(match -> Integer.valueOf(match.group())).toList();
    }

    XmlElement around(XmlElement configuration) {
        return new XmlElement("cib", attributes, List.of(configuration, new XmlElement("status", Map.of(), List.of())));
    }
}
