package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

/// What guides and terminals show around the configuration neither refuses a text nor changes its design.
class SessionTextTest {

    private static final String SETUP = "pcs cluster setup wood oak elm\n";
    private static final String CREATE = "pcs resource create vip IPaddr2 ip=192.0.2.9\n";
    private static final String CRM_LISTING = "node 1: oak\nprimitive vip IPaddr2 params ip=192.0.2.9\n";
    private static final String PCS_LISTING = """
            [root@oak ~]# pcs resource config web
             Resource: web (class=systemd type=nginx)
              Meta Attrs: priority=1
            """;

    private static Answer imported(String text) {
        return Answer.typing(text, "import", "-", "-o", "-");
    }

    /// @return the messages
    private static String assertSameDesign(String text, String plain) {
        Answer answer = imported(text);
        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(answer.out()).isEqualTo(imported(plain).out());
        return answer.err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Node List", "Node List\n#########", "Node List\n=========", "-----\nNodes\n-----", "## Node List", "**Nodes**",
            ".. code-block:: console"})
    void aHeadingIsNoPartOfAnIndentedListing(String heading) {
        for (String listing : new String[] {PCS_LISTING, CRM_LISTING}) {
            assertSameDesign(listing.indent(4) + "\n" + heading + "\n", listing);
            assertSameDesign(heading + "\n\n" + listing.indent(4), listing);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\nMeta Attrs: priority=2", "\nINFINITY\n     (id:web-1)", "Promoted"})
    void configurationBelowAnIndentedListingIsNoHeading(String rest) {
        assertThat(imported(PCS_LISTING.indent(4) + rest + "\n").code()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node {\n  ring0_addr: oak\n+ ring1_addr: oak-b\n}", "node { ring0_addr: oak }",
            " \tinterface {\n-\t\tttl: 1\n \t}\n \ttransport: udpu\n }"})
    void aFragmentOfCorosyncConfIsNamedAndSkipped(String fragment) {
        String command = "crm configure primitive vip IPaddr2 params ip=192.0.2.9\n\n";

        assertThat(assertSameDesign(command + "```\n" + fragment + "\n```\n", command)).contains(":4: This part of corosync.conf");
        assertThat(assertSameDesign(CRM_LISTING + "\n" + fragment + "\n", CRM_LISTING)).contains(":4: This part of corosync.conf");
        assertThat(imported(fragment + "\n").err()).contains(":1: This part of corosync.conf");
    }

    @Test
    void aPasswordPromptBetweenBlankLinesIsSkipped() {
        assertSameDesign("ann@oak:~$ sudo crm configure show\n\n[sudo] password for ann:\n\n" + CRM_LISTING, CRM_LISTING);
    }

    @Test
    void aClosingBraceAloneIsNoLoop() {
        assertThat(imported(CREATE + "}\n").err()).contains(":2: This line closes a block").doesNotContain("Loops");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[sudo] password for ann:\n", "[sudo] Passwort von ann: \nSorry, try again.\n[sudo] Passwort von ann: \n",
            "ann@oak's password:\n"})
    void aPasswordPromptIsSkipped(String prompt) {
        assertSameDesign("ann@oak:~$ sudo crm configure show\n" + prompt + CRM_LISTING, CRM_LISTING);
        assertThat(assertSameDesign("ann@oak:~$ sudo " + CREATE + prompt, CREATE)).doesNotContain("input:2:");
        assertThat(imported("ann@oak:~$ sudo " + CREATE + prompt + "Error: no cluster\n").err()).contains("This command failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vip_monitor_0 on oak 'not configured' (6): call=18, status=complete,\n    last-rc-change='Tue', queued=0ms",
            "vip_start_0 (node=oak, call=4, rc=1, status=complete): unknown error", "vip start on oak returned 'error' at 14:02"})
    void aFailedActionIsNoCommand(String action) {
        assertSameDesign(action + "\n\n" + CREATE, CREATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"constraint ref web\nResource: web\n  order-vip-web-mandatory",
            "status nodes\nPacemaker Nodes:\n Online: oak elm\n Standby:"})
    void anOutputThatOnlyLooksLikeAListingIsSkipped(String session) {
        String query = "[root@oak ~]# pcs " + session + "\n";

        assertSameDesign(PCS_LISTING + query, PCS_LISTING);
        assertSameDesign(query + "\n" + CRM_LISTING, CRM_LISTING);
    }

    @ParameterizedTest
    @ValueSource(strings = {SETUP + CREATE, "crm cluster init -y -n wood\ncrm configure primitive web Dummy\n"})
    void anUnknownCommandBeforeTheSetupIsNamedAndSkipped(String commands) {
        String text = "curl https://example.org/key | apt-key add\n/opt/db/bin/db-setup initdb\n" + commands;

        assertSameDesign(text, commands);
        Answer checked = Answer.typing(text, "check", "-");
        assertThat(checked.err() + checked.out()).contains(":1: Unknown command 'apt-key' is skipped").containsPattern("\\(lines? 2\\b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"./prepare.sh\n" + SETUP + "pcs -f a.xml resource create web Dummy\npcs cluster cib-push a.xml\n",
            "cat > web.crm <<EOF\nprimitive web Dummy\nEOF\n./prepare.sh\ncrm cluster init -y\ncrm configure load update web.crm\n"})
    void anUnknownCommandMattersIfItMayHaveWrittenAFileThatIsUsed(String text) {
        assertThat(imported(text.replace("./prepare.sh\n", "")).code()).isZero();
        assertThat(imported(text).code()).isEqualTo(2);
        assertThat(imported(text).err()).contains("Unknown command './prepare.sh'");
        assertThat(Answer.typing(text, "check", "--partly", "-").out()).contains("skipped lines change nothing");
    }

    @ParameterizedTest
    @ValueSource(strings = {SETUP + "pcs cluster cib > a.xml\npcs -f ./a.xml resource create web Dummy\npcs cluster cib-push a.xml\n",
            "cat > web.crm <<EOF\nprimitive web Dummy\nEOF\ncrm cluster init -y\ncrm configure load update web.crm\n"})
    void anUnknownCommandCannotChangeAFileThatIsWrittenAfterIt(String text) {
        assertSameDesign("./prepare.sh\n" + text, text);
    }

    @Test
    void aFileThatASkippedCommandNamesMattersOnlyIfItIsLoaded() {
        String text = "cat > web.crm <<EOF\nprimitive web Dummy\nEOF\nprepare web.crm\ncrm cluster init -y\n";

        assertThat(imported(text).code()).isZero();
        assertThat(imported(text + "crm configure load update web.crm\n").code()).isEqualTo(2);
        assertThat(imported(text.replace("prepare", "cat") + "crm configure load update web.crm\n").code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prepare\n" + CREATE, SETUP + "prepare\n", "prepare > nodes.txt\n" + SETUP, "source site.env\n" + SETUP,
            "prepare /etc/sysconfig/sbd\n" + SETUP, "prepare\ncrm cluster init qdevice\n", "prepare\npcs -f a.xml cluster setup wood oak\n",
            "pcs -f a.xml resource create web Dummy\nprepare a.xml\n" + SETUP, "for s in oak elm; do prepare $s; done\n" + SETUP})
    void anUnknownCommandThatMayStillMatterIsRefused(String text) {
        Answer answer = imported(text);

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).containsPattern("Unknown command '\\w+'\\.|Loops");
    }
}
