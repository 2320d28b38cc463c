package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;

/// Compares the resolution of templates and references with the actions that crm_simulate schedules.
class ResolutionRealTest {

    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
            <crm_config><cluster_property_set id="c">
              <nvpair id="c1" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/></nodes>
            <resources>
              <template id="t" class="ocf" provider="pacemaker" type="Dummy">
                <instance_attributes id="ta">
                  <nvpair id="ta1" name="tied" value="template"/><nvpair id="ta2" name="unset" value="template"/>
                </instance_attributes>
                <instance_attributes id="tb" score="10"><nvpair id="tb1" name="scored" value="template"/></instance_attributes>
                <meta_attributes id="tm"><nvpair id="tm1" name="remote-node" value="guest"/></meta_attributes>
                <operations><op id="o1" name="monitor" interval="10s"/><op id="o2" name="monitor" interval="60s"/></operations>
              </template>
              <template id="referring" class="ocf" provider="pacemaker" type="Dummy"><operations id-ref="shared"/></template>
              <primitive id="owner" class="ocf" provider="pacemaker" type="Dummy">
                <operations id="shared"><op id="o3" name="monitor" interval="33s"/></operations>
              </primitive>
              <primitive id="plain" template="t"/>
              <primitive id="overriding" template="t">
                <instance_attributes id="pa">
                  <nvpair id="pa1" name="tied" value="own"/><nvpair id="pa2" name="scored" value="own"/>
                  <nvpair id="pa3" name="unset" value="#default"/>
                </instance_attributes>
                <operations><op id="o4" name="monitor" interval="11s" role="Started"/></operations>
              </primitive>
              <primitive id="sharing" template="t"><operations id-ref="shared"/></primitive>
              <primitive id="indirect" template="referring"/>
              <primitive id="hiding" template="referring">
                <operations><op id="o5" name="start" interval="0"/></operations>
              </primitive>
            </resources><constraints/></configuration><status/></cib>
            """;

    @Test
    void parametersMonitorsAndGuestsAreThoseOfPacemaker(@TempDir Path folder) throws IOException, UnusableFileException {
        Files.writeString(folder.resolve("cib.xml"), OnlineCib.of(CIB));
        String output = RealTool.require("crm_simulate").run(folder, "-x", "cib.xml", "-S", "-G", "graph.xml").output();
        String graph = Files.readString(folder.resolve("graph.xml"));

        Topology resolved = new Resolution(Importer.read(List.of(new NamedText("cib.xml", CIB)), true).design().topology()).topology();

        assertThat(output).doesNotContain("guest");
        for (Primitive primitive : resolved.all(Primitive.class).toList()) {
            List<String> monitors = new ArrayList<>();
            primitive.operations().stream().filter(each -> each.name().equals("monitor")).forEach(each -> monitors.add(each.interval()));
            assertThat(monitors).as(primitive.name())
                    .containsExactlyInAnyOrderElementsOf(found(primitive.name() + " +monitor=(\\d+)000", output, "s"));
            String start = found("(?s)<rsc_op [^>]*key=\"%s_start_0\"(.*?)</rsc_op>".formatted(primitive.name()), graph, "").getFirst();
            for (String name : List.of("tied", "scored", "unset")) {
                assertThat(primitive.parameter(name).stream()).as(primitive.name() + " " + name)
                        .containsExactlyElementsOf(found(" " + name + "=\"(\\w+)\"", start, ""));
            }
            assertThat(primitive.guestNode()).isEmpty();
        }
    }

    private static List<String> found(String pattern, String text, String suffix) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1) + suffix).toList();
    }
}
