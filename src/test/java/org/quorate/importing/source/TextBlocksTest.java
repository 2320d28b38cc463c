package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

/// A text is cut into blocks and cleaned before any reader gets it.
class TextBlocksTest {

    private static final Path TEXTS = Path.of("src/test/resources/importing/pasted");
    private static final String SETUP = "pcs cluster setup shop alder birch\n";
    private static final String CREATE = "pcs resource create mysql systemd:mysql\npcs resource create batch systemd:batch\n";

    private static Answer imported(String text) {
        return Answer.typing(text, "import", "-", "-o", "-");
    }

    @ParameterizedTest
    @CsvSource({"guide-with-corosync.md, :13: error QUO-03", "question.txt, :12: error QUO-03", "elided.txt, error FEN-04",
            "elided.txt, error FEN-22", "hosts-session.txt, error NET-21", "repeated.md, NET-05", "history.txt, FEN-02"})
    void eachBlockReachesTheRules(String file, String finding) {
        assertThat(Answer.to("check", TEXTS.resolve(file).toString()).out()).contains(finding);
    }

    @Test
    void aQuestionMayHaveCorosyncConfHostsAndAListing() throws IOException {
        String question = Files.readString(TEXTS.resolve("question.txt"))
                + "\n127.0.1.1 pear\n\nand this is crm configure show:\n\nnode 1: apple\nnode 2: pear\nprimitive web Dummy\n";

        assertThat(Answer.typing(question, "check", "-").out()).contains("QUO-03", "web is not monitored");
        assertThat(imported(question).err()).contains("/etc/hosts belong to no known node");
    }

    @Test
    void proseInTheFileOfCorosyncIsAFault(@TempDir Path folder) throws IOException {
        Path file = Files.copy(TEXTS.resolve("question.txt"), folder.resolve("corosync.conf"));

        assertThat(Answer.to("check", file.toString()).err()).contains("corosync.conf:1:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\nand further down\n\n", "```\n\n```\n"})
    void thePiecesOfCorosyncConfAreOneFile(String gap) throws IOException {
        String whole = Files.readString(TEXTS.resolve("question.txt"));

        assertThat(imported(whole.replace("nodelist {", gap + "nodelist {")).out()).contains("orchard", "192.0.2.12");
    }

    @Test
    void aPieceOfCorosyncConfBesideCommandsIsNamed() {
        assertThat(imported("```\n" + SETUP + "```\n```\ntotem {\n  token: 5000\n}\n```\n").err()).contains(
                ":5: This part of corosync.conf");
    }

    @Test
    void aNoteInAFolderIsIgnored(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("setup.sh"), SETUP);
        Files.writeString(folder.resolve("notes.md"), "Last week we ran pcs resource disable web on it.\n");

        assertThat(Answer.to("import", folder.toString(), "-o", "-").err()).doesNotContain("notes.md");
    }

    @Test
    void aRefusalNamesTheCommandThatFailed() {
        Answer answer = Answer.to("check", TEXTS.resolve("failed-command.txt").toString());

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains(":1: This command failed").doesNotContain("not recognised");
    }

    @Test
    void anOmissionIsNamedAndLeavesTheRestUnknown() {
        Answer answer = imported(SETUP + "...\n" + CREATE);

        assertThat(answer.err()).contains("standard input:2: Text is omitted here");
        assertThat(answer.out()).contains("- resources");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs constraint colocation add batch with mysql\n-INFINITY",
            "pcs constraint colocation add batch with mysql\n-100",
            "pcs resource group add both batch\nmysql", "pcs constraint order set batch\nset mysql"})
    void theRestOfAWrappedCommandIsRefused(String wrapped) {
        Answer answer = imported(SETUP + CREATE + wrapped + "\n");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("standard input:5: This line looks like arguments");
    }

    @ParameterizedTest
    @ValueSource(strings = {"  501  ", "1. ", "- ", "(venv) [root@alder ~]# ", "[10:42:07] root@alder:~# ", "\u279c  ~ ", "\u200b"})
    void whatPrecedesEachCommandIsRemoved(String prefix) {
        assertThat(imported((SETUP + CREATE).replaceAll("(?m)^", prefix)).out()).isEqualTo(imported(SETUP + CREATE).out());
    }

    @Test
    void aNoBreakSpaceSeparatesWordsButStaysInAQuotedValue() {
        assertThat(imported("pcs resource create ip IPaddr2 ip=192.0.2.50\u00a0cidr_netmask=24\n").out()).contains("cidr_netmask: ");

        Answer quoted = imported("pcs resource create a Dummy fake=\"x\u00a0y\"\n");
        assertThat(quoted.out()).doesNotContain("x y");
        assertThat(quoted.err()).contains("standard input:1: This line has an invisible character");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tree{1,2,3}", "tree{1..3}"})
    void aListInBracesIsExpanded(String nodes) {
        assertThat(imported("pcs cluster setup orchard " + nodes + "\n").out())
                .isEqualTo(imported("pcs cluster setup orchard tree1 tree2 tree3\n").out());
    }
}
