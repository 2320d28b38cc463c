package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Net11EncryptionTest {

    private final Net11Encryption rule = new Net11Encryption();

    @Test
    void cipherWithoutHash() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("crypto_cipher", "aes256"))
                .finds(on().ofCase("no-hash").at("crypto_cipher").stating("aes256", "crypto_hash")).everyFixRemoves();
    }

    @Test
    void switchedOff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("crypto_cipher", "none").totem("crypto_hash", "none"))
                .finds(on().ofCase("unencrypted").at("crypto_cipher").as(Severity.WARNING)).everyFixRemoves();
    }

    @Test
    void udpuHasNone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).transport("udpu").totem("crypto_cipher", "aes256").totem("crypto_hash", "sha256"))
                .finds(on().ofCase("not-knet").at("crypto_cipher")).everyFixRemoves();
    }

    @Test
    void whatPcsWrites() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2)).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("crypto_cipher", "aes256").totem("crypto_hash", "sha256")).findsNothing();
    }

    @Test
    void secauthIsShortForBoth() {
        Designs udpu = Designs.cluster().nodes(2).transport("udpu").totem("secauth", "on");
        RuleVerdict.of(rule, udpu).findsNothing();
        RuleVerdict.of(rule, udpu.property("dc-version", "2.1.7-5.el9")).finds(on().ofCase("not-knet").at("crypto_cipher"))
                .everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("secauth", "on")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("secauth", "off"))
                .finds(on().ofCase("unencrypted").at("crypto_cipher").as(Severity.WARNING))
                .everyFixRemoves();
    }
}
