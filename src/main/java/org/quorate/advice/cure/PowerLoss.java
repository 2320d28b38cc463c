package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.PowerSupply;
import org.quorate.simulate.fencing.PowerSources;

/// The objects that are down because all their power supplies are, and the sources that they could use instead.
record PowerLoss(List<Equipment> down, PowerSources sources, Trouble trouble) {

    /// Empty if everything has power.
    static Optional<PowerLoss> in(Trouble trouble) {
        List<Equipment> down = trouble.topology().all(Equipment.class).filter(each -> hasLostPower(each, trouble)).toList();
        return down.isEmpty() ? Optional.empty() : Optional.of(new PowerLoss(down, new PowerSources(trouble.facts()), trouble));
    }

    private static boolean hasLostPower(Equipment equipment, Trouble trouble) {
        List<PowerSupply> supplies = equipment.supplies();
        IntPredicate works = i -> trouble.works(supplies.get(i).source()) && trouble.outage().works(Part.supply(equipment.id(), i + 1));
        return !trouble.outage().works(equipment.id()) && trouble.works(equipment.place()) && !supplies.isEmpty()
                && IntStream.range(0, supplies.size()).noneMatch(works);
    }

    /// Returns the name of a working source within reach that shares no feed with the present ones of an object.
    Optional<String> otherSource(Equipment equipment) {
        return sources.independent(equipment, trouble.outage()::works).map(Element::name);
    }
}
