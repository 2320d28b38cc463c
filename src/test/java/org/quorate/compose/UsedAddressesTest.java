package org.quorate.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.AgentName;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Template;

class UsedAddressesTest {

    @Test
    void theAddressOfAGuestNodeIsUsedIfOnlyATemplateHasIt() {
        List<NvSet> meta = List.of(NvSet.of(Nv.of("remote-addr", "192.0.2.77")));
        Template template = new Template(Designs.id("guests"), "guests", AgentName.ocf("heartbeat", "VirtualDomain"), Optional.empty(),
                List.of(), meta, List.of(), Operations.NONE, Foreign.NONE);

        assertThat(Addresses.used(Designs.cluster().nodes(2).with(template).design().topology())).contains("192.0.2.77");
    }
}
