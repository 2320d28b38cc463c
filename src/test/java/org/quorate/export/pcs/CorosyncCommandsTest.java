package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.CorosyncValues;
import org.quorate.export.corosync.CorosyncExporter;

/// The commands for a changed corosync.conf are those that the guarded script names.
class CorosyncCommandsTest {

    private static final List<String> DEVICE = List.of("quorum", "device", "add", "model", "net", "host=q");
    private static final String LINE = "  %s   %-70s (now %s)";

    @TempDir
    private Path folder;

    private static String conf(Designs designs) {
        return new CorosyncExporter().export(designs.design(), ExportOptions.DEFAULT).text();
    }

    private static Designs cluster() {
        return Designs.cluster().named("lab").nodes(3).links(2);
    }

    @Test
    void areThoseOfTheGuardedScript() throws IOException {
        List<Designs> others = List.of(
                cluster().totem("token", "5000").totem("crypto_cipher", "aes128").totem("netmtu", "1400").totem("knet_compression_model",
                        "zlib"),
                cluster().quorum("wait_for_all", "1").quorum("last_man_standing", "1"), cluster().node("node4").links(2),
                Designs.cluster().named("lab").nodes(2).links(2),
                Designs.cluster().named("lab").nodes(3).links(1), Designs.cluster().named("lab").nodes(3).links(3),
                cluster().addresses("node2", "10.9.9.9", "10.1.0.2"),
                cluster().totem("link_mode", "active"),
                cluster().qdevice("ffsplit"), cluster().named("other").transport("udpu"));
        for (Designs other : others) {
            assertSame(conf(cluster()), conf(other));
            assertSame(conf(other), conf(cluster()));
        }
        assertSame(conf(cluster().quorum("last_man_standing", "1").votes("node2", 2)), conf(cluster().qdevice("ffsplit")));
        assertSame(conf(cluster().qdevice("ffsplit")), conf(cluster().qdevice("lms")));
    }

    @Test
    void aRenamedNodeFreesItsAddressesBeforeItJoins() {
        CorosyncCommands commands =
                new CorosyncCommands(CorosyncValues.of(conf(Designs.cluster().named("lab").node("node1").node("tiger").links(1))),
                        CorosyncValues.of(conf(Designs.cluster().named("lab").node("node1").node("lion").links(1))), DEVICE);

        assertThat(commands.commands()).extracting(command -> String.join(" ", command.words()))
                .containsExactly("cluster node remove tiger");
        assertThat(commands.joining()).containsOnlyKeys("lion");
    }

    private static Designs two() {
        return Designs.cluster().named("lab").nodes(2).links(2);
    }

    private static Designs twoWithout() {
        return two().quorum("two_node", "0");
    }

    @Test
    void twoNodeIsSetByHandUnlessPcsSetsItOnTheWay() throws IOException {
        assertThat(commands(conf(twoWithout()), conf(two()))).containsExactly(byHand("quorum two_node=1", "not set"));
        assertThat(commands(conf(cluster()), conf(two()))).isNotEmpty().noneMatch(CorosyncCommands.Command::byHand);
        assertThat(commands(conf(two()).replace("two_node: 1", ""), conf(twoWithout()))).isEmpty();
        assertSame(conf(twoWithout()), conf(two()));
        assertSame(conf(cluster()), conf(two()));
    }

    @Test
    void aTwoNodeThatOnlyTheClusterHasIsTakenAwayByHand() throws IOException {
        String threeWith = conf(cluster().quorum("two_node", "1"));

        assertThat(commands(conf(two()), conf(twoWithout()))).containsExactly(byHand("quorum two_node=0", "1"));
        assertThat(commands(threeWith, conf(cluster()))).containsExactly(byHand("quorum two_node=0", "1"));
        assertSame(conf(two()), conf(twoWithout()), conf(two()), "quorum two_node=0");
        assertSame(threeWith, conf(cluster()));
    }

