package org.quorate.export.change;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;

class ValueChangeTest {

    @Test
    void whatOneDesignMarksAsASecretIsNotShownOfTheOther() {
        Design open = Designs.cluster().resource("db").param("db", "pin", "hunter2").design();
        Design marked = Designs.cluster().resource("db").param("db", "pin", "QUORATE-SECRET(pin)").design();

        assertThat(Differences.between(open, marked).toString()).contains("(secret)").doesNotContain("hunter2");
        assertThat(Differences.between(marked, open).toString()).contains("(secret)").doesNotContain("hunter2");
    }
}
