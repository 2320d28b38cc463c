package org.quorate.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesignNamesTest {

    @ParameterizedTest
    @CsvSource({"LINUX, *.yaml", "WINDOWS, *.quorate", "MACOS, *.quorate"})
    void dialogsAcceptEveryExtensionAndPreferTheAssociatedOne(OperatingSystem system, String preferred) {
        assertThat(DesignNames.patterns(system)).startsWith(preferred).containsExactlyInAnyOrder("*.yaml", "*.yml", "*.quorate");
    }

    @ParameterizedTest
    @CsvSource({"shop.quorate, true", "SHOP.YAML, true", "shop.yaml.bak, false"})
    void onlyTheLastExtensionCounts(String name, boolean isDesign) {
        assertThat(DesignNames.matches(name)).isEqualTo(isDesign);
    }
}
