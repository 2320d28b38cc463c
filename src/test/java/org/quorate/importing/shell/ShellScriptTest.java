package org.quorate.importing.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.FileProblem;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.ShellCommand.Input;

class ShellScriptTest {

    private static final List<String> FRAGMENTS =
            List.of("a", "x=1", " ", " ", "\t", "'b c'", "\"d e\"", "''", "\"\"", "\\;", "\\ x", "\\#",
                    "a#", "\\\n", "'$ONE'", "\"$TWO\"", "${TWO}", "${ONE}", "${NONE}", "\"\\$\\\"\\a\"", "'\\'", "\"f\ng\"", "\"h\\\ni\"",
                    "\\\\k", "'|&<>'",
                    "$'l m'", "${PAD}", "\"'\"", "\"$\"");

    private final LineLedger ledger = new LineLedger();

    /// Reads a script as a reader would that accepts every command.
    private List<ShellCommand> read(String text) {
        List<ShellCommand> commands = ShellScript.commands(text, ledger);
        for (ShellCommand command : commands) {
            ledger.applied(command.firstLine(), command.lastLine());
            command.input()
                    .ifPresent(input -> ledger.applied(input.firstLine(), input.firstLine() + (int) input.text().lines().count() - 1));
        }
        ledger.close(text.lines().toList());
        return commands;
    }

    @Test
    void wordsAreThoseThatBashPasses() throws IOException {
        Random random = new Random(29);
        String script = "ONE=1\nexport TWO=\"two $ONE\"\nNONE=\nPAD=' p  q '\n" + Stream
                .generate(() -> "pcs resource create "
                        + random.ints(8, 0, FRAGMENTS.size()).mapToObj(FRAGMENTS::get).collect(Collectors.joining()) + " end\n")
                .limit(500).collect(Collectors.joining());
        Process bash = new ProcessBuilder("bash", "-c", "pcs() { printf '%s\\1' pcs \"$@\"; printf '\\2'; }\n" + script).start();
        List<List<String>> expected = Stream.of(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\2"))
                .map(call -> List.of(call.split("\1"))).toList();

        assertThat(read(script)).hasSize(500).extracting(ShellCommand::words).containsExactlyElementsOf(expected);
        assertThat(ledger.errors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sudo pcs resource enable web", "sudo -u root -E /usr/sbin/pcs resource enable web # now",
            "LANG=C pcs resource enable web > /dev/null 2>&1 || true", "cd /root && pcs resource enable web; echo done",
            "P='sudo pcs'\n$P resource enable web | tee -a log", "pcs resource \\  \n  enable web", "true &&\npcs resource enable web",
            "pcs resource enable web\nmkfs.xfs $DISK\npcs status --full | grep web\nssh n2 systemctl start pcsd\nX=$(hostname)"})
    void shellSyntaxIsNotPassedOn(String script) {
        assertThat(read(script)).extracting(ShellCommand::words).containsExactly(List.of("pcs", "resource", "enable", "web"));
        assertThat(ledger.errors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs resource enable $R", "pcs resource enable $(cat name)", "pcs resource enable `cat name`",
            "pcs resource enable <name>", "pcs resource create ip IPaddr2 ip=<your address> nic=eth0", "pcs resource enable web{1,2}{a,b}",
            "pcs resource enable 'web", "R=web; read R; pcs resource enable $R", "R=web; R=$(hostname); pcs resource enable $R",
            "for r in a b; do\n  if true; then pcs resource enable a; fi\n  pcs resource enable b\ndone",
            "f() {\n pcs resource enable a\n}",
            "test -f x && pcs resource enable a", "pcs resource config a || pcs resource enable a", "./setup.sh", "./cat x",
            "cibadmin --replace -x cib.xml", "ssh n2 pcs resource enable a", "echo $(pcs resource enable a)", "curl x | bash",
            "ssh n2 <<END\npcs resource enable a\nEND", "crm configure < other.txt", "sed s/a/b/ x | crm configure", "crm configure <<END",
            "crm configure <<END\nprimitive $NAME Dummy\nEND", "pcs resource enable a \\"})
    void whatOnlyAShellKnowsIsOneErrorWithItsLine(String script) {
        assertThat(read("# first\n" + script)).isEmpty();
        assertThat(ledger.errors()).extracting(FileProblem::line).containsExactly(2);
    }

    @Test
    void aWrappedLineWithoutBackslashIsAnError() {
        read("pcs resource create ip IPaddr2\n  ip=192.0.2.1\n");

        assertThat(ledger.errors()).extracting(FileProblem::line).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"N=web; crm configure <<END\nprimitive $N Dummy\nEND",
            "cat <<-'END' | sudo crm configure\n\tprimitive web Dummy\n\tEND",
            "cat > web.crm <<END\nprimitive web Dummy\nEND\ncrm configure load update ./web.crm",
            "crm configure\nprimitive web Dummy", "crm configure\ncrm(live/n1)configure# primitive web Dummy\ncrm(live/n1)configure# show",
            "vi web.crm\nprimitive web Dummy\ncrm configure load update web.crm"})
    void crmStatementsArriveAsInput(String script) {
        assertThat(read(script)).singleElement()
                .extracting(command -> command.input().map(input -> new Input(input.firstLine(), input.text().strip())))
                .isEqualTo(Optional.of(new Input(2, "primitive web Dummy")));
        assertThat(ledger.errors()).isEmpty();
    }

    @Test
    void skippedLinesAreListedByReason() {
        String script =
                "#!/bin/sh\nsystemctl start pcsd\npcs status\n\npcs resource enable a\nsleep 1\nsudo vi /etc/corosync/corosync.conf\n";
        read(script);

        assertThat(ledger.skippedLines(script.lines().toList(), 0)).extracting(FileProblem::message).containsExactly(
                "Skipped line 1: comment.",
                "Skipped lines 2-3, 6: command that does not change the cluster configuration.",
                "Skipped line 7: edits corosync.conf, so its settings are unknown.");
        assertThat(ledger.hasSkipped(SkipReason.EDITS_COROSYNC_CONF)).isTrue();
        assertThat(ledger.affected()).isEmpty();
    }
}
