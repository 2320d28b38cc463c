package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.Relinking;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Scenario;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.VolumeUse;

/// Checks that the values of format 4 are saved, migrated and kept by edits.
class PathKeysTest {

    private static final String TEXT = """
            quorate: 4
            topology:
              sites: [{name: a}, {name: b}, {name: c}]
              siteLinks:
                - {name: line, from: a, to: b, networks: [mgmt, san]}
              networks:
                - {name: mgmt, purpose: management}
                - {name: san, purpose: storage}
              switches:
                - {name: core}
                - {name: edge, uplinks: [core]}
              storage:
                - {name: array, luns: [{name: data, mirrors: [target]}]}
                - {name: target, place: server, luns: [{name: copy}]}
              hosts:
                - {name: server}
            """;

    private static Design design(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text).design();
    }

    private static Design without(String... ids) throws UnusableFileException {
        return Edit.remove("", Stream.of(ids).map(ElementId::of).toList()).apply(design(TEXT));
    }

    private static String printed(Design design) {
        return DesignText.print(design, Comments.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [core]   | [edge]  | edge has an uplink to itself.
            [target] | [array] | The volume is already on array.
            [target] | [copy]  | copy is a volume of target. Specify target instead.
            """)
    void aWrongReferenceIsExplained(String right, String wrong, String message) {
        assertThatThrownBy(() -> design(TEXT.replace(right, wrong))).hasMessageContaining(message);
    }

    @Test
    void aFileOfFormat3TakesAnUnreachableAddress(@TempDir Path folder) throws IOException, UnusableFileException {
        String released = Files.readString(Path.of("src/test/resources/releases/85b3ee16/format-3-keys.yaml"));
        Path file = Files.writeString(folder.resolve("web.yaml"), released);
        DesignText.Parsed old = DesignFile.read(file);
        Scenario gateway = new Scenario("gateway", "", List.of(List.of("unreachable:10.0.0.1")), Scenario.Expectation.NONE);
        Design changed = old.design().withScenarios(Stream.concat(old.design().scenarios().stream(), Stream.of(gateway)).toList());

        DesignFile.write(file, changed, old.comments());

        DesignText.Parsed raised = DesignFile.read(file);
        assertThat(raised.version()).isEqualTo(9);
        assertThat(raised.design()).isEqualTo(changed);
        assertThat(folder.resolve("web.yaml.v3.bak")).hasContent(released);
        assertThat(DesignText.write(old.design(), raised.comments())).isEqualTo(released.replace("quorate: 3", "quorate: 9"));
    }

    @Test
    void aDeletionRemovesOnlyItsOwnReferences() throws UnusableFileException {
        assertThat(without("c")).isEqualTo(design(TEXT.replace(", {name: c}", "")));
        assertThat(printed(without("core", "target", "san"))).contains("networks: [mgmt]")
                .doesNotContain("uplinks", "mirrors");
    }

    @Test
    void aLinkIsDeletedWithItsLastNetwork() throws UnusableFileException {
        assertThat(without("mgmt", "san").topology().all(SiteLink.class)).isEmpty();
    }

    @Test
    void aReconnectedLinkKeepsItsNetworks() throws UnusableFileException {
        Design design = design(TEXT);
        Offer offer = Relinking.end(design, Facts.of(design.topology()), ElementId.of("line"), ElementId.of("b"), ElementId.of("c"))
                .choices().getFirst();

        assertThat(offer.edit().apply(design)).isEqualTo(design(TEXT.replace("to: b", "to: c")));
    }

    @Test
    void aLineBetweenTwoArraysMirrorsAVolume() throws UnusableFileException {
        Design plain = design(TEXT.replace(", mirrors: [target]", ""));
        Offer offer = Linking.of(plain, Facts.of(plain.topology()), ElementId.of("array"), ElementId.of("target")).choices().getFirst();

        assertThat(offer.edit().apply(plain)).isEqualTo(design(TEXT));
    }

    @Test
    void aVolumeThatGetsADeviceKeepsItsMirrors() throws UnusableFileException {
        Design design = design(TEXT);
        SharedStorage array = design.topology().named(SharedStorage.class, "array").orElseThrow();

        assertThat(VolumeUse.withPath(array, Optional.of(array.luns().getFirst()), "/dev/a").apply(design))
                .isEqualTo(design(TEXT.replace("name: data", "name: data, device: /dev/a")));
    }

    @Test
    void renamingChangesTheNodeOfAnEventButNotItsAddress() {
        Scenario scenario = new Scenario("a", "", List.of(List.of("unreachable:2001:db8::1@db8")), Scenario.Expectation.NONE)
                .speakingOf("db8", "n1");

        assertThat(scenario.steps()).containsExactly(List.of("unreachable:2001:db8::1@n1"));
        assertThat(scenario.without(Set.of("db8"))).contains(scenario);
        assertThat(scenario.without(Set.of("n1"))).isEmpty();
    }
}
