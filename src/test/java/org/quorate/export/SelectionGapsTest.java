package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.export.formats.Exporters;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

class SelectionGapsTest {

    private final Design design = Designs.cluster().nodes(2).links(1).guest("vm", "guest").guest("vm-idle", "idle").resource("web")
            .confine("web", "guest").resource("vip").colocation("vip", "web", "INFINITY").resource("other").design();

    @ParameterizedTest
    @ValueSource(strings = {"pcs", "cib", "crmsh"})
    void eachFormatNamesTheOmittedServicesOfAGuest(String format) {
        assertThat(export(format, "vm").leftOut()).extracting(LeftOut::message)
                .containsOnlyOnce("This export omits the services on guest: web and vip. Select them to include them.");
        assertThat(export(format, "vm", "vip").leftOut()).extracting(LeftOut::message).noneMatch(text -> text.contains("omits"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs", "cib", "crmsh"})
    void aGuestWithoutAServiceIsExportedWhole(String format) {
        ExportResult result = export(format, "vm-idle");

        assertThat(result.text()).contains("vm-idle", "VirtualDomain");
        assertThat(result.leftOut()).extracting(LeftOut::message).noneMatch(text -> text.contains("omits"));
    }

    private ExportResult export(String format, String... names) {
        List<ElementId> selected = Needs.of(design.topology(), Stream.of(names).map(Designs::id).toList());
        return Exporters.named(format).orElseThrow().export(design, ExportOptions.DEFAULT.withSelect(selected));
    }
}
