package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.export.formats.Exporters;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;

/// A partial export of a node includes the node's fencing, or warns that it does not.
class NodeFencingTest {
    private static Design design() {
        return Designs.cluster().named("shop").nodes(2).links(1).fenceEach().host("far").remote("far").machine("far", "far")
                .entry("far", "cpu", "4")
                .fence("bmc", "fence_ipmilan", "far").fence("pdu", "fence_apc", "far", "near").location("bmc", "far", "-INFINITY")
                .level("far", 1, "bmc").level("far", 2, "pdu").remote("near").remote("bare").guest("vm", "guest").resource("web")
                .confine("web", "far").design();
    }

    private static ElementId id(Design design, String name) {
        return design.topology().named(Primitive.class, name).orElseThrow().id();
    }

    private static List<String> needs(String name) {
        Design design = design();
        return Needs.of(design.topology(), List.of(id(design, name))).stream().map(id -> design.topology().find(id).orElseThrow().name())
                .toList();
    }

    private static ExportResult export(String format, Design design, List<ElementId> selected) {
        return Exporters.named(format).orElseThrow().export(design, ExportOptions.DEFAULT.withSelect(selected));
    }

    private static Stream<String> warnings(ExportResult result) {
        return result.leftOut().stream().map(LeftOut::message);
    }

    @Test
    void aNodeNeedsItsDevicesAndLevelsAndNoOthers() {
        assertThat(needs("web")).contains("far", "bmc", "pdu", "loc-bmc-far", "fl-far-1", "fl-far-2").doesNotContain("fence-node1", "near");
        assertThat(needs("near")).containsExactlyInAnyOrder("near", "pdu");
        assertThat(needs("vm")).containsExactly("vm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "crmsh", "pcs"})
    void aFragmentWithoutTheFencingWarns(String format) {
        Design design = design();
        List<ElementId> far = List.of(id(design, "far"));
        assertThat(warnings(export(format, design, far))).first().asString()
                .startsWith("This export omits the fencing of far: bmc, pdu, fl-far-1 and fl-far-2.");
        assertThat(warnings(export(format, design, Needs.of(design.topology(), far)))).noneMatch(warning -> warning.contains("fenc"));
        assertThat(warnings(export(format, design, List.of(id(design, "bare"))))).first().asString().startsWith("bare has no fence device");
    }

    /// The window selects a node together with its host.
    @Test
    void theHostOfAnExportedNodeIsNotReportedAsLeftOut() {
        Design design = design();
        ElementId host = design.topology().named(Host.class, "far").orElseThrow().id();
        ExportResult result = export("cib", design, Needs.of(design.topology(), List.of(host, id(design, "far"))));

        assertThat(result.leftOut()).isEmpty();
        assertThat(result.text()).contains("<fencing-level", "class=\"stonith\"", "name=\"cpu\"");
    }
}
