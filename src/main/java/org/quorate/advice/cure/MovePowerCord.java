package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;

/// Moves the only power cord of a host, switch or array to an existing source, if another one of its kind loses power with it.
/// [SecondFeed] moves one of several cords.
final class MovePowerCord implements Cure {

    private static final int MOST_OF_A_KIND = 2;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Equipment> dark = SecondFeed.withoutPower(trouble);
        List<Candidate> candidates = new ArrayList<>();
        for (Class<? extends Equipment> kind : List.of(Switch.class, SharedStorage.class, Host.class)) {
            List<Equipment> alike = dark.stream().filter(kind::isInstance).toList();
            alike.stream().skip(1).filter(each -> each.supplies().size() == 1).limit(MOST_OF_A_KIND)
                    .forEach(each -> moving(each, trouble).ifPresent(candidates::add));
        }
        return candidates;
    }

    private static Optional<Candidate> moving(Equipment equipment, Trouble trouble) {
        Source source = Source.in(equipment.place(), equipment, equipment.supplies(), trouble);
        if (source.added().isPresent()) {
            return Optional.empty();
        }
        Equipment moved = equipment.withSupplies(List.of(new PowerSupply(Optional.of(source.id()), Optional.empty())));
        String label = "Move the power cord of %s to %s".formatted(equipment.name(), source.name());
        return Optional.of(new Candidate(Edit.put(label, moved), Optional.of(equipment.id()), Effort.RECABLING)
                .needing("%s is off while its only cord is moved.".formatted(equipment.name())));
    }
}
