package org.quorate.rules.network;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.corosync.Encryption;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Net11Encryption extends BuiltInRule {

    private static final Edit ENCRYPT = Remedy.setTotemOption("crypto_cipher", "aes256").then(Remedy.setTotemOption("crypto_hash", "sha256"));
    private static final Edit PLAIN = Remedy.removeTotemOption("crypto_cipher").then(Remedy.removeTotemOption("crypto_hash"))
            .then(Remedy.removeTotemOption("secauth"));

    Net11Encryption() {
        super(declare("NET-11").coverage(Coverage.WARNINGS).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Optional<Encryption> encryption = Encryption.of(facts);
        if (encryption.filter(Encryption::isSaid).isEmpty()) {
            return Stream.empty();
        }
        Optional<String> refusal = encryption.get().refusal(Links.of(facts));
        if (refusal.isPresent()) {
            Problem problem = Problem.of(refusal.get() + ".")
                    .withCase(Links.of(facts).isKnet() ? "no-hash" : "not-knet").at("crypto_cipher").because("Corosync does not start.");
            return Stream.of(Links.of(facts).isKnet() ? problem.fix("Encrypt with aes256 and sha256", ENCRYPT)
                    : problem.fix(Net12LegacyTransport.USE_KNET)
                    .fix("Remove the crypto options", PLAIN));
        }
        return encryption.get().encrypts() || !Links.of(facts).isKnet() ? Stream.empty()
                : Stream.of(Problem.of("Corosync traffic between the cluster nodes is not encrypted.").withCase("unencrypted")
                        .at("crypto_cipher")
                        .because("Anyone on the network can impersonate a cluster node.")
                        .because("Enabling encryption requires the same /etc/corosync/authkey on every node and a full cluster stop.")
                        .choice("Encrypt with aes256 and sha256", ENCRYPT)
                        .as(Severity.WARNING));
    }
}
