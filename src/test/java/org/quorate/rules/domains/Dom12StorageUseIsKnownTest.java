package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Fix;
import org.quorate.model.SharedStorage;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Dom12StorageUseIsKnownTest {

    private static final SharedStorage SAN = new SharedStorage(Designs.id("san"), "san", Optional.empty(), Optional.empty(),
            List.of(new SharedStorage.Lun("lun", Optional.of("/dev/a"), Optional.empty(), List.of(), List.of(), Optional.empty())), List
                    .of(), List.of());

    private final Dom12StorageUseIsKnown rule = new Dom12StorageUseIsKnown();

    private static Designs mounting(String device) {
        return Designs.cluster().hosts(2).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "device", device);
    }

    @Test
    void aFileSystemIsOnNoVolume() {
        RuleVerdict.of(rule, mounting("/dev/b").with(SAN)).finds(on("fs").ofCase("file-system")).cites("san").everyFixRemoves();
        RuleVerdict.of(rule, mounting("/dev/a").with(SAN)).findsNothing();
    }

    @Test
    void theHardwareHasNoStorage() {
        RuleVerdict.of(rule, mounting("/dev/a").rack("a").place("host1", "a")).finds(on("fs").ofCase("file-system")).offersNothing();
        RuleVerdict.of(rule, mounting("/dev/a")).lacks(MissingData.FAILURE_DOMAINS);
    }

    @Test
    void drbdAndBindMountsNeedNoVolume() {
        RuleVerdict.of(rule, mounting("/dev/drbd0").rack("a").place("host1", "a")).findsNothing();
        RuleVerdict.of(rule, mounting("/srv/data").rack("a").place("host1", "a")).findsNothing();
    }

    @Test
    void nothingUsesTheStorage() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).with(SAN)).finds(on("san").ofCase("unused"));
        RuleVerdict.of(rule, Designs.cluster().hosts(2).with(SAN).sbd("/dev/a")).findsNothing();
    }

    @Test
    void onlyStorageWithAFittingProtocolIsOffered() {
        for (String device : List.of("192.0.2.9:/export", "/dev/b")) {
            Designs design = mounting(device).with(storage("array", "iSCSI")).with(storage("filer", "NFS"));

            assertThat(rule.check(design.facts()).flatMap(problem -> problem.fixes().stream())).map(Fix::label)
                    .containsExactly("Link fs to " + (device.startsWith("/") ? "array" : "filer"));
        }
    }

    private static SharedStorage storage(String name, String protocol) {
        return new SharedStorage(Designs.id(name), name, Optional.empty(), Optional.of(protocol), List.of(), List.of(), List.of());
    }
}
