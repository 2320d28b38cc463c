package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// OPS-09 reports a spelling exactly if the schema of the real Pacemaker rejects it.
class SchemaSpellingsTest {

    private static final String CIB =
            """
                    <cib validate-with="pacemaker-3.7" epoch="0" num_updates="0" admin_epoch="0">
                    <configuration><crm_config/><nodes/><resources>
                    <template id="t" class="lsb" type="t">
                      <operations><op id="o0" name="stop" interval="0" enabled="@template"/></operations></template>
                    <primitive id="a" class="lsb" type="a">
                      <meta_attributes id="m"><nvpair id="n" name="is-managed" value="@meta"/></meta_attributes>
                      <operations>
                        <op id="o" name="monitor" interval="9" enabled="@enabled" record-pending="@pending" on-fail="@fail"/></operations>
                    </primitive>
                    <primitive id="b" class="lsb" type="b"/>
                    <bundle id="c"><podman image="i"/><network control-port="3121" add-host="@host"/></bundle>
                    </resources><constraints>
                    <rsc_order id="x" first="a" then="b" symmetrical="@symmetrical" require-all="@all" kind="@kind"/>
                    <rsc_order id="y"><resource_set id="s" sequential="@sequential" require-all="@set" role="@role">
                      <resource_ref id="a"/><resource_ref id="c"/></resource_set></rsc_order>
                    </constraints></configuration><status/></cib>""";
    private static final String FLAGS = "true false 1 0 no yes on True";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"template," + FLAGS, "meta," + FLAGS, "enabled," + FLAGS, "pending," + FLAGS, "host," + FLAGS, "symmetrical," + FLAGS,
            "all," + FLAGS, "sequential," + FLAGS, "set," + FLAGS, "fail, block Block", "kind, Optional optional", "role, Started started"})
    void agreesWithCrmVerify(String place, String values) throws Exception {
        for (String value : values.split(" ")) {
            String cib = CIB.replace("@" + place, value).replace("@fail", "stop").replace("@kind", "Mandatory").replace("@role", "Started")
                    .replaceAll("@\\w+", "true");
            Files.writeString(folder.resolve("cib.xml"), cib);
            Design design = Importer.read(List.of(new NamedText("cib.xml", cib)), false).design();

            boolean isRejected = RealTool.require("crm_verify").run(folder, "-V", "-x", "cib.xml").said().contains("did not pass schema");

            assertThat(new Ops09NumbersOfPacemaker().check(Facts.of(design.topology()))).as(value).hasSize(isRejected ? 1 : 0);
        }
    }
}
