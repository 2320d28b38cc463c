package org.quorate.designfile.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScalarTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"e", "E5", "e-3", "y", "Yes", "n", "NO", "null", "True", "false", "on", "Off", "_", "_1", "0x1f", "1e3", ""})
    void aNameThatYamlCouldMisreadIsQuoted(String name) {
        assertThat(ScalarText.key(name)).isEqualTo('"' + name + '"');
    }

    @ParameterizedTest
    @ValueSource(strings = {"edge", "e1-a", "yew", "node1", "two_node", "fence-1", "oak", "web"})
    void anyOtherNameIsPlain(String name) {
        assertThat(ScalarText.key(name)).isEqualTo(name);
    }
}
