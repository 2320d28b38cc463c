package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

class TypedCommandsTest {

    private static String design(String screen) {
        Answer answer = Answer.typing(screen, "import", "-", "-o", "-");
        assertThat(answer.code()).as(answer.err()).isZero();
        return answer.out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"# ", "$ sudo ", "[root@n1 ~]# ", "n1:~ # ", "root@n1:/etc# "})
    void commandsBehindPromptsAreReadWithoutTheirAnswers(String prompt) {
        assertThat(design("""
                I did this:

                @pcs resource create one ocf:heartbeat:IPaddr2 \\
                > ip=192.0.2.9
                @pcs resource create refused ocf:heartbeat:Dumy
                Error: Agent 'ocf:heartbeat:Dumy' is not installed
                @pcs resource create two ocf:heartbeat:Dummy
                @pcs constraint order one then two
                Adding one two (kind: Mandatory) (Options: first-action=start then-action=start)
                @pcs resource cleanup two
                """.replace("@", prompt))).contains("192.0.2.9", "order-one-two").doesNotContain("refused");
    }

    @Test
    void soAreThoseOfCrmsh() {
        assertThat(design("""
                n1:~ # crm configure primitive one Dummy
                crm(live)configure# primitive two Dummy
                crm(live)configure# commit
                """)).contains("one", "two");
    }

    @Test
    void aScriptHasCommentsAndMayLookAtTheCluster() {
        assertThat(design("""
                pcs resource create one ocf:heartbeat:Dummy
                # pcs resource create former ocf:heartbeat:Dummy
                pcs status --full
                pcs constraint
                pcs resource create two ocf:heartbeat:Dummy
                """)).contains("one", "two").doesNotContain("former");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs resource config one", "[root@n1 ~]# pcs resource delete former\n[root@n1 ~]# pcs resource config"})
    void aListingSaysMoreThanTheCommandsAboveIt(String commands) {
        assertThat(design(commands + "\n Resource: one (class=ocf provider=heartbeat type=Dummy)\n")).contains("one")
                .doesNotContain("former");
    }

    @Test
    void aGuideStopsNodesAndResourcesOnItsWay() {
        String begun = """
                pcs cluster setup shop n1 n2
                sudo pcs node standby n1
                pcs resource create one ocf:heartbeat:Dummy
                pcs resource disable one
                """;

        assertThat(design(begun)).contains("standby", "Stopped");
        assertThat(design(begun + "pcs node unstandby n1\npcs resource enable one\n")).doesNotContain("standby", "Stopped");
    }

    @Test
    void crmshTakesParametersWithoutTheirWord() {
        assertThat(design("crm configure primitive probe azure-lb port=62503 meta resource-stickiness=0\n"))
                .isEqualTo(design("crm configure primitive probe azure-lb params port=62503 meta resource-stickiness=0\n"));
    }

    @Test
    void nothingStaysOfALineThatIsLeftOut() {
        assertThat(Answer.typing("primitive whole Dummy\nprimitive half Dummy what meta a=1\n", "import", "-", "--partly", "-o", "-").out())
                .contains("whole").doesNotContain("half");
    }

    @Test
    void anOldPcsGivesMetaAttributesToTheMaster() {
        Answer answer = Answer.typing("pcs resource create db ocf:heartbeat:galera meta master-max=3 --master\n", "check", "-");

        assertThat(answer.err()).contains("as pcs does before 0.9.156");
        assertThat(answer.out()).contains("RES-21").doesNotContain("RES-57", "OPS-12");
    }

    @Test
    void laterCommandsChangeWhatEarlierOnesMade() {
        assertThat(design("""
                pcs property set stonith-timeout=77s placement-strategy=balanced
                pcs property unset stonith-timeout
                pcs resource create one ocf:heartbeat:Dummy op monitor interval=11s
                pcs resource update one op monitor interval=22s meta priority=3
                pcs resource unmanage one
                pcs resource ban one n1
                pcs resource create two ocf:heartbeat:Dummy clone
                pcs resource update two-clone interleave=true
                """)).contains("22s", "priority: 3", "is-managed: \"false\"", "cli-ban-one-on-n1", "meta: {interleave: \"true\"}")
                .doesNotContain("77s", "11s");
    }

    @Test
    void aCheckGoesOnWithoutALineWhenItIsAskedTo() {
        String commands = """
                pcs resource create one ocf:heartbeat:IPaddr2 ip=192.0.2.1
                pcs resource create db ocf:heartbeat:pgsql
                pcs constraint colocation add one db
                pcs resource meta db is-manged=false
                ./prepare-storage
                """;
        assertThat(Answer.typing(commands, "check", "-").err()).contains("Unknown command", "--partly");
        assertThat(Answer.typing(commands, "check", "-", "--partly").out()).startsWith("Check incomplete: 0 errors, 0 warnings")
                .containsSubsequence("If the skipped lines change nothing", "OPS-11");
        // pcs adds the timeouts of the agent
        assertThat(Answer.typing(commands.replace("./prepare-storage", "mkfs /dev/sdb"), "check", "-").out())
                .contains("OPS-11")
                .doesNotContain("RES-23");
    }

    @Test
    void partlyIsNotAdvisedForOtherRefusals() {
        assertThat(Answer.typing("<cib><configuration>", "check", "-").err()).isNotEmpty().doesNotContain("--partly");
    }
}
