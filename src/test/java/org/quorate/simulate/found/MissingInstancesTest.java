package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Probes that keep a resource off a node, and instances that have not started yet.
class MissingInstancesTest {

    private static final String APP = "<primitive id='app' class='ocf' provider='pacemaker' type='Dummy'/>";
    private static final String CLONE = "<clone id='app-clone'>" + APP + "</clone>";
    private static final String BUNDLE = "<bundle id='box'><podman image='app' replicas='2'/><network control-port='3121'/>" + APP
            + "</bundle>";
    private static final int INVALID_PARAMETER = 2;
    private static final int NOT_INSTALLED = 5;

    private static FoundCibs pair(String resources) throws Exception {
        return FoundCibs.read("quiet-pair.xml").with("</resources>", resources + "</resources>");
    }

    private static String history(String resource, String operation, int exitCode) {
        return """
                <lrm_resource id='%s'><lrm_rsc_op id='%1$s_last_0' operation_key='%1$s_%s_0' operation='%2$s' call-id='3' rc-code='%d'
                  op-status='0' interval='0' transition-key='2:1:%d:0'/></lrm_resource>
                """.formatted(resource, operation, exitCode, operation.equals("start") ? 0 : 7);
    }

    private static FoundCibs withReplica(FoundCibs cib, int number, String operation, int exitCode) {
        String state = "uname=\"node%d\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"".formatted(number + 1);
        String onHost = history("box-podman-" + number, "start", 0) + history("box-" + number, "start", 0);
        return cib.with(state + "/>", state + """
                ><lrm><lrm_resources>%s</lrm_resources></lrm></node_state>
                <node_state id='box-%d' uname='box-%2$d' remote_node='true'><lrm><lrm_resources>%s</lrm_resources></lrm></node_state>
                """.formatted(onHost, number, history("app", operation, exitCode)));
    }

    private static List<String> entries(FoundCibs cib) throws Exception {
        return cib.found().entries().stream().map(FoundEntry::text).toList();
    }

    @Test
    void aFailedProbeInABundleIsRecoveredInPlace() throws Exception {
        FoundCibs cib = withReplica(withReplica(pair(BUNDLE), 0, "start", 0), 1, "monitor", INVALID_PARAMETER);

        assertThat(cib.found().recovery().text()).contains("Pacemaker restarts app.");
    }

    @Test
    void aReplicaThatHasNotStartedYetIsNotHealthy() throws Exception {
        assertThat(entries(withReplica(pair(BUNDLE), 0, "start", 0))).containsExactly("app on box-1 is stopped.");
    }

    @Test
    void aMissingAgentExplainsAStoppedResource() throws Exception {
        FoundCibs cib = pair(APP).withHistory("node1", "app", "monitor", 0, NOT_INSTALLED)
                .withHistory("node2", "app", "monitor", 0, NOT_INSTALLED);

        assertThat(entries(cib)).singleElement().asString().startsWith("app is stopped. The probe failed on node1 and node2")
                .endsWith("not installed.");
    }

    @Test
    void aMissingAgentExplainsAMissingInstanceUnlessTheNodeIsBanned() throws Exception {
        FoundCibs cib = pair(CLONE).withHistory("node1", "app", "start", 0, 0).withHistory("node2", "app", "monitor", 0, NOT_INSTALLED);
        String ban = "<constraints><rsc_location id='ban' rsc='app-clone' node='node2' score='-INFINITY'/></constraints>";

        assertThat(entries(cib)).containsExactly("app on node2 is stopped. The probe failed on node2: not installed.");
        assertThat(entries(cib.with("<constraints/>", ban))).isEmpty();
    }

    @Test
    void aMissingAgentOnABannedNodeDoesNotExplainAStoppedResource() throws Exception {
        String ban = "<constraints><rsc_location id='ban' rsc='app' node='node2' score='-INFINITY'/></constraints>";

        assertThat(entries(pair(APP).with("<constraints/>", ban).withHistory("node2", "app", "monitor", 0, NOT_INSTALLED)))
                .containsExactly("app is stopped.");
    }
}
