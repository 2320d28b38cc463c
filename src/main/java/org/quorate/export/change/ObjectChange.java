package org.quorate.export.change;

import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;
import org.quorate.text.Titles;

/// An object that two designs do not have in common, or of which they say different things.
///
/// @param part    where it is configured
/// @param noun    the words before its name: `resource`, `fencing level 1 of`, `host`
/// @param name    empty for an object that a design has only once
/// @param element in the design that has it, the later one first; empty: the cluster as a whole
/// @param values  what differs; of a new object all that it has
public record ObjectChange(Part part, Kind kind, ObjectKey key, String noun, String name, Optional<ElementId> element,
        List<ValueChange> values) {

    public ObjectChange {
        values = List.copyOf(values);
    }

    /// Returns its kind and name: `resource web`.
    public String title() {
        return Titles.full(noun, name);
    }

    /// Whether a value is the name of a new or removed object.
    public boolean isInTitle(ValueChange value) {
        return kind != Kind.CHANGED && value.key().equals(ValueKey.of("name"));
    }

    /// Where something is configured.
    public enum Part {
        /// sites, racks, power, cables, machines: hands change them
        MACHINE_ROOM,
        /// corosync.conf
        COROSYNC,
        /// Pacemaker's configuration
        CIB,
        /// in the design alone: its description, intentions, notes, scenarios, and how it is judged
        DESIGN
    }

    /// What happens to an object.
    public enum Kind {
        ADDED("+"), CHANGED("~"), REMOVED("-");

        private final String sign;

        Kind(String sign) {
            this.sign = sign;
        }

        /// As plans show it.
        public String sign() {
            return sign;
        }
    }
}
