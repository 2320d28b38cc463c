package org.quorate.model;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How a design is judged.
///
/// @param waivers    findings that were looked at and accepted
/// @param severities rule id to `error`, `warning`, `info` or `off`, where it differs from the rule's own
/// @param profile    the file with the team's rules and severities, from the folder of the design; empty: the user's own
public record Settings(List<Waiver> waivers, Map<String, String> severities, Optional<String> profile) {

    public static final Settings DEFAULT = new Settings(List.of(), Map.of());

    public Settings {
        waivers = List.copyOf(waivers);
        severities = Ordered.copyOf(severities);
    }

    public Settings(List<Waiver> waivers, Map<String, String> severities) {
        this(waivers, severities, Optional.empty());
    }

    /// @param object the name of the object that the finding is about; empty: all of the rule's findings
    /// @param by     who accepted it; may be empty
    /// @param until  the day on which the finding comes back; empty: never
    /// @param failure for a missed goal, the accepted failure in the words of `simulate`; empty: any
    public record Waiver(String rule, Optional<ElementId> object, String reason, String by, Optional<LocalDate> until, Optional<String> failure) {

        /// Whether it applies to an object. The name `beta` also means the node with the ID `node.beta`.
        public boolean covers(ElementId id) {
            return object.map(written -> id.equals(written) || id.value().substring(id.value().indexOf('.') + 1).equals(written.value()))
                    .orElse(true);
        }

        public Waiver(String rule, Optional<ElementId> object, String reason) {
            this(rule, object, reason, "", Optional.empty(), Optional.empty());
        }

        public boolean hasEnded(LocalDate today) {
            return until.filter(day -> !today.isBefore(day)).isPresent();
        }
    }

    public Settings withWaivers(List<Waiver> newWaivers) {
        return new Settings(newWaivers, severities, profile);
    }
}
