package org.quorate.analysis.corosync;

import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.model.Topology;

/// How corosync 3 protects what it sends, as its options say. A design that says nothing has what pcs writes.
///
/// Source: corosync 3.1 exec/totemconfig.c (`totem_get_crypto`, `totem_config_validate`)
///
/// @param isSaid whether some option speaks of it
/// @param cipher `none`, or what encrypts
/// @param hash   `none`, or what signs
public record Encryption(boolean isSaid, String cipher, String hash) {

    private static final String NONE = "none";

    public static Encryption of(Topology topology) {
        Map<String, String> totem = topology.cluster().corosync().totem();
        boolean on = "on".equals(totem.get("secauth"));
        return new Encryption(totem.containsKey("secauth") || totem.containsKey("crypto_cipher") || totem.containsKey("crypto_hash"),
                totem.getOrDefault("crypto_cipher", on ? "aes256" : NONE), totem.getOrDefault("crypto_hash", on ? "sha256" : NONE));
    }

    /// Empty for Corosync 2, which has other defaults.
    public static Optional<Encryption> of(Facts facts) {
        return facts.software().isCorosync2() ? Optional.empty() : Optional.of(of(facts.topology()));
    }

    public boolean encrypts() {
        return !cipher.equals(NONE);
    }

    public boolean needsKey() {
        return encrypts() || !hash.equals(NONE);
    }

    /// Why corosync does not start with it, in words that can begin a sentence or stand within one.
    public Optional<String> refusal(Links links) {
        if (!links.isKnet()) {
            return needsKey()
                    ? Optional.of("%s does not support encryption, but crypto options are set".formatted(links.transport()))
                    : Optional.empty();
        }
        return encrypts() && hash.equals(NONE) ? Optional.of("crypto_cipher is %s, but no crypto_hash is set".formatted(cipher))
                : Optional.empty();
    }
}
