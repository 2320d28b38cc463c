package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.compose.addresses.UnitAddresses;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.TextLaw;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.edit.Edit;

/// An edit in the window changes only the lines of its objects, however the design was written.
class EditedTextLawTest {

    private static final List<String> SAMPLES =
            List.of("two-node-qdevice", "three-node-remotes-guests", "stretched-two-site", "three-nodes-by-hand");

    static Stream<Arguments> seeds() {
        // these remove from and add to lists in brackets that have comments and ranges
        // 12 and 16 take a host out of its defaults
        LongStream rare = LongStream.of(12, 16, 19, 31, 39, 44, 55, 96);
        return LongStream.concat(LongStream.range(0, Long.getLong("quorate.texts", 8)), rare).distinct().boxed()
                .flatMap(seed -> Stream.of(Arguments.of("src/test/resources/fixed-designs", seed), Arguments.of("samples", seed)));
    }

    /// Seed 39 once made this edit; the actions of a seed change with [RandomUser].
    @Test
    void aNodeFollowsTheNewAddressOfItsPort() throws IOException, UnusableFileException {
        DesignText.Parsed text = DesignText.parse("hand.yaml", Files.readString(Path.of("samples/three-nodes-by-hand.yaml")));
        Host host = text.design().topology().named(Host.class, "node2").orElseThrow();
        Port ring0 = host.ports().getFirst();
        List<Port> ports = List.of(new Port(ring0.network(), ring0.through(), Optional.of("10.0.0.77")), host.ports().get(1));
        Design edited = UnitAddresses.keptTogether(Edit.put("Change", host.withPorts(ports))).apply(text.design());

        assertThat(edited.topology().named(ClusterNode.class, "node2").orElseThrow().addresses()).containsExactly("10.0.0.77", "10.0.1.12");
        assertThat(TextLaw.saved(text, edited, "readdress").comments().text()).doesNotContain("addresses:");

        Design unplugged = UnitAddresses.keptTogether(Edit.put("Change", host.withPorts(ports.subList(1, 2)))).apply(text.design());
        assertThat(unplugged.topology().named(ClusterNode.class, "node2").orElseThrow().addresses()).startsWith("10.0.0.12");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachEditIsSavedInPlace(String folder, long seed) throws IOException, UnusableFileException {
        Path file = Path.of(folder, SAMPLES.get((int) seed % SAMPLES.size()) + ".yaml");
        DesignText.Parsed text = TextLaw.byHand(Files.readString(file), seed);
        Bench bench = Bench.of(text.design());
        RandomUser user = new RandomUser(seed, bench);
        for (int i = 0; i < 8; i++) {
            String deed = user.act();
            text = TextLaw.saved(text, bench.design(), deed);
        }
    }
}
