package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cib.WithheldValues;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;

/// All values of the samples and blueprints are known to be harmless, so a comparison shows them and an import keeps them.
class NothingWithheldTest {

    @ParameterizedTest
    @MethodSource("org.quorate.template.ShippedGoalsTest#samples")
    void ofASample(Path sample) throws IOException, UnusableFileException {
        assertThat(WithheldValues.texts(DesignText.parse(sample.toString(), Files.readString(sample)).design().topology())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("org.quorate.blueprint.BundledBlueprintsTest#combinations")
    void ofABlueprint(Combination combination) throws Exception {
        assertThat(WithheldValues.texts(combination.create(Map.of()).design().topology())).isEmpty();
    }
}
