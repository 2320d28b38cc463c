package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.copying.Copying;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.edit.DirectCables;
import org.quorate.model.edit.Edit;

/// Checks that a direct cable is saved with both ends, and that no edit leaves one end behind.
class DirectCableFileTest {

    private static final ElementId RING = new ElementId("ring");
    private static final String UNCABLED = """
            quorate: 1
            topology:
              networks: [{name: ring, purpose: cluster}]
              hosts:
                - {name: a, ports: [{network: ring, address: 10.0.0.1}]} # the left one
                - {name: b, ports: [{network: ring, address: 10.0.0.2}]}
                - {name: c}
            """;

    private static Design parsed(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text).design();
    }

    private static Host host(Design design, String name) {
        return design.topology().named(Host.class, name).orElseThrow();
    }

    private static Design cabled(Design design, String one, String other) {
        return DirectCables.connect(host(design, one), host(design, other), RING).apply(design);
    }

    private static Design saved(Design design, Edit edit) throws UnusableFileException {
        return parsed(DesignText.print(Consequences.added(edit, design, _ -> true, same -> same).apply(design), Comments.NONE));
    }

    @Test
    void aCableIsSavedAndRemovedInPlace(@TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.writeString(folder.resolve("pair.yaml"), UNCABLED);
        DesignText.Parsed old = DesignFile.read(file);
        DesignFile.write(file, cabled(old.design(), "a", "b"), old.comments());

        assertThat(Files.readString(file)).startsWith("quorate: 9\n").contains("through: a", "through: b", "# the left one");
        assertThat(folder.resolve("pair.yaml.v1.bak")).hasContent(UNCABLED);
        DesignText.Parsed raised = DesignFile.read(file);
        Design uncabled = DirectCables.disconnect(DirectCable.all(raised.design().topology()).getFirst()).apply(raised.design());
        assertThat(DesignText.write(uncabled, raised.comments())).isEqualTo(UNCABLED.replace("quorate: 1", "quorate: 9"));
    }

    @Test
    void aMeshAndABondGetNewPorts() throws UnusableFileException {
        Design mesh = cabled(cabled(cabled(cabled(parsed(UNCABLED), "a", "b"), "c", "b"), "a", "c"), "b", "a");

        assertThat(DirectCable.all(mesh.topology())).map(cable -> cable.ends().stream().map(end -> end.host().name() + end.number())
                .toList())
                .containsExactly(List.of("a1", "b1"), List.of("a2", "c2"), List.of("a3", "b3"), List.of("b2", "c1"));
    }

    @Test
    void aRenamedHostKeepsItsCable() throws UnusableFileException {
        Design pair = cabled(parsed(UNCABLED), "a", "b");

        assertThat(DirectCable.all(saved(pair, Edit.rename(host(pair, "a").id(), "z")).topology())).hasSize(1);
    }

    @Test
    void anEditOfOneEndUnplugsTheOther() throws UnusableFileException {
        Design pair = cabled(parsed(UNCABLED), "a", "b");
        Host a = host(pair, "a");
        Host uncabled = host(parsed(UNCABLED), "b");

        assertThat(host(saved(pair, Edit.remove("", List.of(a.id()))), "b")).isEqualTo(uncabled);
        assertThat(host(saved(pair, Edit.put("", a.withPorts(List.of()))), "b")).isEqualTo(uncabled);
    }

    @Test
    void onlyACopyOfBothHostsHasACable() throws UnusableFileException {
        Design pair = cabled(parsed(UNCABLED), "a", "b");
        ElementId a = host(pair, "a").id();
        Design one = saved(pair, Copying.duplicate(pair, List.of(a), Design.EMPTY).orElseThrow().edit());
        Design both = saved(pair, Copying.duplicate(pair, List.of(a, host(pair, "b").id()), Design.EMPTY).orElseThrow().edit());

        assertThat(DirectCable.all(one.topology())).isEqualTo(DirectCable.all(pair.topology()));
        assertThat(DirectCable.all(both.topology())).hasSize(2).containsAll(DirectCable.all(pair.topology()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a | Port 1 of a is cabled to a itself. Specify a switch or another host in through.
            x | through refers to x, but no switch or host has that name.
            b | Port 1 of a is cabled to b, but b has no port for that cable. Add {network: ring, through: a} to the ports of b
            """)
    void aBadCableIsRefusedAtItsLine(String peer, String message) {
        String text = UNCABLED.replace("address: 10.0.0.1", "through: " + peer);

        assertThat(catchThrowableOfType(UnusableFileException.class, () -> parsed(text)).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(5);
            assertThat(problem.message()).startsWith(message);
        });
    }
}
