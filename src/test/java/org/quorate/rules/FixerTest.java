package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price.Kind;

/// What is applied unasked, and what is not.
class FixerTest {

    private final Fixer fixer = new Fixer(new Checker(RuleCatalogue.standard()));

    @Test
    void whatMayBeMeantIsLeft() {
        Design design = Designs.cluster().nodes(3).fenceEach().totem("secauth", "off").resource("A").resource("B")
                .colocation("A", "B", "0").location("B", "node1", "50").design();
        String[] rules = {"NET-11", "RES-34", "RES-42"};

        Fixer.Fixed fixed = Fixes.apply(design, List.of());

        assertThat(fixed.applied()).extracting(correction -> correction.finding().rule()).doesNotContain(rules);
        assertThat(fixed.open()).extracting(Finding::rule).contains(rules);
    }

    @Test
    void encryptionIsKeptWhereTheTransportCannotCarryIt() {
        Designs udpu = Designs.cluster().nodes(3).links(1).transport("udpu").property("dc-version", "2.1.7-5.el9");

        Design encrypted = Fixes.apply(udpu.totem("crypto_cipher", "aes256").totem("crypto_hash", "sha256").design(), List.of()).design();
        assertThat(encrypted.topology().cluster().corosync().transport()).isEmpty();
        assertThat(encrypted.topology().cluster().corosync().totem()).containsEntry("crypto_cipher", "aes256");
    }

    @Test
    void aMonitorReplacesAnEmptyListOfOperations() throws UnusableFileException {
        Design design = imported("""
                <nodes><node id="1" uname="alder"/></nodes>
                <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><operations/></primitive></resources>""");

        String exported = new CibExporter().export(Fixes.apply(design, List.of("RES-24")).design(), ExportOptions.DEFAULT).text();

        assertThat(exported).contains("monitor").containsOnlyOnce("<operations");
    }

    @Test
    void theNodesOfAnotherStackAreNotRenumberedUnasked() throws UnusableFileException {
        Fixer.Fixed fixed = Fixes.apply(imported("<nodes><node id=\"a\" uname=\"alder\"/></nodes><resources/>"), List.of());

        assertThat(fixed.open()).extracting(Finding::rule).contains("NOD-02");
    }

    @Test
    void aFixThatBreaksAMetGoalIsWithheld() {
        Design design = Designs.cluster().hosts(3).fenceEach().survive(1).resource("ip", "ocf:heartbeat:IPaddr2")
                .param("ip", "ip", "192.0.2.80").resource("web").order("ip", "web").location("web", "node2", "-INFINITY")
                .location("ip", "node3", "-INFINITY").design();

        Fixer.Fixed fixed = Fixes.apply(design, List.of("RES-11"));

        assertThat(fixed.design()).isEqualTo(design);
        assertThat(fixed.unsafe().values()).singleElement().satisfies(prices -> assertThat(prices.getFirst().kind()).isEqualTo(Kind.GOAL));
    }

    private static Design imported(String nodesAndResources) throws UnusableFileException {
        String cib = "<cib validate-with=\"pacemaker-3.0\"><configuration><crm_config/>%s<constraints/></configuration></cib>"
                .formatted(nodesAndResources);
        return Importer.read(List.of(new NamedText("cib.xml", cib)), false).design();
    }

    /// With the name spelled right, the device would switch off one machine for two nodes.
    @Test
    void aRemedyThatHasTheWrongMachineFencedIsWithheld() {
        Design design = Designs.cluster().nodes(2).resource("ipmi", "stonith:fence_ipmilan").param("ipmi", "ip", "192.0.2.50")
                .param("ipmi", "pcmk_host_list", "node1 node02").design();
        List<String> only = List.of("FEN-09");

        Fixer.Fixed asked = fixer.fix(DesignCheck.of(new Checker(RuleCatalogue.standard()), design), only,
                (finding, _) -> Optional.of(finding.fixes().getFirst()));
        assertThat(asked.applied().getFirst().fix().choice()).isFalse();
        assertThat(asked.applied().getFirst().shown()).extracting(Finding::rule).contains("FEN-10");

        Fixer.Fixed unasked = Fixes.apply(design, only);
        assertThat(unasked.design()).isEqualTo(design);
        assertThat(unasked.open()).extracting(Finding::rule).containsExactly("FEN-09");
    }

    @Test
    void theGoalsOfOneResultAreComparedOnce() throws UnusableFileException {
        CheckedDesign checked = DesignCheck.of(new Checker(RuleCatalogue.standard()), imported("""
                <nodes><node id="1" uname="alder"/></nodes>
                <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>"""));
        List<String> calls = new ArrayList<>();
        CheckedDesign start = (CheckedDesign) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {CheckedDesign.class},
                (_, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(checked, arguments);
                });

        assertThat(fixer.fix(start, List.of("RES-24")).applied()).hasSize(1);
        assertThat(calls).containsOnlyOnce("goals");
    }
}
