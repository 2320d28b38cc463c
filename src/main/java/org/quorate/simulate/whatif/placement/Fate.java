package org.quorate.simulate.whatif.placement;

import java.util.Optional;
import org.quorate.simulate.schedule.BundleReplica;

/// What becomes of a resource instance.
///
/// @param from   where it ran; empty: nowhere
/// @param to     where it runs afterwards; empty: nowhere
/// @param reason empty when nothing has to be said
/// @param role   whether it is promoted
/// @param replica the bundle replica that it is a part of, if that is lost as a whole
public record Fate(String instance, Optional<String> from, Optional<String> to, Turn turn, Optional<FateReason> reason, Promotion role,
        Optional<BundleReplica> replica) {

    Fate(String instance, Optional<String> from, Optional<String> to, Turn turn, Optional<FateReason> reason) {
        this(instance, from, to, turn, reason, Promotion.NEVER, Optional.empty());
    }

    Fate with(Turn other, Optional<FateReason> why, Promotion promotion) {
        return new Fate(instance, from, to, other, why, promotion, replica);
    }

    Fate partOf(BundleReplica lost) {
        return new Fate(instance, from, to, turn, reason, role, Optional.of(lost));
    }

    /// Whether text for people lists it. The container of a lost replica represents the address, the connection and the service.
    public boolean isListed() {
        return replica.map(lost -> lost.container().equals(instance)).orElse(true);
    }

    /// Returns its name for people: that of its lost replica, or else of the instance.
    public String label() {
        return replica.map(BundleReplica::label).orElse(instance);
    }

    /// Returns the same without the number of a clone instance.
    public String resourceLabel() {
        return replica.map(BundleReplica::label).orElseGet(this::resource);
    }

    /// The reason in words; empty when nothing has to be said.
    public String why() {
        return reason.map(FateReason::text).orElse("");
    }

    /// Whether it is dead and counts as running.
    boolean isUnnoticed() {
        return reason.filter(why -> why instanceof FateReason.Unnoticed || why instanceof FateReason.LeftBlocked
                || why instanceof FateReason.LossIgnored).isPresent();
    }

    /// Whether it has to be promoted: it was not, or it does not run on as it did.
    public boolean isPromotedAnew() {
        return role.after() && (turn != Turn.KEPT || !role.before());
    }

    /// The resource's name, without the instance's number.
    public String resource() {
        int colon = instance.indexOf(':');
        return colon < 0 ? instance : instance.substring(0, colon);
    }
}
