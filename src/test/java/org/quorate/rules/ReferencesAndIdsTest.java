package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Compares RES-40 and NOD-12 with crm_verify.
class ReferencesAndIdsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
              <crm_config><cluster_property_set id="options">
                <nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
              <nodes><node id="a" uname="node1"/></nodes>
              <resources>
                <primitive id="a" class="ocf" provider="heartbeat" type="Dummy">
                  <instance_attributes id="set"><nvpair id="pair" name="fake" value="1"/></instance_attributes>
                  <operations id="ops"><op id="monitor" name="monitor" interval="10s"/></operations>
                </primitive>
                <primitive id="b" class="ocf" provider="heartbeat" type="Dummy">
                  <instance_attributes id-ref="set"/><meta_attributes id="meta">
                    <nvpair id-ref="pair"/></meta_attributes><operations id-ref="ops"/>
                </primitive>
              </resources>
              <constraints>
                <rsc_location id="one" rsc="a"><rule id="rule" score="1">
                  <expression id="test" attribute="x" operation="defined"/></rule></rsc_location>
                <rsc_location id="two" rsc="b"><rule id-ref="rule"/></rsc_location>
                <rsc_order id="three"><resource_set id="both"><resource_ref id="a"/>
                  <resource_ref id="b"/></resource_set></rsc_order>
                <rsc_colocation id="four" score="1"><resource_set id-ref="both"/></rsc_colocation>
              </constraints>
              <rsc_defaults><meta_attributes id-ref="meta"/></rsc_defaults>
              <tags><tag id="tag"><obj_ref id="a"/></tag></tags>
              <acls>
                <acl_role id="reader"><acl_permission id="read" kind="read" reference="set"/></acl_role>
                <acl_target id="b"><role id="reader"/></acl_target>
              </acls>
            </configuration><status/></cib>
            """;

    @TempDir
    private Path folder;

    @Test
    void validReferencesAreNoFinding() throws IOException, UnusableFileException {
        assertThat(verified(CIB).exit()).isZero();
        assertThat(findings(CIB)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id-ref="set"     | set    | missing | RES-40
            id-ref="pair"    | pair   | missing | RES-40
            id-ref="ops"     | ops    | missing | RES-40
            id-ref="rule"    | "rule  | "missing | RES-40
            id-ref="both"    | both   | missing | RES-40
            id-ref="meta"    | meta   | missing | RES-40
            reference="set"  | set    | missing | RES-40
            <role id="reader" | reader | missing | RES-40
            id="monitor"     | monitor | pair   | NOD-12
            id="test"        | test   | one     | NOD-12
            id="off"         | off    | read    | NOD-12
            """)
    void whatCrmVerifyRefusesIsAnError(String place, String old, String id, String rule) throws IOException, UnusableFileException {
        String cib = CIB.replace(place, place.replace(old, id));

        assertThat(verified(cib).exit()).isNotZero();
        assertThat(findings(cib)).singleElement().satisfies(finding -> {
            assertThat(finding.rule()).isEqualTo(rule);
            assertThat(finding.message()).contains(id.replace("\"", ""));
        });
    }

    @Test
    void aReferenceToAnotherKindOfElementFindsNothing() throws UnusableFileException {
        assertThat(findings(CIB.replace("id-ref=\"set\"", "id-ref=\"meta\""))).extracting(Finding::rule).containsExactly("RES-40");
    }

    @Test
    void aMissingMemberOfATagIsAnErrorOnlyIfAConstraintUsesTheTag() throws IOException, UnusableFileException {
        String unused = CIB.replace("<obj_ref id=\"a\"/>", "<obj_ref id=\"a\"/><obj_ref id=\"missing\"/>");
        String used = unused.replace("id=\"two\" rsc=\"b\"", "id=\"two\" rsc=\"tag\"");

        assertThat(verified(unused).exit()).isZero();
        assertThat(findings(unused)).extracting(Finding::severity).containsExactly(Severity.WARNING);
        assertThat(verified(used).exit()).isNotZero();
        assertThat(findings(used)).extracting(Finding::severity).containsExactly(Severity.ERROR);
    }

    @Test
    void aMissingContainerIsAnError() throws IOException, UnusableFileException {
        String meta = "<meta_attributes id='m'><nvpair id='p' name='container' value='vm'/></meta_attributes>";
        String cib = CIB.replace("<operations id=", meta + "<operations id=");

        assertThat(verified(cib).exit()).isNotZero();
        assertThat(findings(cib)).extracting(Finding::rule).containsExactly("RES-40");
    }

    private RealTool.Outcome verified(String cib) throws IOException {
        Files.writeString(folder.resolve("cib.xml"), cib);
        return RealTool.require("crm_verify").run(folder, "-x", "cib.xml");
    }

    private static List<Finding> findings(String cib) throws UnusableFileException {
        return CHECKER.check(Importer.read(List.of(new NamedText("cib.xml", cib)), true).design()).findings().stream()
                .filter(finding -> List.of("RES-40", "NOD-12").contains(finding.rule())).toList();
    }
}
