package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.simulate.fencing.PowerSources;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Connects the hosts, the switches or the arrays that have lost power to a second feed that their site already has.
final class SecondSupply implements Cure {

    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.powerLoss().map(SecondSupply::candidates).orElse(List.of());
    }

    private static List<Candidate> candidates(PowerLoss loss) {
        Trouble trouble = loss.trouble();
        List<Equipment> down = loss.down();
        PowerSources sources = loss.sources();
        List<Candidate> candidates = new ArrayList<>();
        for (Class<? extends Equipment> kind : List.of(Host.class, Switch.class, SharedStorage.class)) {
            Map<Equipment, String> targets = new LinkedHashMap<>();
            for (Equipment equipment : down.stream().filter(kind::isInstance).toList()) {
                Optional<String> ready = loss.otherSource(equipment);
                // A cord that only has to be moved needs no purchase.
                if (ready.isEmpty() || equipment.supplies().size() == 1) {
                    ready.or(() -> sources.independentFeed(equipment, trouble.outage()::works).map(feed -> "a new PDU on " + feed.name()))
                            .ifPresent(target -> targets.put(equipment, target));
                }
            }
            if (!targets.isEmpty()) {
                String label = "Add a second power supply to %s, connected to %s".formatted(
                        Ranges.of(targets.keySet().stream().map(Element::name).toList()),
                        Names.listed(targets.values().stream().distinct().toList(), NAMED));
                candidates.add(new Repowering(trouble, List.copyOf(targets.keySet()), List.of()).candidate(label,
                        Candidate.Effort.EQUIPMENT));
            }
        }
        return candidates;
    }
}
