package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;

/// Checks that the designs of each release keep their meaning when a change raises their version.
class ReleasedDesignEditsTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases");

    static List<Path> designs() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASES, 2)) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
        }
    }

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text);
    }

    private static void assertCurrent(String text, Design meaning) throws UnusableFileException {
        DesignText.Parsed saved = parsed(text);
        assertThat(saved.version()).isEqualTo(FormatVersion.CURRENT);
        assertThat(saved.design()).isEqualTo(meaning);
    }

    private static Design withAcceptedFinding(Design design) {
        Settings.Waiver waiver = new Settings.Waiver("NET-05", Optional.empty(), "A second switch is ordered.", "", Optional.empty(),
                Optional.empty());
        return design.withSettings(design.settings().withWaivers(List.of(waiver)));
    }

    /// `fix`, `rename` and the window all save in this way.
    @ParameterizedTest
    @MethodSource("designs")
    void anEditChangesNothingElse(Path file) throws IOException, UnusableFileException {
        DesignText.Parsed old = DesignFile.read(file);
        Design edited = withAcceptedFinding(old.design());
        Optional<Primitive> service = edited.topology().all(Primitive.class)
                .filter(resource -> !old.design().topology().isFenceDevice(resource)
                        && !old.design().topology().isRemoteConnection(resource)).findFirst();
        if (service.isPresent()) {
            edited = Edit.rename(service.get().id(), "renamed").apply(edited);
        }

        assertCurrent(DesignText.inPlace(edited, old.comments()).orElseThrow(), edited);
    }

    @ParameterizedTest
    @MethodSource("designs")
    void formattingChangesNoMeaning(Path file) throws IOException, UnusableFileException {
        DesignText.Parsed untidy = parsed(Files.readString(file).replaceFirst("(?m)^quorate: ", "quorate:   "));

        assertCurrent(DesignText.format(untidy), untidy.design());
        assertCurrent(DesignText.expand(untidy), untidy.design());
    }

    @ParameterizedTest
    @MethodSource("designs")
    void aMergeWithAnEditedCopyChangesNothingElse(Path file) throws IOException, UnusableFileException {
        DesignText.Parsed base = DesignFile.read(file);
        DesignText.Parsed ours = parsed(base.comments().text() + "# reviewed\n");
        DesignText.Parsed theirs = parsed(DesignText.write(withAcceptedFinding(base.design()), base.comments()));

        DesignMerge merge = new DesignMerge(base, ours, theirs);

        assertThat(merge.conflicts()).isEmpty();
        assertCurrent(merge.text(Side.OURS), theirs.design());
    }
}
