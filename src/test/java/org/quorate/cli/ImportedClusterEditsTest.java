package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Renames, fixes and compares a cluster that has a remote node, a guest node and a bundle.
class ImportedClusterEditsTest {

    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
              <nodes>
                <node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/>
                <node id="gate" uname="gate" type="remote"/><node id="cabin" uname="cabin" type="remote"/>
              </nodes>
              <resources>
                <primitive id="pdu" class="stonith" type="fence_apc_snmp"><instance_attributes id="outlets">
                  <nvpair id="pdu-ip" name="ip" value="192.0.2.20"/><nvpair id="map" name="pcmk_host_map" value="n1:1;n2:2;n3:3;gate:7"/>
                </instance_attributes></primitive>
                <primitive id="gate" class="ocf" provider="pacemaker" type="remote"/>
                <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
                  <instance_attributes id="domain"><nvpair id="file" name="config" value="/etc/vm.xml"/></instance_attributes>
                  <meta_attributes id="guest"><nvpair id="guest-name" name="remote-node" value="cabin"/></meta_attributes>
                </primitive>
                <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                  <instance_attributes id="address"><nvpair id="vip-ip" name="ip" value="192.0.2.50"/></instance_attributes>
                </primitive>
                <primitive id="camera" class="systemd" type="camera"/>
                <bundle id="box"><podman image="box" options="-e PGPASSWORD=Zq01"/></bundle>
              </resources>
              <constraints>
                <rsc_location id="vip-away" rsc="vip" node="gate" score="-INFINITY"/>
                <rsc_location id="camera-home" rsc="camera" node="gate" score="INFINITY"/>
                <rsc_order id="vip-first" first="vip" then="camera"/>
              </constraints>
            </configuration><status/></cib>
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"gate", "cabin"})
    void aNodeIsRenamedTogetherWithItsEntry(String node) throws IOException {
        String design = imported();

        assertThat(Answer.to("rename", design, node, "lane").err()).contains("Renamed " + node + " to lane.");

        assertThat(Answer.to("export", design, "--format", "cib").out()).contains("uname=\"lane\"").doesNotContain("\"" + node + "\"");
    }

    @Test
    void noAutomaticFixOverridesAPreferenceWithScoreInfinity() throws IOException {
        String design = imported();

        assertThat(Answer.to("fix", design, "RES-11").err()).contains("camera would leave gate, which it prefers with score INFINITY.");

        assertThat(Answer.to("export", design, "--format", "cib").out()).doesNotContain("rsc_colocation");
    }

    @Test
    void aChangedPasswordInTheOptionsOfABundleIsADifference() throws IOException {
        Answer answer = Answer.to("diff", written("old.xml", CIB), written("new.xml", CIB.replace("Zq01", "Zq02")));

        assertThat(answer.out()).contains("~ bundle box");
        assertThat(answer.out() + answer.err()).doesNotContain("Zq0");
    }

    private String imported() throws IOException {
        String design = folder.resolve("design.yaml").toString();
        assertThat(Answer.to("import", written("cib.xml", CIB), "-o", design).err()).contains("Imported");
        return design;
    }

    private String written(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
