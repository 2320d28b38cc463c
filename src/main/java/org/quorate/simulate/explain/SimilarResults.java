package org.quorate.simulate.explain;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Decides which results of an outcome are one entry, and which come first, for `simulate` and the window.
public record SimilarResults(Facts facts, Outcome outcome) {

    /// Returns a key for [org.quorate.text.Folds], which is equal for resources with similar results.
    public List<?> key(Fate fate) {
        return List.of(fate.turn(), fate.role(), fate.to().isPresent(), fate.reason().map(Object::getClass),
                facts.topology().named(Primitive.class, fate.resource()).map(Primitive::agent),
                outcome.downtime(fate).map(Downtime::isPartial));
    }

    /// Returns a key that is equal for nodes that are fenced in the same way.
    public List<?> key(FencingOutcome fencing) {
        return List.of(fencing.possible(), outcome.isSelfFencing(fencing), outcome.miss(fencing).isPresent(),
                fencing.isReset(), fencing.level(),
                fencing.devices().contains(Fencing.WATCHDOG), facts.nodes().find(fencing.node()).map(Node::kind),
                fencing.attempts().stream().map(each -> each.reason() instanceof FenceFailure.Now now ? now.kind() : each.reason())
                        .toList());
    }

    /// Returns a key that is equal for guest nodes that are fenced in the same way.
    public List<?> key(GuestFencing guest) {
        return List.of(outcome.miss(guest).isPresent(), guest.method());
    }

    /// Puts the resources that stay down first, services before the VMs of guest nodes, and longer downtimes before shorter ones.
    public Comparator<Fate> byImpact(Predicate<Fate> staysDown) {
        return Comparator.comparing((Fate fate) -> !staysDown.test(fate)).thenComparing(this::isGuestVm)
                .thenComparingLong(fate -> -outcome.downtime(fate).map(Downtime::typical).orElse(0L));
    }

    private boolean isGuestVm(Fate fate) {
        return facts.resources().find(fate.resource()).orElse(null) instanceof Primitive vm && vm.guestNode().isPresent();
    }
}
