package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;

/// Tokens in alerts and passwords in short options appear in no output, and exports still deliver them.
class AlertSecretsTest {

    private static final String CIB = """
            <cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
            <crm_config><cluster_property_set id="p">
            <nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/></nodes><resources/><constraints/><alerts><alert id="chat" path="/usr/local/bin/chat">
            <instance_attributes id="a"><nvpair id="k" name="routing_key" value="MARKER"/></instance_attributes>
            <recipient id="ops" value="https://chat.example.com/in/MARKER77?a=1&amp;b=2"/><recipient id="mail" value="ops@example.com"/>
            </alert></alerts></configuration><status/></cib>""";

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String design(String... options) throws IOException {
        String cib = file("cib.xml", CIB);
        return (options.length == 0 ? Answer.to("import", cib, "-o", "-") : Answer.to("import", cib, options[0], "-o", "-")).out();
    }

    @Test
    void aDesignHoldsOnlyTheNamesAndShowsNoDrift() throws IOException {
        String design = design();

        assertThat(design).contains("QUORATE-SECRET(ops-value)", "chat-routing_key", "ops@example.com").doesNotContain("MARKER");
        assertThat(Answer.to("diff", file("design.yaml", design.replace("ops-value", "hook")), file("cib.xml", CIB)).code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs", "crmsh", "ansible", "cib", "report"})
    void noExportHoldsThem(String format) throws IOException {
        Answer answer = Answer.to("export", file("cib.xml", CIB), "--format", format);

        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(answer.out() + answer.err()).doesNotContain("MARKER");
    }

    @Test
    void aChangedTokenIsADifferenceButIsNotShown() throws IOException {
        String open = design("--keep-secrets");
        Answer ofCibs = Answer.to("diff", file("cib.xml", CIB), file("new.xml", CIB.replace("MARKER77", "MARKER88")));
        Answer ofDesigns = Answer.to("diff", file("a.yaml", open), file("b.yaml", open.replace("MARKER", "MARKER8")));

        assertThat(ofCibs.out()).contains("~ recipient ops").doesNotContain("MARKER");
        assertThat(ofDesigns.out()).contains("~ recipient ops", "~ routing_key").doesNotContain("MARKER");
        assertThat(Answer.to("check", file("a.yaml", open), "--format", "json").objects("OPS-10")).contains("chat");
        assertThat(Answer.to("check", file("a.yaml", open)).out()).contains("OPS-10").doesNotContain("MARKER");
    }

    @Test
    void aScriptPutsTheAddressIntoTheConfiguration() throws IOException {
        RealTool.require("pcs");
        file("script.bash", Answer.to("export", file("design.yaml", design()), "--format", "pcs").out());

        Outcome outcome = RealTool.require("bash").run(folder, "-c", """
                PATH=$PATH:/usr/sbin SECRET_OPS_VALUE='https://chat.example.com/in/MARKER77?a=1&b=2' SECRET_CHAT_ROUTING_KEY=MARKER \\
                    bash script.bash --offline built.xml --yes""");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.said()).doesNotContain("MARKER");
        assertThat(folder.resolve("built.xml")).content().contains("value=\"https://chat.example.com/in/MARKER77?a=1&amp;b=2\"");
    }

    @Test
    void aShortPasswordOptionBecomesASecret() {
        Answer answer = Answer.to("import", "secret-short-forms.crm", "-o", "-");

        assertThat(answer.out()).contains("-u report -pQUORATE-SECRET(job-cmdline_options-p)").doesNotContain("MARKER");
    }
}
