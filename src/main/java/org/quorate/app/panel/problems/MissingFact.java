package org.quorate.app.panel.problems;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.rules.CheckResult;
import org.quorate.rules.MissingData;
import org.quorate.simulate.goal.GoalMiss;

/// A fact without which some rules cannot judge.
///
/// @param reason a sentence that names it
record MissingFact(String reason, List<String> rules, MissingData missing) {

    MissingFact {
        rules = List.copyOf(rules);
    }

    enum Place {
        FILE("Import missing file…"),
        DESIGN("Edit design properties"),
        ADDRESSES("Assign IP addresses…"),
        QUORUM_DEVICE("Edit quorum device"),
        GOALS("Answer in Goals"),
        CLUSTER_GOALS("Edit cluster-wide goals…"),
        HOSTS("Edit hosts");

        private final String words;

        Place(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    /// The component whose field specifies it.
    String field() {
        return switch (missing) {
            case SURVIVAL_GOAL -> "survive";
            case LINK_NETWORKS, ADDRESSES -> "links";
            case SBD_DEVICE, SBD_MSGWAIT, SBD_HEADER, SBD_WATCHDOG_TIMEOUT -> "sbd";
            case POWER_SUPPLIES -> "supplies";
            case WATCHDOGS -> "watchdog";
            case CAPACITY -> "cores";
            case TRANSPORT -> "corosync";
            default -> "place";
        };
    }

    /// Where it can be entered; empty: only the reason describes it.
    Optional<Place> place() {
        if (rules.contains(GoalMiss.RULE)) {
            return Optional.of(Place.GOALS);
        }
        return missing == MissingData.OTHER ? Optional.empty() : Optional.of(placeOfData());
    }

    private Place placeOfData() {
        return switch (missing) {
            case FILE, CLUSTER_PARTS -> Place.FILE;
            case ADDRESSES -> Place.ADDRESSES;
            case QNETD_LOCATION -> Place.QUORUM_DEVICE;
            case SURVIVAL_GOAL -> Place.CLUSTER_GOALS;
            case LINK_NETWORKS, TRANSPORT, SBD_DEVICE, SBD_MSGWAIT, SBD_HEADER, SBD_WATCHDOG_TIMEOUT -> Place.DESIGN;
            default -> Place.HOSTS;
        };
    }

    /// Each fact once, as the rules ask for it first.
    static List<MissingFact> of(CheckResult result) {
        Map<String, List<CheckResult.Unjudged>> byReason = result.unjudged().stream()
                .collect(Collectors.groupingBy(CheckResult.Unjudged::reason, LinkedHashMap::new, Collectors.toList()));
        List<MissingFact> facts = new ArrayList<>();
        byReason.forEach((reason, rules) -> facts
                .add(new MissingFact(reason, rules.stream().map(CheckResult.Unjudged::rule).toList(), rules.getFirst().missing())));
        return facts;
    }
}
