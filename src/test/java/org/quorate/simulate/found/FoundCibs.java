package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.simulate.Status;

/// Variants of a CIB in which node2 has crashed. Only node2 may connect to remote1, which runs app and has no fence device.
record FoundCibs(String text) {

    static FoundCibs lostNode() throws IOException {
        return read("lost-node.xml");
    }

    /// Another CIB of the same folder.
    static FoundCibs read(String name) throws IOException {
        return new FoundCibs(Files.readString(Path.of("src/test/resources/cases/recovery", name)));
    }

    FoundCibs with(String old, String replacement) {
        assertThat(text).contains(old);
        return new FoundCibs(text.replace(old, replacement));
    }

    FoundCibs withDeviceForRemote() {
        return with("name=\"pcmk_host_list\" value=\"node3\"", "name=\"pcmk_host_list\" value=\"node3 remote1\"");
    }

    FoundCibs withNode2Online() {
        return with("in_ccm=\"false\" crmd=\"offline\" join=\"down\"", "in_ccm=\"true\" crmd=\"online\" join=\"member\"");
    }

    /// The last operation of app on remote1 fails.
    FoundCibs withFailed(String operation, int interval) {
        return with("<lrm_rsc_op id=\"app_last_0\"", """
                <lrm_rsc_op id="app_last_failure_0" operation_key="app_%s_%d" operation="%1$s" call-id="3" rc-code="1" op-status="0"
                  interval="%2$d" transition-key="2:1:0:00000000-0000-0000-0000-000000000000"/><lrm_rsc_op id="app_last_0"
                """.formatted(operation, interval));
    }

    /// Gives an online node without history one operation of a Dummy resource.
    FoundCibs withHistory(String node, String resource, String operation, int interval, int exitCode) {
        String state = "uname=\"%s\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"".formatted(node);
        return with(state + "/>", state + """
                ><lrm><lrm_resources><lrm_resource id="%s" class="ocf" provider="pacemaker" type="Dummy">
                <lrm_rsc_op id="%1$s_last_0" operation_key="%1$s_%s_%d" operation="%2$s" call-id="3" rc-code="%d" op-status="0"
                  interval="%3$d" transition-key="2:1:0:00000000-0000-0000-0000-000000000000"/>
                </lrm_resource></lrm_resources></lrm></node_state>
                """.formatted(resource, operation, interval, exitCode));
    }

    Facts facts() throws UnusableFileException {
        List<NamedText> files = List.of(new NamedText("cib.xml", text));
        return Facts.of(Importer.read(files, true).design().topology(), Status.of(Importer.status(files)));
    }

    FoundState found() throws UnusableFileException {
        return FoundState.of(facts()).orElseThrow();
    }
}
