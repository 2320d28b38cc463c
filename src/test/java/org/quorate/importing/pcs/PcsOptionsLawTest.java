package org.quorate.importing.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.cli.Answer;

/// A command that the installed pcs refuses is an error of `check`, and `check` claims no refusal of another one.
class PcsOptionsLawTest {

    private static final Pattern CHOICE = Pattern.compile("\\{([^{}]*)}");
    private static final String SETUP = "cluster setup shop n1 addr=192.0.2.1 n2 addr=192.0.2.2 n3 addr=192.0.2.3 ";
    private static final String RESOURCES = """
            pcs resource create a ocf:heartbeat:IPaddr2 ip=192.0.2.8
            pcs resource create b ocf:heartbeat:Dummy
            """;
    private static final String FENCING = "pcs stonith create all fence_xvm pcmk_host_list=n1,n2,n3\n";
    private static final String EMPTY_CIB = """
            <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
            <crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>""";
    private static final List<String> TEMPLATES = """
            SETUP quorum {two_node=1|wait_for_all={1|yes}|expected_votes=3|last_man_standing=1 last_man_standing_window={0|9000}}
            SETUP totem {token={5000|5s|-1}|tokn=5000|block_unlisted_ips={yes|1}|secauth=on|join=60|send_join=5|link_mode=rr}
            SETUP transport knet {link_mode={passive|both}|ip_version={ipv4|4}|token=5000|knet_pmtud_interval=35}
            SETUP transport knet link {link_priority={255|256}|knet_link_priority=1|mcastport={0|5406}|transport={udp|tcp}|pong_count=3}
            SETUP transport knet {crypto {cipher={aes128|des}|hash={sha512|sha3}|model=openssl}|compression {level={5|high}|colour=red}}
            cluster config update {totem {token=4000|rrp_mode=passive}|transport link_mode={rr|none}|crypto secret=x}
            quorum update {two_node=1|wait_for_all={0|true}}
            quorum device add {|votes=1|timeout={0|9000}} model net host=q algorithm=ffsplit
            quorum device add model net host=q {algorithm={lms|majority}|algorithm=lms {port={5403|x}|colour=red}} {|--force}
            quorum device add model net host=q algorithm=lms heuristics {mode={on|yes}|exec_ping=/bin/true|ping=/bin/true}
            resource create x DUMMY op monitor interval=5s {nic=eth1|timout=9s|on-fail={Restart|reboot}|OCF_CHECK_LEVEL=1} {|--force}
            resource create x DUMMY op {moniter|monitor} interval=5s {|--force}
            resource {op add a|update a op} monitor interval=7s {nic=eth1|description=d|role=Primary|on-fail={block|reboot}}
            resource op add a moniter interval=7s
            resource create x IPaddr2 ip=192.0.2.9 {cidr_netmsk=24|cidr_netmask=24|{|meta} target-role=Stopped} {|--force}
            resource update a {cidr_netmsk=24|nic=eth1|meta is-manged=true} {|--force}
            property set {stonith-enable=true|colour=red|resource-stickiness=1|stonith-timeout=90s} {|--force}
            constraint colocation {add a with b|set a b setoptions} {role=Master|colour=red|id=c|influence=false}
            constraint order {a then b|set a b setoptions} {colour=red|kind=Optional|symmetrical=false}
            constraint order set a b {colour=red|sequential=false|action={start|begin}}
            constraint ticket {add t a|set a b setoptions ticket=t} {colour=red|loss-policy=stop}
            resource bundle create u container docker image=i {colour=red|replicas={0|2}|network {colour=red|control-port={0|3121}}}
            resource bundle create u container docker image=i {port-map {port={80|x}|colour=red}|storage-map source=/a target-dir=/b}
            """.replace("DUMMY", "ocf:heartbeat:Dummy").lines().toList();

    @TempDir
    private Path folder;

    @Test
    void aSampleHasTheVerdictOfPcs() throws IOException {
        assertThat(differences(20)).isEmpty();
    }

    @Tag("full")
    @Test
    void eachCommandHasTheVerdictOfPcs() throws IOException {
        assertThat(differences(ProofSize.CURRENT.of(200))).isEmpty();
    }

    private List<String> differences(int count) throws IOException {
        List<String> commands = new ArrayList<>(TEMPLATES.stream().flatMap(PcsOptionsLawTest::expanded).distinct().toList());
        Collections.shuffle(commands, new Random(1));
        Files.writeString(folder.resolve("cib"), EMPTY_CIB);
        assertThat(run(RESOURCES.replace("pcs ", "pcs -f cib ") + "pcs --corosync_conf conf " + SETUP)).isTrue();
        List<String> differences = new ArrayList<>();
        for (String command : commands.subList(0, Math.min(count, commands.size()))) {
            boolean isAccepted = isAcceptedByPcs(command);
            String script = command.startsWith("SETUP") ? "pcs " + command.replace("SETUP", SETUP) + "\n" + FENCING + RESOURCES
                    : "pcs " + SETUP + "\n" + FENCING + RESOURCES + "pcs " + command + "\n";
            Answer check = Answer.typing(script, "check", "-");
            boolean claimsRefusal = check.code() == 2 || check.out().contains("pcs refuses");
            if (isAccepted ? claimsRefusal : check.code() == 0) {
                differences.add((isAccepted ? "pcs accepts: " : "pcs refuses: ") + command);
            }
        }
        return differences;
    }

    private boolean isAcceptedByPcs(String command) throws IOException {
        if (command.startsWith("SETUP")) {
            return run("pcs --corosync_conf work --overwrite " + command.replace("SETUP", SETUP));
        }
        boolean isOfCorosync = command.startsWith("quorum") || command.startsWith("cluster");
        return run((isOfCorosync ? "cp conf work; pcs --corosync_conf work " : "cp cib work; pcs -f work ") + command);
    }

    private boolean run(String script) throws IOException {
        RealTool.require("pcs");
        return RealTool.require("bash").run(folder, "-ec", script).exit() == 0;
    }

    private static Stream<String> expanded(String template) {
        Matcher choice = CHOICE.matcher(template);
        if (!choice.find()) {
            return Stream.of(template);
        }
        String before = template.substring(0, choice.start());
        String after = template.substring(choice.end());
        return Stream.of(choice.group(1).split("\\|", -1)).flatMap(word -> expanded(before + word + after));
    }
}
