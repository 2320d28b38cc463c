package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedByPcsTest {

    private static final Path CASES = Path.of("src/test/resources/cases/paste");
    private static final String SCRIPT = """
            pcs cluster setup shop n1 n2 n3
            pcs stonith create all fence_xvm pcmk_host_list=n1,n2,n3
            pcs resource create ip IPaddr2 ip=192.0.2.9 cidr_netmsk=24
            """;

    @Test
    void anInvalidOptionOfAnOperationIsRefused() {
        Answer check = Answer.to("check", CASES.resolve("06-op-option.sh").toString());

        assertThat(check.code()).isEqualTo(2);
        assertThat(check.err()).contains(":3: ", "no operation option nic", "before op");
    }

    @Test
    void anInvalidQuorumOptionOfTheRoleIsRefused() {
        Answer check = Answer.to("check", CASES.resolve("05-role").toString());

        assertThat(check.code()).isEqualTo(2);
        assertThat(check.err()).contains("site.yml:6: ", "no quorum option two_node");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            ha_cluster_totem: {options: [{name: tokn, value: 5000}]}                                          # did you mean token?
            ha_cluster_transport: {links: [[{name: link_priority, value: 300}]]}                              # from 0 to 255
            ha_cluster_transport: {crypto: [{name: cipher, value: des}]}                                      # one of none, aes256
            ha_cluster_quorum: {device: {model: net, model_options: [{name: algorithm, value: majority}]}}    # one of ffsplit, lms
            ha_cluster_cluster_properties: [{attrs: [{name: stonith-enable, value: true}]}]                   # error OPS-02
            """)
    void aValueThatTheRoleHandsToPcsIsAnError(String variable, String message) {
        Answer check = Answer.typing(playbook(variable), "check", "-");

        assertThat(check.code()).isNotZero();
        assertThat(check.out() + check.err()).contains(message, "pcs refuses the command");
    }

    @Test
    void theRoleKeepsTheAddressOfPcsdToItself() {
        String options = "[{name: host, value: q}, {name: algorithm, value: lms}, {name: pcs-address, value: q2}]";
        Answer imported =
                Answer.typing(playbook("ha_cluster_quorum: {device: {model_options: " + options + "}}"), "import", "-", "-o", "-");

        assertThat(imported.out()).contains("lms").doesNotContain("pcs-address");
    }

    @Test
    void anUnknownNameIsAnErrorOnlyInACommandWithoutForce() throws IOException {
        String design = Answer.typing(SCRIPT, "import", "-", "-o", "-").out();

        assertThat(Answer.typing(SCRIPT, "check", "-", "--format", "json").field("RES-20", "severity")).isEqualTo("error");
        assertThat(Answer.typing(SCRIPT.replace("=24", "=24 --force"), "check", "-").out()).contains("warning RES-20");
        assertThat(Answer.typing(design, "check", "-").out()).contains("warning RES-20");
    }

    @Test
    void oneCryptoOptionReplacesTheDefaultsOfPcs() {
        String setup = "pcs cluster setup shop n1 n2 transport knet crypto model=openssl\n";
        String role = playbook("ha_cluster_transport: {crypto: [{name: model, value: openssl}]}");

        assertThat(Answer.typing(setup, "import", "-", "-o", "-").out()).contains("openssl").doesNotContain("aes256");
        assertThat(Answer.typing(role, "import", "-", "-o", "-").out()).contains("openssl").doesNotContain("aes256");
    }

    @Test
    void aResourceMayHaveExistedBeforeItIsCreatedAgain() {
        String commands = """
                pcs resource create db Dummy
                pcs constraint colocation add ip with db
                pcs resource delete ip
                pcs resource create ip Dummy
                """;
        assertThat(Answer.typing(commands, "import", "-", "-o", "-").code()).isZero();
    }

    @Test
    void aStatusListingGivesNoPredictionThatContradictsIt() throws IOException {
        String status = Files.readString(CASES.resolve("10-status.txt"));
        Answer simulation = Answer.typing(status, "simulate", "-", "--fail", "pear");

        assertThat(simulation.code()).isEqualTo(2);
        assertThat(simulation.err()).contains("Where the resources run is ignored", "cibadmin --query");
        assertThat(Answer.typing(status, "sweep", "-").code()).isEqualTo(2);
    }

    private static String playbook(String variable) {
        return """
                - hosts: shop
                  roles: [rhel-system-roles.ha_cluster]
                  vars:
                    ha_cluster_node_options: [{node_name: n1}, {node_name: n2}]
                    %s
                """.formatted(variable);
    }
}
