package org.quorate.export.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

class ValueChangeTest {

    @Test
    void whatOneDesignMarksAsASecretIsNotShownOfTheOther() {
        Design open = Designs.cluster().resource("db").param("db", "pin", "hunter2").design();
        Design marked = Designs.cluster().resource("db").param("db", "pin", "QUORATE-SECRET(pin)").design();

        assertThat(Differences.between(open, marked).toString()).contains("(secret)").doesNotContain("hunter2");
        assertThat(Differences.between(marked, open).toString()).contains("(secret)").doesNotContain("hunter2");
    }

    @Test
    void norIsWhatTheOtherKeepsOutsideOfItsCib() {
        Design open = Designs.cluster().resource("db").param("db", "pin", "hunter2").design();
        Design outside = Designs.cluster().resource("db").param("db", "pin", "lrm://").design();

        assertThat(Differences.between(open, outside).toString()).contains("(secret)", "lrm://").doesNotContain("hunter2");
    }

    @Test
    void theTokenOfCorosyncIsNoSecret() {
        ValueChange token = new ValueChange(ValueKey.of("totem token"), Optional.of("3000"), Optional.of("5000"));
        assertThat(token.masked(ObjectChange.Part.COROSYNC)).isEqualTo(token);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<meta_attributes>%s</meta_attributes>", "<instance_attributes>%s%<s</instance_attributes>",
            "<instance_attributes score='10'>%s</instance_attributes>", "<instance_attributes><rule score='0'/>%s</instance_attributes>",
            "<operations><op name='monitor' interval='10s'><instance_attributes>%s</instance_attributes></op></operations>"})
    void aSecretIsKnownInEverySet(String set) throws UnusableFileException {
        String xml = "<configuration><resources><primitive id='db' class='lsb' type='db'>%s</primitive></resources></configuration>"
                .formatted(set.formatted("<nvpair name='token' value='hunter2'/>"));
        Design design = Importer.read(List.of(new NamedText("cib.xml", xml)), true).design();

        assertThat(Differences.between(Design.EMPTY, design)).asString().contains("(secret)").doesNotContain("hunter");
    }
}
