package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Bundle;
import org.quorate.model.Foreign;
import org.quorate.rules.RuleVerdict;

class Res66StateStaysWithTheHostTest {

    private final Res66StateStaysWithTheHost rule = new Res66StateStaysWithTheHost();

    private static Designs bundled(String agent) {
        Bundle.StorageMapping data =
                new Bundle.StorageMapping(Optional.empty(), Optional.of("/data"), Optional.empty(), Optional.of("/data"),
                        Optional.empty());
        return Designs.cluster().nodes(3).resource("db", agent)
                .with(new Bundle(Designs.id("box"), "box", Optional.empty(), new Bundle.Container("podman", Map.of("image", "db")),
                        Optional.empty(), Optional.of(new Bundle.Storage(Optional.empty(), List.of(data))), Optional.of("db"), List.of(),
                        List.of(), Foreign.NONE));
    }

    @Test
    void theStateMovesWithTheContainer() {
        RuleVerdict.of(rule, bundled("ocf:heartbeat:redis")).about("db", "box").everyFixRemoves();
    }

    @Test
    void theAgentKeepsNoState() {
        RuleVerdict.of(rule, bundled("ocf:heartbeat:apache")).findsNothing();
    }
}
