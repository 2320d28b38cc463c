package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;

class NewFeedTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");

    private ElementId unit(String name) {
        return design.topology().named(Pdu.class, name).orElseThrow().id();
    }

    @Test
    void theNextLetterOfTheSiteFeedsAllThatAreSelected() {
        List<ElementId> units = List.of(unit("pdu-a1"), unit("pdu-b1"));
        Design after = NewFeed.of(design, Facts.of(design.topology()), units).orElseThrow().apply(design);
        PowerFeed feed =
                after.topology().all(PowerFeed.class).filter(each -> design.topology().find(each.id()).isEmpty()).findFirst().orElseThrow();
        assertThat(feed.letter()).contains("C");
        assertThat(feed.site()).isEqualTo(design.topology().all(PowerFeed.class).findFirst().orElseThrow().site());
        assertThat(after.topology().all(Pdu.class).filter(each -> each.feed().equals(java.util.Optional.of(feed.id()))).map(Pdu::id))
                .isEqualTo(units);
    }

    @Test
    void nothingElseDrawsFromAFeedOfItsOwn() {
        ElementId host = design.topology().all(Host.class).findFirst().orElseThrow().id();
        assertThat(NewFeed.of(design, Facts.of(design.topology()), List.of(host))).isEmpty();
    }
}
