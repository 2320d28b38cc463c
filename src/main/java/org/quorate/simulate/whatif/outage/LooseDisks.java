package org.quorate.simulate.whatif.outage;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.model.Elements;
import org.quorate.model.NaturalId;
import org.quorate.model.SharedStorage;

/// The disks of sbd that are on no storage of the design, as after an import.
public final class LooseDisks {

    private LooseDisks() {
    }

    /// Facts in which those that events name by their paths can fail: each is a storage of its own, called by its path.
    public static Facts in(Facts facts, Collection<String> events) {
        List<String> named = facts.sbd().disks().value().orElse(List.of()).stream()
                .filter(disk -> events.stream().anyMatch(event -> event.equals(disk) || event.endsWith(":" + disk)))
                .filter(disk -> FenceAvailability.of(facts).storage(disk).isEmpty()).toList();
        Elements elements = facts.topology().elements();
        for (String disk : named) {
            elements = elements.with(new SharedStorage(NaturalId.free(elements, SharedStorage.class, disk), disk, Optional.empty(),
                    Optional.empty(), List.of(new SharedStorage.Lun("sbd", Optional.of(disk), Optional.empty(), List.of(), List.of(),
                            Optional.empty())), List.of(),
                    List.of()));
        }
        return named.isEmpty() ? facts : Facts.of(facts.topology().withElements(elements), facts.observed());
    }
}
