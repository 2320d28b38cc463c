package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.simulate.fencing.PowerSources;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Moves power cords to existing sources: one of several cords, or the only cord of an object that loses power with another of its kind.
final class MovePowerCord implements Cure {

    private static final int MOST_OF_A_KIND = 2;
    private static final int NAMED = 3;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.powerLoss().map(MovePowerCord::candidates).orElse(List.of());
    }

    private static List<Candidate> candidates(PowerLoss loss) {
        Trouble trouble = loss.trouble();
        List<Equipment> down = loss.down();
        PowerSources sources = loss.sources();
        List<Candidate> candidates = new ArrayList<>();
        // Every object with all its cords on one feed has the same weakness.
        List<Equipment> several = trouble.topology().all(Equipment.class)
                .filter(each -> each.supplies().size() > 1 && (down.contains(each) || isOnOneFeed(each, sources)))
                .filter(each -> loss.otherSource(each).isPresent()).toList();
        if (several.stream().anyMatch(down::contains)) {
            String label = "Connect one power supply of %s to %s".formatted(Ranges.of(several.stream().map(Element::name).toList()),
                    Names.listed(several.stream().flatMap(each -> loss.otherSource(each).stream()).distinct().toList(), NAMED));
            candidates.add(new Repowering(trouble, several, List.of()).candidate(label, Effort.RECABLING));
        }
        movingPdus(loss).ifPresent(candidates::add);
        for (Class<? extends Equipment> kind : List.of(Switch.class, SharedStorage.class, Host.class)) {
            List<Equipment> single = down.stream().filter(kind::isInstance).skip(1)
                    .filter(each -> each.supplies().size() == 1 && loss.otherSource(each).isPresent()).limit(MOST_OF_A_KIND).toList();
            for (Equipment equipment : single) {
                String label = "Move the power cord of %s to %s".formatted(equipment.name(), loss.otherSource(equipment).orElseThrow());
                candidates.add(new Repowering(trouble, List.of(), List.of(equipment)).candidate(label, Effort.RECABLING));
            }
        }
        return candidates;
    }

    /// Moves the cord of a PDU, if objects have two PDUs on one feed and their site has another feed.
    private static Optional<Candidate> movingPdus(PowerLoss loss) {
        Trouble trouble = loss.trouble();
        PowerSources sources = loss.sources();
        List<Equipment> users = loss.down().stream().filter(each -> isOnOneFeed(each, sources) && loss.otherSource(each).isEmpty())
                .filter(each -> sources.independentFeed(each, trouble.outage()::works)
                        .flatMap(feed -> Repowering.movedPdu(each, feed, sources, trouble.topology())).isPresent()).toList();
        if (users.isEmpty()) {
            return Optional.empty();
        }
        String label = "Connect one PDU of %s to another power feed".formatted(Ranges.of(users.stream().map(Element::name).toList()));
        return Optional.of(new Repowering(trouble, users, List.of()).candidate(label, Effort.RECABLING));
    }

    private static boolean isOnOneFeed(Equipment equipment, PowerSources sources) {
        return sources.origins(equipment).size() == 1 && equipment.supplies().stream().allMatch(supply -> supply.source().isPresent());
    }
}
