package org.quorate.export.change;

import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Switch;

/// One difference in the hardware of two designs. [HardwareChanges] finds them.
public sealed interface HardwareChange {

    /// Returns the object as the later design has it, unless it is removed.
    Element object();

    /// Returns the change without the doubt of [Unconfirmed].
    default HardwareChange work() {
        return this;
    }

    record Added(PhysicalElement object) implements HardwareChange {}

    record Removed(PhysicalElement object) implements HardwareChange {}

    /// A switch under another id, with the same cables. It has no address that could tell a new switch from a new name.
    record Replaced(Switch object, Switch old) implements HardwareChange {}

    /// @param object hardware, or the quorum device
    record Moved(Element object, ElementId place) implements HardwareChange {}

    /// A network cable that is connected, disconnected, or plugged into another switch.
    record Recabled(PhysicalElement object, Optional<Port> old, Optional<Port> now, boolean isOfBmc) implements HardwareChange {}

    /// The same for a power cord.
    record Repowered(Equipment object, Optional<PowerSupply> old, Optional<PowerSupply> now) implements HardwareChange {}

    /// @param object a machine, or a node that states its memory only as utilization
    /// @param growth in MiB or cores; negative if it shrinks
    record Resized(Element object, boolean isOfMemory, int growth) implements HardwareChange {}

    /// Any other value, or an item of a list such as a volume or an uplink.
    ///
    /// @param key the name of the object's component
    record Altered(PhysicalElement object, String key, Optional<Object> old, Optional<Object> now) implements HardwareChange {}

    /// Something on which the later design relies, and of which the earlier one says nothing. It may be in place already.
    record Unconfirmed(HardwareChange work) implements HardwareChange {

        @Override
        public Element object() {
            return work.object();
        }
    }
}
