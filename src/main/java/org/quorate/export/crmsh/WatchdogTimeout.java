package org.quorate.export.crmsh;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.values.Durations;
import org.quorate.cib.XmlElement;
import org.quorate.fencing.SbdDefaults;
import org.quorate.finding.LeftOut;
import org.quorate.model.OptionHistory;
import org.quorate.model.Topology;

/// Writes the watchdog timeout as crmsh 4.6 and later require it: a positive number of seconds without a unit, or -1. With any other
/// value, crmsh loads nothing.
///
/// Source: crmsh 5.1.0 xmlutil.py (`sanity_check_fencing_watchdog_timeout`), sbd.py (`able_to_set_fencing_watchdog_timeout`)
final class WatchdogTimeout {

    private static final List<String> NAMES = OptionHistory.spellings(SbdDefaults.WAIT_PROPERTY);

    private WatchdogTimeout() {
    }

    /// Returns a set of cluster properties in that form, and adds to the list what it omits.
    static XmlElement inSeconds(XmlElement set, List<LeftOut> leftOut) {
        boolean isDisabled = winningPair(set).flatMap(WatchdogTimeout::seconds).filter(seconds -> seconds == 0).isPresent();
        List<XmlElement> children = new ArrayList<>();
        for (XmlElement child : set.children()) {
            String name = child.attribute("name").orElse("");
            if (!NAMES.contains(name)) {
                children.add(child);
            } else if (isDisabled) {
                String message = name + " is omitted: crmsh refuses 0, which is the default. If the cluster has this property, delete it.";
                leftOut.add(new LeftOut(Optional.empty(), message, false));
            } else {
                children.add(seconds(child).map(seconds -> withValue(child, seconds)).orElse(child));
            }
        }
        return new XmlElement(set.name(), set.attributes(), children);
    }

    /// Explains why crmsh would refuse the timeout, if the exported lines have it.
    static List<String> refusals(Topology topology, List<String> lines) {
        SbdFacts sbd = Facts.of(topology).sbd();
        long needed = 2 * sbd.watchdogTimeout();
        boolean isExported = lines.stream().anyMatch(line -> NAMES.stream().anyMatch(line::contains));
        boolean isShort = sbd.wanted().flatMap(Durations::timeout).filter(millis -> millis > 0 && millis < needed).isPresent();
        if (!isExported || !isShort || topology.cluster().sbd().isEmpty()) {
            return List.of();
        }
        return List.of("Current crmsh will load nothing: %s is %s; expected at least %s (twice SBD_WATCHDOG_TIMEOUT)."
                .formatted(sbd.option(), sbd.wanted().orElseThrow(), Durations.seconds(needed)));
    }

    private static Optional<XmlElement> winningPair(XmlElement set) {
        for (String name : NAMES) {
            for (XmlElement child : set.children()) {
                if (name.equals(child.attributes().get("name"))) {
                    return Optional.of(child);
                }
            }
        }
        return Optional.empty();
    }

    /// Rounds up, because a shorter wait is unsafe. All negative values have the same meaning.
    private static Optional<Long> seconds(XmlElement pair) {
        return pair.attribute("value").flatMap(Durations::timeout).map(millis -> millis < 0 ? -1 : Math.ceilDiv(millis, 1000L));
    }

    private static XmlElement withValue(XmlElement pair, long seconds) {
        Map<String, String> attributes = new LinkedHashMap<>(pair.attributes());
        attributes.put("value", Long.toString(seconds));
        return new XmlElement(pair.name(), attributes, pair.children());
    }
}
