package org.quorate.app.panel.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class ElementEditsTest {

    @Test
    void aStepIsNamedInTheUsersWords() {
        Design design = Designs.cluster().nodes(2).resource("web").design();
        Primitive web = design.topology().named(Primitive.class, "web").orElseThrow();

        Edit edit = ElementEdits.of(new Forms().of(Primitive.class), List.of(web),
                each -> each.withInstanceAttributes(NvSet.with(each.instanceAttributes(), "port", Optional.of(Value.of("80")))), design);

        assertThat(edit.label()).isEqualTo("Change parameters of web");
    }
}
