package org.quorate.rules.resources;

import java.util.Optional;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.model.Primitive;

/// The addresses that resources bring up on their node.
final class FloatingAddress {

    private FloatingAddress() {
    }

    /// The address in one form; empty: it brings none.
    static Optional<String> of(Facts facts, Primitive primitive) {
        return facts.agent(primitive).provided(Asset.ADDRESS).findFirst().map(Addresses::plain);
    }
}
