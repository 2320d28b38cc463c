package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportEndingsTest {

    @ParameterizedTest
    @ValueSource(strings = {"firewall", "flows", "csv"})
    void aSheetCanBeCsvOrAWorkbook(String format) {
        assertThat(ExportEndings.mismatch(format, "rules.csv")).isEmpty();
        assertThat(ExportEndings.mismatch(format, "rules.xlsx")).isEmpty();
        assertThat(ExportEndings.mismatch(format, "rules.ods")).get().asString().endsWith("Use the ending .csv or .xlsx.");
    }
}
