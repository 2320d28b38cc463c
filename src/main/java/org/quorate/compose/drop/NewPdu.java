package org.quorate.compose.drop;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.fencing.PowerSources;

/// Creates a PDU like an existing one, in the same rack.
public final class NewPdu {

    private static final Pattern FIRST_LETTER = Pattern.compile("(?<![A-Za-z])[aA](?![A-Za-z])");

    private NewPdu() {
    }

    /// The new PDU has the size and the management network of its peer. It gets the next free address if the peer has one.
    ///
    /// @param feed empty if the design does not specify feeds
    public static Offer beside(Draft draft, Pdu peer, Optional<PowerFeed> feed) {
        Fresh fresh = draft.fresh();
        String name = feed.flatMap(PowerFeed::letter).map(letter -> withLetter(peer.name(), letter)).filter(fresh::isFree)
                .orElseGet(() -> fresh.next(draft.all(Pdu.class).map(Pdu::name), "pdu-2"));
        Optional<String> known = peer.address().or(() -> new PowerSources(draft.facts()).device(peer.id()).flatMap(FenceDevice::address));
        // No address follows a host name, so the PDU is then reached by its own name.
        Optional<String> address = known.map(present -> fresh.address(List.of(present)).orElse(name));
        Optional<Port> port = peer.port().map(own -> new Port(own.network(), own.through(), own.address().flatMap(_ -> address)));
        Pdu pdu = new Pdu(fresh.id(Pdu.class, name), name, peer.rack(), feed.map(PowerFeed::id), address, port, peer.outlets(), peer
                .amperes());
        return Offer.adding("Add PDU " + name, name + " becomes a PDU like " + peer.name(), List.of(pdu))
                .assuming(address.map(each -> new Assumed("PDU address", "%s for %s".formatted(each, name), List.of(name))).stream()
                        .toList());
    }

    /// Turns `pdu-a1` into `pdu-b1`.
    private static String withLetter(String name, String letter) {
        return FIRST_LETTER.matcher(name).replaceFirst(
                found -> Matcher.quoteReplacement(found.group().equals("a") ? letter.toLowerCase(Locale.ROOT) : letter));
    }
}
