package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.advice.cure.DraftCase.finished;
import static org.quorate.advice.cure.DraftCase.read;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.model.Design;
import org.quorate.model.Pdu;
import org.quorate.model.edit.Assumed;

/// A plan corrects a wrong connection before it monitors a path or buys hardware.
class RepluggingTest {

    private static final String SECOND_PORT = "172.24.2.2}\n        - {network: front, through: west}";

    @Test
    void aBondOnOneSwitchHasOneCableMoved() throws IOException {
        Design draft = read("tannery", SECOND_PORT, SECOND_PORT.replace("west", "east"));

        assertThat(finished(draft).topology()).isEqualTo(read("tannery").topology());
    }

    @Test
    void anInventedPingTargetIsAssumedAndItsDangerIsStated() throws IOException {
        Advice advice = Advise.first(read("tannery", SECOND_PORT, "172.24.2.2}"));

        assertThat(advice.edit().assumed()).containsExactly(new Assumed("ping target", "172.24.2.4"));
        assertThat(advice.price().notes()).singleElement().asString().contains("ping-front", "on all nodes");
    }

    @ParameterizedTest
    @CsvSource({"blue, red", "red, blue"})
    void pdusOnTheWrongFeedAreMoved(String right, String wrong) throws IOException {
        Design draft = read("tannery", "feed: " + right, "feed: " + wrong);

        assertThat(finished(draft).topology()).isEqualTo(read("tannery").topology());
    }

    @Test
    void aSecondSupplyUsesAPduThatIsMoved() throws IOException {
        Design draft = read("tannery", "feed: blue", "feed: red", ", {name: blue, site: barn, letter: B}", "",
                ", {source: blue1, outlet: 9}", "", ", {source: blue2, outlet: 9}", "");

        assertThat(finished(draft).topology().all(Pdu.class)).hasSize(6);
    }

    @Test
    void anObjectThatLosesPowerDuringTheMoveIsNamed() throws IOException {
        Design draft = read("tannery", "feed: blue", "feed: red", "{source: red2, outlet: 9}, ", "");

        assertThat(Advise.first(draft).price().notes()).singleElement().asString().contains("Shut down west", "blue2");
    }

    @Test
    void aNewFeedUsesThePdusThatExist() throws IOException {
        Design draft = read("tannery", "feed: blue", "feed: red", ", {name: blue, site: barn, letter: B}", "");

        assertThat(Advise.first(draft).price().purchases()).containsExactly("1 power feed");
    }
}
