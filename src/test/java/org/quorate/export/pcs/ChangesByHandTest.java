package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;

/// What people do to a configuration by hand, with the real tools, and what the guarded script plans then: its own helper compares.
class ChangesByHandTest {
    private static final String NOTHING = "Nothing to do";

    @TempDir
    private static Path folder;

    private static Design design() {
        return Designs.cluster().named("shop").nodes(2).property("stonith-enabled", "true").property("cluster-delay", "60s")
                .fence("f1", "fence_virsh").param("f1", "ip", "10.8.0.1").param("f1", "username", "a").operation("f1", "monitor", "60s")
                .resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "10.0.0.101").param("ip", "cidr_netmask", "24")
                .operation("ip", "monitor", "30s", "timeout", "30s")
                .resource("db", "ocf:heartbeat:pgsql").param("db", "pgport", "5432").operation("db", "stop", "0s", "timeout", "120s")
                .operation("db", "monitor", "60s", "timeout", "30s")
                .group("shop", "ip", "db").level("node1", 1, "f1")
                .with(new OrderSetConstraint(Designs.id("steps"), "steps", Optional.of("Optional"), Optional.empty(),
                        List.of(ResourceSet.of(List.of("ip", "db"), Map.of())),
                        Foreign.NONE)).design();
    }

    @BeforeAll
    static void build() throws IOException {
        RealTool.require("pcs");
        String script = new PcsExporter().export(design(), ExportOptions.DEFAULT).text();
        Outcome built = new ScriptRun(folder, script).run(Map.of(), "--offline", "built.xml");
        assertThat(built.exit()).as(built.said()).isZero();
        RunnerFiles.copyPythonTo(folder);
    }

    @AfterAll
    static void forget() throws IOException {
        Files.deleteIfExists(folder.resolve("changed.xml"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "CIB_file=$F cibadmin --modify --allow-create -o crm_config --xml-text "
                    + "'<cluster_property_set id=\"cib-bootstrap-options\">"
                    + "<nvpair id=\"x\" name=\"last-lrm-refresh\" value=\"1\"/></cluster_property_set>' | 0 | "
                    + NOTHING,
            "sed -i '/name=\"stonith-enabled\"/{h;d};/name=\"cluster-delay\"/G' $F | 0 | " + NOTHING,
            "sed -i 's/id=\"db-instance_attributes-/id=\"db-x-/' $F | 0 | " + NOTHING,
            "sed -i 's/timeout=\"30s\"/timeout=\"30\"/; s/interval=\"60s\"/interval=\"1min\"/' $F | 0 | " + NOTHING,
            "pcs -f $F resource update db op stop interval=0s timeout=600s | 4 | ~ stop timeout: 600s -> 120s",
            "pcs -f $F resource update ip cidr_netmask=16 | 4 | ~ cidr_netmask: 16 -> 24",
            "pcs -f $F resource update db pgctl=/opt/pg_ctl | 5 | - pgctl: /opt/pg_ctl",
            "pcs -f $F resource update db op monitor interval=60s timeout=90s | 4 | ~ monitor every 60s timeout: 90s -> 30s",
            "pcs -f $F resource create mine ocf:pacemaker:Dummy | 5 | - resource mine",
            "pcs -f $F constraint location shop prefers node1=50 | 5 | - constraint location-shop-node1-50",
            "pcs -f $F stonith level remove 1 node1 | 3 | + fencing level 1 of node1",
            "pcs -f $F property set no-quorum-policy=freeze stonith-enabled=false | 5 | ~ stonith-enabled: false -> true",
            "pcs -f $F resource group remove shop db && pcs -f $F resource group add shop db --before ip | 4 | ~ members: db ip -> ip db",
            "sed -i 's/resource_ref id=\"ip\"/resource_ref id=\"f1\"/' $F | 4 | - order {f1 db} (kind=Optional)",
            "sed -i 's/type=\"pgsql\"/type=\"mysql\"/' $F | 4 | ~ agent: ocf:heartbeat:mysql -> ocf:heartbeat:pgsql",
            "pcs -f $F resource delete ip | 4 | + resource ip",
            "pcs -f $F resource ungroup shop | 4 | + group shop",
            "pcs -f $F resource disable shop | 0 | = shop: target-role=Stopped was set manually and is kept",
            "pcs -f $F stonith disable f1 | 0 | ! f1 fences nothing until it is enabled: pcs stonith enable f1",
            "pcs -f $F resource unmanage shop --monitor | 0 | = db: is-managed=false was set manually and is kept",
            "pcs -f $F node standby node2 | 0 | = node2: standby=on was set manually and is kept",
            "pcs -f $F resource ban shop node1 | 0 | = constraint cli-ban-shop-on-node1, created by 'pcs resource move' or 'ban', is kept",
            "pcs -f $F property set maintenance-mode=true | 0 | = cluster: maintenance-mode=true was set manually and is kept"})
    void isPlannedByItsMeaning(String change, int status, String said) {
        Outcome outcome = after(change);

        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(status);
        assertThat(outcome.output()).contains(said);
    }

    @Test
    void theScriptThatIsRunAgainTakesNothingBackUnasked(@TempDir Path own) throws IOException, UnusableFileException {
        Path file = Path.of("src/test/resources/cases/hand-made-change.yaml");
        Design tiny = DesignText.parse(file.toString(), Files.readString(file)).design();
        ScriptRun script = new ScriptRun(own, new PcsExporter().export(tiny, ExportOptions.DEFAULT).text());
        assertThat(script.run(Map.of(), "--offline", "cib.xml", "--yes").exit()).isZero();
        RealTool.require("pcs").run(own, "-f", "cib.xml", "resource", "update", "web", "op", "stop", "interval=0s", "timeout=600s");

        Outcome again = script.run(Map.of(), "--offline", "cib.xml", "--yes");

        assertThat(again.exit()).isEqualTo(1);
        assertThat(again.output()).contains("~ resource web", "- stop timeout: 600s", "0 to add, 1 to change, 0 to remove.");
        assertThat(own.resolve("cib.xml")).content().contains("600s");
    }

    @Test
    void aMonitorThatGoesIsNamedButNotOneThatIsReplaced() {
        Outcome replaced = after("pcs -f $F resource update db op monitor interval=10s");
        Outcome lost = after("CIB_file=new.xml cibadmin --delete --xpath \"//*[@id='db']//op[@name='monitor']\"");

        assertThat(replaced.output()).contains("- monitor every 10s timeout: not set").doesNotContain("no longer monitored");
        assertThat(replaced.exit()).as("a change, and no loss").isEqualTo(4);
        assertThat(lost.output()).contains("! it is no longer monitored",
                "1 to change, 0 to remove. Values are removed from: resource db.");
    }

    @Test
    void neverShowsAPasswordOrWhatATerminalWouldObey() {
        Outcome outcome = after("pcs -f $F stonith update f1 password=hunter2 && pcs -f $F resource update db pgport=$'\\xc2\\x9b31m'"
                + " && export HARMLESS=pgport");

        assertThat(outcome.output()).contains("- password: (withheld)", "~ pgport: '\\x9b31m' -> 5432").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"private-key, hunter2,", "options, --password hunter2,", "options, api_key=hunter2,", "login, a:hunter2@db1,",
            "options, dbpass=hunter2,",
            "password, hunter2, <rule id='r' score='0'><expression id='e' attribute='a' operation='defined'/></rule>"})
    void hidesAllThatQuorateTakesForASecret(String name, String value, @Nullable String rule) throws IOException {
        String set = "<instance_attributes id='s'>%s<nvpair id='p' name='%s' value='%s'/></instance_attributes>"
                .formatted(rule == null ? "" : rule, name, value);
        Files.writeString(folder.resolve("secret.xml"),
                Files.readString(folder.resolve("built.xml")).replaceFirst("</primitive>", set + "$0"));

        Outcome outcome = RealTool.require("python3").run(folder, "helper.py", "plan", "secret.xml", "built.xml");

        assertThat(outcome.said()).contains("- " + name, ": (withheld)").doesNotContain("hunter2");
    }

    /// A node that was offline before the push is left so; without a push it is missing.
    @Test
    void aNodeThatWasStoppedOnPurposeIsLeftAsItIs() throws IOException {
        Files.writeString(folder.resolve("state.xml"), """
                <crm_mon><nodes><node name="node1" online="true" unclean="false"/>
                <node name="node2" online="false" unclean="false"/></nodes></crm_mon>""");

        Outcome planned = RealTool.require("python3").run(folder, "helper.py", "stopped", "state.xml");
        Outcome afterPush = RealTool.require("python3").run(folder, "helper.py", "running", "state.xml", "state.xml");
        Outcome alone = RealTool.require("python3").run(folder, "helper.py", "running", "state.xml", "none");

        assertThat(planned.output()).isEqualTo("  = node node2 is not online, and is left unchanged\n");
        assertThat(afterPush.output()).isEqualTo("  = node node2 is not online, as before\nEverything else runs.\n");
        assertThat(alone.exit()).isEqualTo(1);
        assertThat(alone.error()).startsWith("  ! node node2 is not online\n");
    }

    /// Such as a service that may run only on a node that was stopped on purpose.
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"other | 0 | = resource my_db is not running, as before", "my_db | 1 | ! resource my_db"})
    void whatDidNotRunBeforeIsNoFailureOfTheScript(String failed, int status, String said) throws IOException {
        Files.writeString(folder.resolve("state.xml"), """
                <crm_mon><resources><resource id="my_db" role="Stopped" managed="true"/></resources>
                <failures><failure op_key="%s_start_0"/></failures></crm_mon>""".formatted(failed));

        Outcome outcome = RealTool.require("python3").run(folder, "helper.py", "running", "state.xml", "state.xml");

        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(status);
        assertThat(outcome.said()).contains(said).doesNotContain("Everything runs.");
        assertThat(RealTool.require("python3").run(folder, "helper.py", "stopped", "state.xml").output())
                .contains("my_db is not running now");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crm_simulate -x running.xml -d node2 -S -O running.xml", "crm_attribute -N node2 -n standby -v on",
            "crm_attribute -N node2 -l reboot -n standby -v on", "crm_attribute -n maintenance-mode -v true"})
    void aMoveThatWaitsForTheEndOfMaintenanceIsShownAndNeedsApproval(String maintenance) {
        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                prefer() { sed "s|</constraints>|<rsc_location id='to-$1' rsc='shop' node='$1' score='$2'/>&|"; }
                prefer node1 50 <built.xml | crm_simulate -p -q 1 -u node1 -u node2 -S -O running.xml >/dev/null
                CIB_file=running.xml %s >/dev/null
                python3 helper.py predict running.xml running.xml none | grep later || true
                echo then
                prefer node2 500 <running.xml >moved.xml
                python3 helper.py predict running.xml moved.xml none | grep later | tee later
                python3 helper.py interrupted running.xml later""".formatted(maintenance));

        assertThat(outcome.said()).startsWith("then\n").containsPattern("> Move +db +\\( +node1 -> node2 \\)  later")
                .endsWith("  ! This interrupts db, ip later.\n");
    }

    /// With all nodes back it goes to node3, as before; but node2 may be back first.
    @ParameterizedTest
    @ValueSource(ints = {50, 500})
    void aLaterMoveIsShownBesideOneThatWasToComeAnyway(int score) {
        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                prefer() { sed "s|</constraints>|<rsc_location id='to-$1' rsc='shop' node='$1' score='$2'/>&|"; }
                sed "s|</nodes>|<node id='3' uname='node3'/>&|" built.xml | prefer node3 100 | prefer node1 10 >three.xml
                CIB_file=three.xml crm_attribute -N node2 -n standby -v on
                crm_simulate -x three.xml -q 1 -u node1 -u node2 -d node3 -S -O three.xml >/dev/null
                prefer node2 %d <three.xml >moved.xml
                python3 helper.py predict three.xml moved.xml none""".formatted(score));

        assertThat(outcome.said()).containsPattern("> Move +db +\\( +node1 -> node2 \\)  later").doesNotContain("-> node3")
                .contains("back in service (node2, node3)");
    }

    /// A running cluster keeps a digest without such parameters, by which crm_simulate takes the resource for unchanged.
    @Test
    void aRestartForAnotherUserIsShown() {
        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                sed 's/name="pgport" value="5432"/name="user" value="one"/' built.xml >user.xml
                crm_simulate -x user.xml -q 1 -u node1 -S -O user.xml >/dev/null
                sed -i "s/operation_key=.db_start_0./& op-secure-params=' user '/" user.xml
                digest=$(CIB_file=user.xml crm_resource --digests -r db -N node1 --output-as xml |
                    sed -n 's/.*"nonprivate" hash="\\(\\w*\\).*/\\1/p')
                sed -i "s/op-secure-params/op-secure-digest='$digest' &/" user.xml
                sed 's/value="one"/value="two"/' user.xml >other.xml
                echo "alone: $(crm_simulate -R -x other.xml | grep -c Restart)"
                python3 helper.py predict user.xml other.xml none""");

        assertThat(outcome.said()).startsWith("alone: 0\n").containsPattern("> Restart +db .*definition change\n");
    }

    @Test
    void whatTheClusterIsAboutToDoAnywayIsMarked() {
        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                crm_simulate -x built.xml -q 1 -u node1 -I online.xml >/dev/null
                python3 helper.py predict online.xml online.xml none | tee effects
                sed -i 's/> Start/> Restart/' effects
                python3 helper.py interrupted online.xml effects""");

        assertThat(outcome.said()).containsPattern("> Start +db .*  also without this plan\n").doesNotContain("This interrupts");
    }

    @Test
    void whatMaintenanceHoldsBackIsNamed() throws IOException {
        Files.writeString(folder.resolve("state.xml"), """
                <crm_mon><resources><resource id="db" role="Started" managed="false"/><resource id="new" role="Stopped" managed="false"/>
                </resources></crm_mon>""");
        RealTool python = RealTool.require("python3");

        assertThat(python.run(folder, "helper.py", "running", "state.xml", "none").said())
                .isEqualTo("  = resource new is not running: it is disabled or not managed\nEverything else runs.\n");
    }

    @Test
    void nodesJoinHoweverTheyAreWrittenAndNeverAsStopped() throws IOException {
        Files.writeString(folder.resolve("nodes.xml"), """
                <cib><configuration><resources><template id="t" class="ocf" provider="pacemaker" type="remote"/>
                <primitive id="far" template="t"><meta_attributes><nvpair name="target-role" value="Stopped"/></meta_attributes></primitive>
                <primitive id="vm" description="x"><meta_attributes><nvpair name="remote-node" value="guest"/></meta_attributes></primitive>
                </resources></configuration></cib>""");
        RealTool python = RealTool.require("python3");

        assertThat(python.run(folder, "helper.py", "new-nodes", "built.xml", "nodes.xml").said().lines()).containsExactly("far", "guest");
        assertThat(python.run(folder, "helper.py", "describe-node", "nodes.xml", "far").said().lines())
                .containsExactly("far", "3121", "cluster", "node", "add-remote", "--no-default-ops", "--", "far", "far");
    }

    @ParameterizedTest
    @CsvSource({"slow, 420", "usual, 120", "far, 120"})
    void theWaitForPcsdIncludesTheBootOfAGuest(String node, String seconds) throws IOException {
        Files.writeString(folder.resolve("nodes.xml"), """
                <cib><configuration><resources><primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
                <primitive id="vm1"><meta_attributes><nvpair name="remote-node" value="usual"/></meta_attributes></primitive>
                <primitive id="vm2"><meta_attributes><nvpair name="remote-node" value="slow"/>
                <nvpair name="remote-connect-timeout" value="5min"/></meta_attributes></primitive></resources></configuration></cib>""");

        assertThat(RealTool.require("python3").run(folder, "helper.py", "pcsd-timeout", "nodes.xml", node).said().lines())
                .containsExactly(seconds);
    }

    @ParameterizedTest
    @CsvSource({"rsc_order, disk vm web", "rsc_order, disk / vm / web", "rsc_order, storage / vm web", "rsc_colocation, disk vm web",
            "rsc_colocation, web / vm / disk"})
    void aJoiningVmGetsTheStorageThatSetsAndGroupsGiveIt(String kind, String sets) throws IOException {
        String members = sets.replace("/", "|").replaceAll("\\w+", "<resource_ref id='$0'/>").replace("|", "</resource_set><resource_set>");
        Files.writeString(folder.resolve("empty.xml"), "<cib><configuration/></cib>");
        Files.writeString(folder.resolve("nodes.xml"), """
                <cib><configuration><resources><primitive id="lock"/><primitive id="web"/><group id="storage"><primitive id="disk"/></group>
                <primitive id="vm"><meta_attributes><nvpair name="remote-node" value="guest"/></meta_attributes></primitive></resources>
                <constraints><rsc_order id="pair" first="lock" then="storage"/><%s id="sets"><resource_set>%s</resource_set></%s>
                </constraints></configuration></cib>""".formatted(kind, members, kind));

        RealTool.require("python3").run(folder, "helper.py", "joining", "empty.xml", "nodes.xml", "joining.xml", "guest");

        assertThat(folder.resolve("joining.xml")).content().doesNotContain("web", "<resource_set />")
                .contains("<primitive id=\"lock\"", "<group id=\"storage\"", "id=\"pair\"", "<resource_ref id=\"vm\"");
    }

    @ParameterizedTest
    @CsvSource({"Stop, db, 1", "Move, db, 1", "Restart, db:0, 1", "Start, db, 0", "Migrate, db, 0", "Move, f1, 0", "Stop, f1, 1"})
    void onlyWhatInterruptsAServiceNeedsApproval(String action, String resource, int status) throws IOException {
        Files.writeString(folder.resolve("effects"), "  > %s    %s    ( node1 )\n".formatted(action, resource));

        Outcome outcome = RealTool.require("python3").run(folder, "helper.py", "interrupted", "built.xml", "effects");

        assertThat(outcome.exit()).isEqualTo(status);
        assertThat(outcome.said()).isEqualTo(status == 0 ? "" : "  ! This interrupts %s.\n".formatted(resource.split(":")[0]));
    }

    @Test
    void withoutQuorumThatIsSaidAndWhatComesWithItIsShown() {
        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                crm_simulate -x built.xml -q 0 -u node1 -d node2 -S -O alone.xml >/dev/null
                sed 's|</resources>|<primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"/>&|' alone.xml >more.xml
                sed -i 's|</constraints>|<rsc_location id="there" rsc="mail" node="node2" score="50"/>&|' more.xml
                python3 helper.py predict alone.xml more.xml none
                echo '<crm_mon><summary><current_dc with_quorum="false"/></summary></crm_mon>' >state.xml
                python3 helper.py stopped state.xml""");

        assertThat(outcome.said()).containsPattern("> Start +mail +\\( +node2 \\)  later").contains("! the cluster has no quorum now");
    }

    @Test
    void aNodeThatWasFencedMeanwhileIsNoSuccess() throws IOException {
        String state = """
                <crm_mon><nodes><node name="node3" type="member" online="false" expected_up="false" unclean="false"/></nodes>
                <fence_history><fence_event target="node2" action="off" status="success" completed="1"/>%s</fence_history></crm_mon>""";
        Files.writeString(folder.resolve("calm.xml"), state.formatted(""));
        Files.writeString(folder.resolve("shot.xml"), state.formatted("<fence_event target='node1' action='reboot' status='success'/>"));

        Outcome shot = RealTool.require("python3").run(folder, "helper.py", "running", "shot.xml", "calm.xml");
        Outcome calm = RealTool.require("python3").run(folder, "helper.py", "running", "calm.xml", "none");

        assertThat(shot.exit()).isEqualTo(1);
        assertThat(shot.said()).contains("  ! node node1 was fenced during this run (reboot, success)\n");
        assertThat(calm.said()).isEqualTo("  = node node3 is not online: it was shut down or fenced\nEverything else runs.\n");
    }

    @Test
    void aStopThatFallsBackToPacemakersDefaultIsNoted() {
        Outcome outcome = RealTool.require("bash").run(folder, "-c",
                "sed '/name=\"stop\"/d' built.xml >bare.xml; PATH=$PATH:/usr/sbin python3 helper.py advice bare.xml");

        assertThat(outcome.said()).contains("! db: stop 20s by default, the installed agent recommends 120s").doesNotContain("! ip");
    }

    @Test
    void aNewDefaultChangesWhatExists() {
        Outcome outcome = RealTool.require("bash").run(folder, "-c", """
                set='<meta_attributes><nvpair name="timeout" value="5s"/></meta_attributes>'
                sed "s|</configuration>|<op_defaults>$set</op_defaults>&|" built.xml >hasty.xml
                PATH=$PATH:/usr/sbin python3 helper.py advice hasty.xml
                python3 helper.py plan built.xml hasty.xml""");

        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(4);
        assertThat(outcome.output()).contains("! ip: stop 5s by default, the installed agent recommends 20s").doesNotContain("db: stop");
    }

    @ParameterizedTest
    @CsvSource({"crm_attribute -N node1 -z -n cpu -v 8, node node1", "crm_resource -r db -z -p cpu -v 2, resource db",
            "crm_resource -r db -m -p remote-node -v guest, resource db"})
    void whatIsSetWhileTheQuestionIsOpenIsNoticed(String change, String object) {
        Outcome outcome = RealTool.require("bash").run(folder, "-ec",
                "cp built.xml changed.xml; PATH=$PATH:/usr/sbin CIB_file=changed.xml %s; python3 helper.py unchanged built.xml changed.xml"
                        .formatted(change));

        assertThat(outcome.error()).contains("Changed outside this script since the plan: " + object + ".");
    }

    private static Outcome after(String change) {
        return RealTool.require("bash").run(folder, "-c", """
                set -e
                export F=changed.xml
                cp built.xml $F
                cp built.xml new.xml
                { %s; } >/dev/null 2>&1
                python3 helper.py finish $F new.xml 0
                python3 helper.py plan $F new.xml
                """.formatted(change));
    }
}