    @Test
    void soIsOneThatPcsWritesUnaskedOnTheWay() throws IOException {
        String waiting = conf(twoWithout().quorum("wait_for_all", "1"));
        Path file = Files.writeString(folder.resolve("corosync.conf"), conf(twoWithout()));
        RealTool.require("pcs").run(folder, "quorum", "update", "wait_for_all=1", "--corosync_conf", file.toString());

        assertThat(file).content().contains("two_node: 1");
        assertThat(commands(conf(twoWithout()), waiting)).last()
                .isEqualTo(byHand("quorum two_node=0", "not set; the commands above change it to 1"));
        assertSame(conf(twoWithout()), waiting, Files.readString(file), "quorum two_node=0");
        assertSame(conf(cluster()), conf(twoWithout()), conf(two()), "quorum two_node=0");
    }

    @Test
    void whatPcsCannotSetIsComparedAllTheSame() throws IOException {
        String odd = conf(cluster().totem("rrp_mode", "passive").votes("node2", 2));

        assertSame(conf(cluster()), odd, conf(cluster()), "totem rrp_mode=passive", "node node2 quorum_votes=2");
        assertThat(script(odd, conf(cluster()), "totem rrp_mode=passive", "node node2 quorum_votes=2")).isEmpty();
        assertThat(script(conf(twoWithout()), conf(two()), "quorum two_node=0")).isEmpty();
    }

    private static CorosyncCommands.Command byHand(String value, String now) {
        return new CorosyncCommands.Command(false, true, List.of(value), now);
    }

    @Test
    void pcsTakesTheCommandThatSwitchesEncryptionOn() throws IOException {
        String plain = conf(cluster().totem("crypto_cipher", "none").totem("crypto_hash", "none"));
        String secret = conf(cluster().totem("crypto_cipher", "aes256").totem("crypto_hash", "sha256"));
        Path file = Files.writeString(folder.resolve("corosync.conf"), plain);

        for (CorosyncCommands.Command command : commands(plain, secret)) {
            Outcome outcome = RealTool.require("pcs").run(folder,
                    Stream.concat(command.words().stream(), Stream.of("--corosync_conf", file.toString())).toList());
            assertThat(outcome.exit()).as(outcome.said()).isZero();
        }

        assertThat(CorosyncValues.of(Files.readString(file))).isEqualTo(CorosyncValues.of(secret));
        assertSame(plain, secret);
    }

    private static List<CorosyncCommands.Command> commands(String have, String want) {
        return new CorosyncCommands(CorosyncValues.of(have), CorosyncValues.of(want), DEVICE).commands();
    }

    private void assertSame(String have, String want) throws IOException {
        assertSame(have, want, want);
    }

    /// @param written what pcs makes of the wanted design
    /// @param byHand  what it leaves out
    private void assertSame(String have, String want, String written, String... byHand) throws IOException {
        CorosyncCommands commands = new CorosyncCommands(CorosyncValues.of(have), CorosyncValues.of(want), DEVICE);
        List<String> lines = new ArrayList<>();
        commands.commands().forEach(command -> lines.add(LINE.formatted(command.live() ? "live" : "stop",
                (command.byHand() ? "manual: " : "pcs ") + String.join(" ", command.words()), command.now())));
        commands.joining().forEach((name, addresses) -> Stream
                .of("host auth %s addr=%s".formatted(name, addresses.getFirst()),
                        "cluster node add %s addr=%s --enable --start".formatted(name, String.join(" addr=", addresses)))
                .forEach(command -> lines.add(LINE.formatted("live", "pcs " + command, "not there"))));

        assertThat(lines).as(have + want).isNotEmpty().containsExactlyInAnyOrderElementsOf(script(have, written, byHand));
    }

    private List<String> script(String have, String written, String... byHand) throws IOException {
        Files.writeString(folder.resolve("have.conf"), have);
        Files.writeString(folder.resolve("want.conf"), written);
        RunnerFiles.copyPythonTo(folder);

        Outcome outcome = RealTool.require("python3").run(folder,
                Stream.concat(Stream.of("helper.py", "corosync", "have.conf", "want.conf", "pcs " + String.join(" ", DEVICE)),
                        Stream.of(byHand))
                        .toList());

        assertThat(outcome.error()).isEmpty();
        return outcome.output().lines().skip(1).filter(line -> !line.startsWith("  (live:")).toList();
    }
}
