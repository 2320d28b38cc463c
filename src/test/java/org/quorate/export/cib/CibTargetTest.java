package org.quorate.export.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// What is written for a version of Pacemaker that has other words than the import, and what is said of it.
class CibTargetTest {

    private static final String P = "<primitive id=\"%s\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>";
    private static final String A = P.formatted("a");
    private static final String B = P.formatted("b");

    private static String properties(String pairs) {
        return "<crm_config><cluster_property_set id=\"c\">" + pairs + "</cluster_property_set></crm_config>";
    }

    private static String pair(String id, String name, String value) {
        return "<nvpair id=\"%s\" name=\"%s\" value=\"%s\"/>".formatted(id, name, value);
    }

    private static String resources(String resources, String constraints) {
        return "<resources>" + resources + "</resources><constraints>" + constraints + "</constraints>";
    }

    private static Design imported(String schema, String sections) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", "<cib validate-with=\"%s\" epoch=\"1\"><configuration>%s</configuration></cib>"
                .formatted(schema, sections))), true).design();
    }

    static Stream<Arguments> forPacemaker21() {
        return Stream.of(
                Arguments.of(properties(pair("p", "no_quorum_policy", "stop")), properties(pair("p", "no-quorum-policy", "stop")),
                        "no_quorum_policy is written as no-quorum-policy."),
                Arguments.of(properties(pair("p", "expected-quorum-votes", "3")), "<crm_config/>",
                        "expected-quorum-votes is omitted: it has no effect since Pacemaker 2.0."),
                Arguments.of(properties(pair("p", "default-resource-stickiness", "5")),
                        "<crm_config/><rsc_defaults><meta_attributes id=\"rsc_defaults-meta_attributes\">" + pair("p", "resource-stickiness", "5") + "</meta_attributes></rsc_defaults>",
                        "default-resource-stickiness is written as resource-stickiness in rsc_defaults."),
                Arguments.of("<nodes><node id=\"1\" uname=\"n\" type=\"normal\"/></nodes>", "<nodes><node id=\"1\" uname=\"n\" type=\"member\"/></nodes>",
                        "The type of node n is written as member."),
                Arguments.of(resources("", "<rsc_colocation id=\"l\" rsc=\"a\" with-rsc=\"b\" score-attribute=\"x\"/>"),
                        resources("", "<rsc_colocation id=\"l\" rsc=\"a\" with-rsc=\"b\"/>"), "score-attribute is omitted: it never had an effect."),
                Arguments.of(resources("<primitive id=\"f\" class=\"stonith\" type=\"x\"><instance_attributes id=\"i\">" + pair("p", "pcmk_off_cmd", "off")
                                + pair("q", "pcmk_arg_map", "port:plug") + "</instance_attributes></primitive>", ""),
                        resources("<primitive id=\"f\" class=\"stonith\" type=\"x\"><instance_attributes id=\"i\">" + pair("p", "pcmk_off_action", "off")
                                + pair("q", "pcmk_host_argument", "plug") + "</instance_attributes></primitive>", ""),
                        "pcmk_off_cmd is written as pcmk_off_action.\nThe parameter pcmk_arg_map is written as pcmk_host_argument."),
                Arguments.of(resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id=\"m\">" + pair("p", "isolation", "docker")
                                + pair("q", "isolation-host", "h") + pair("r", "resource-failure-stickiness", "-INFINITY") + "</meta_attributes></primitive>", ""),
                        resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id=\"m\">" + pair("p", "target-role", "Stopped")
                                + pair("r", "migration-threshold", "1") + "</meta_attributes></primitive>", ""),
                        "isolation is not supported since Pacemaker 2.0, so the resource is disabled. Use a bundle instead.\nresource-failure-stickiness is written as migration-threshold."),
                Arguments.of(resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><operations><op id=\"o\" name=\"start\" interval=\"0\" requires=\"quorum\"/></operations></primitive>", ""),
                        resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><operations><op id=\"o\" name=\"start\" interval=\"0\"/></operations><meta_attributes id=\"a-meta_attributes\">"
                                + pair("a-meta_attributes-requires", "requires", "quorum") + "</meta_attributes></primitive>", ""),
                        "The requires option on an operation of a is moved to the resource's meta attributes."),
                Arguments.of("<acls><acl_user id=\"u\"><read id=\"r\" xpath=\"/cib\" attribute=\"x\"/></acl_user><acl_user id=\"v\"><role_ref id=\"w\"/></acl_user><acl_role id=\"w\"><deny id=\"d\" ref=\"a\"/></acl_role></acls>",
                        "<acls><acl_target id=\"u\"><role id=\"auto-u\"/></acl_target><acl_role id=\"auto-u\"><acl_permission id=\"r\" kind=\"read\" xpath=\"/cib[@x]\"/></acl_role>"
                                + "<acl_target id=\"v\"><role id=\"w\"/></acl_target><acl_role id=\"w\"><acl_permission id=\"d\" kind=\"deny\" reference=\"a\"/></acl_role></acls>",
                        "The ACLs of u are converted to the syntax of Pacemaker 1.1.12 and later.\nThe ACLs of v are converted to the syntax of Pacemaker 1.1.12 and later."));
    }

    @ParameterizedTest
    @MethodSource("forPacemaker21")
    void oldWordsAreWrittenInThoseOfPacemaker21(String before, String after, String said) throws Exception {
        isWritten("pacemaker-1.2", before, "pacemaker-2.1", "pacemaker-3.7", after, said);
    }

    static Stream<Arguments> forPacemaker30() {
        String set = "<resource_set id=\"%s\"><resource_ref id=\"a\"/></resource_set>";
        String rule = "<rule id=\"%1$s\" score=\"%2$s\"><expression id=\"%1$s-e\" attribute=\"#uname\" operation=\"eq\" value=\"n\"/></rule>";
        return Stream.of(
                Arguments.of(resources("<master id=\"m\">" + A + "</master>", ""),
                        resources("<clone id=\"m\">" + A + "<meta_attributes id=\"m-promotable\" score=\"INFINITY\">" + pair("m-promotable-promotable", "promotable", "true")
                                + "</meta_attributes></clone>", ""), "m is written as a promotable clone."),
                Arguments.of(resources("<bundle id=\"b\"><podman image=\"i\" masters=\"2\"/></bundle>", ""), resources("<bundle id=\"b\"><podman image=\"i\" promoted-max=\"2\"/></bundle>", ""),
                        "masters is written as promoted-max."),
                Arguments.of(resources("<bundle id=\"b\"><rkt image=\"i\"/></bundle>" + A, "<rsc_location id=\"l\" rsc=\"b\" node=\"n\" score=\"1\"/>"), resources(A, ""),
                        "b is omitted: Pacemaker 3.0 does not support rkt containers. Use podman.\nl is omitted: it refers to an omitted object."),
                Arguments.of(resources("<group id=\"g\"><primitive id=\"u\" class=\"upstart\" type=\"x\"/></group>" + A,
                                "<rsc_order id=\"o\"><resource_set id=\"s\"><resource_ref id=\"g\"/><resource_ref id=\"a\"/></resource_set></rsc_order><rsc_order id=\"q\" first=\"a\" then=\"u\"/>"),
                        resources(A, "<rsc_order id=\"o\">" + set.formatted("s") + "</rsc_order>"),
                        "u is omitted: Pacemaker 3.0 does not support its resource class. Use a systemd or OCF agent.\ng is omitted: all its members are omitted.\nq is omitted: it refers to an omitted object."),
                Arguments.of(properties(pair("p", "stonith-action", "poweroff") + pair("q", "crmd-transition-delay", "1s") + pair("r", "remove-after-stop", "true")),
                        properties(pair("p", "stonith-action", "off") + pair("q", "transition-delay", "1s")),
                        "stonith-action=poweroff is written as stonith-action=off.\ncrmd-transition-delay is written as transition-delay.\nremove-after-stop is omitted: Pacemaker 3.0 does not support it."),
                Arguments.of(resources(A, "<rsc_location id=\"l\" rsc=\"a\" role=\"Master\">" + rule.formatted("r", "1") + rule.formatted("s", "2") + "</rsc_location>"),
                        resources(A, "<rsc_location id=\"l\" rsc=\"a\" role=\"Promoted\">" + rule.formatted("r", "1") + "</rsc_location><rsc_location id=\"l-2\" rsc=\"a\" role=\"Promoted\">"
                                + rule.formatted("s", "2") + "</rsc_location>"),
                        "l is written as 2 constraints: Pacemaker 3.0 allows only one rule per constraint.\nThe role Master is written as Promoted.\nThe role Master is written as Promoted."),
                Arguments.of(resources(A, "<rsc_location id=\"l\" rsc=\"a\" node=\"n\" score=\"7\"><lifetime>" + rule.formatted("r", "0") + "</lifetime></rsc_location>"),
                        resources(A, "<rsc_location id=\"l\" rsc=\"a\"><rule id=\"l-lifetime-rule\" boolean-op=\"and\" score=\"7\"><rule id=\"l-node-rule\" score=\"7\">"
                                + "<expression id=\"l-node-rule-expr\" attribute=\"#uname\" operation=\"eq\" value=\"n\"/></rule>" + rule.formatted("r", "0") + "</rule></rsc_location>"),
                        "The lifetime of l is written as part of its rule."),
                Arguments.of(resources(A + B, "<rsc_order id=\"o\" first=\"a\" then=\"b\"><lifetime>" + rule.formatted("r", "0") + "</lifetime></rsc_order>"),
                        resources(A + B, "<rsc_order id=\"o\" first=\"a\" then=\"b\"/>"), "The lifetime of o is omitted: Pacemaker 3.0 does not support it here, so the constraint always applies."),
                Arguments.of("<nodes><node id=\"1\" uname=\"n\" type=\"ping\"/></nodes><constraints/>", "<nodes><node id=\"1\" uname=\"n\" type=\"member\"/></nodes><constraints>"
                        + "<rsc_location id=\"ping-node-ban-n\" rsc-pattern=\".*\" node=\"n\" score=\"-INFINITY\" resource-discovery=\"never\"/></constraints>",
                        "n is written as a member node that cannot run resources: Pacemaker 3.0 does not support ping nodes."),
                Arguments.of("<fencing-topology><fencing-level id=\"f\" index=\"10\" target=\"n\" devices=\"x\"/></fencing-topology>", "<fencing-topology/>",
                        "Fencing level 10 is omitted: the highest level is 9. Use a lower index."),
                Arguments.of(resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id=\"m\">" + pair("p", "restart-type", "restart") + "<nvpair id=\"q\" name=\"z\"/>"
                                + pair("k", "k", "1") + "</meta_attributes><instance_attributes id=\"i\"><nvpair id-ref=\"k\" name=\"j\"/></instance_attributes></primitive>", ""),
                        resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id=\"m\">" + pair("k", "k", "1")
                                + "</meta_attributes><instance_attributes id=\"i\">" + pair("k-j", "j", "1") + "</instance_attributes></primitive>", ""),
                        "restart-type is omitted: Pacemaker 3.0 does not support it.\nz is omitted: it has no value.\nj is written with its own value: Pacemaker 3.0 cannot share a value between different names."),
                Arguments.of(resources("<primitive id=\"u\" class=\"nagios\" type=\"x\"><meta_attributes id=\"m\">" + pair("p", "k", "v") + "</meta_attributes></primitive>"
                                + "<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id-ref=\"m\"/></primitive>", ""),
                        resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id=\"m\">" + pair("p", "k", "v") + "</meta_attributes></primitive>", ""),
                        "u is omitted: Pacemaker 3.0 does not support its resource class. Use a systemd or OCF agent."));
    }

    @ParameterizedTest
    @MethodSource("forPacemaker30")
    void whatPacemaker30DoesNotKnowIsWrittenInItsWords(String before, String after, String said) throws Exception {
        isWritten("pacemaker-3.5", before, "pacemaker-3.0", "pacemaker-4.0", after, said);
    }

    @Test
    void newNamesOfPropertiesAreWrittenAsPacemaker21KnowsThem() throws Exception {
        String before = properties(pair("p", "fencing-enabled", "true") + pair("q", "fencing-watchdog-timeout", "9s"));
        String after = properties(pair("p", "stonith-enabled", "true") + pair("q", "stonith-watchdog-timeout", "9s"));
        ExportResult result = new CibExporter().export(imported("pacemaker-4.0", before), ExportOptions.DEFAULT.withTarget("pacemaker-2.1"));
        assertThat(configuration(result)).isEqualTo(PlainXml.lines("<configuration>" + after + "</configuration>"));
        assertThat(result.leftOut()).hasSize(3);
    }

    @Test
    void rolesAreWrittenAsPacemaker20KnowsThem() throws Exception {
        String constraint = "<rsc_colocation id=\"l\" rsc=\"a\" with-rsc=\"b\" %s with-rsc-role=\"%s\"/>";
        ExportResult result = new CibExporter().export(imported("pacemaker-3.7", resources(A + B, constraint.formatted("influence=\"0\"", "Promoted"))),
                ExportOptions.DEFAULT.withTarget("pacemaker-2.0"));
        assertThat(configuration(result)).isEqualTo(PlainXml.lines("<configuration>" + resources(A + B, constraint.formatted("", "Master")) + "</configuration>"));
        assertThat(result.text()).startsWith("<cib validate-with=\"pacemaker-3.5\"");
        assertThat(result.leftOut()).extracting(LeftOut::message).containsExactly("The role Promoted is written as Master.",
                "influence is omitted: Pacemaker 2.0 does not support it.",
                "The schema pacemaker-3.7: pacemaker-2.0 does not support it; pacemaker-3.5 is used instead.");
    }

    @Test
    void withoutATargetEveryWordStays() throws Exception {
        for (Arguments arguments : Stream.concat(forPacemaker21(), forPacemaker30()).toList()) {
            String before = (String) arguments.get()[0];
            ExportResult result = new CibExporter().export(imported("pacemaker-2.3", before), ExportOptions.DEFAULT);
            assertThat(configuration(result)).isEqualTo(PlainXml.lines("<configuration>" + before + "</configuration>"));
            assertThat(result.leftOut()).isEmpty();
        }
    }

    @Test
    void aChangeIsSaidOfItsObject() throws Exception {
        Design design = imported("pacemaker-3.5", resources("<primitive id=\"a\" class=\"ocf\" provider=\"x\" type=\"y\"><meta_attributes id=\"m\">"
                + pair("p", "restart-type", "restart") + "</meta_attributes></primitive>", ""));
        ExportResult result = new CibExporter().export(design, ExportOptions.DEFAULT.withTarget("pacemaker-3.0"));
        assertThat(result.leftOut()).contains(LeftOut.of(design.topology().named(Primitive.class, "a").orElseThrow().id(),
                "restart-type is omitted: Pacemaker 3.0 does not support it."));
        assertThat(result.origins()).hasSize(1);
    }

    private static void isWritten(String schema, String before, String target, String expected, String after, String said) throws UnusableFileException {
        ExportResult result = new CibExporter().export(imported(schema, before), ExportOptions.DEFAULT.withTarget(target));
        assertThat(configuration(result)).isEqualTo(PlainXml.lines("<configuration>" + after + "</configuration>"));
        assertThat(result.text()).startsWith("<cib validate-with=\"" + expected + "\"");
        List<String> messages = result.leftOut().stream().map(LeftOut::message).toList();
        assertThat(messages).containsExactlyElementsOf(Stream.concat(said.lines(), Stream.of("The schema " + schema + " is changed to " + expected + ".")).toList());
    }

    private static List<String> configuration(ExportResult result) {
        return PlainXml.lines(PlainXml.child(PlainXml.parsed(result.text()).getDocumentElement(), "configuration").orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"pacemaker-2.1, 2.1", "2.1.7, 2.1.7", "2.1.5-9.el9, 2.1.5", "pacemaker-2.0.4, 2.0.4", "Pacemaker 3.0.1, 3.0.1", "3, 3.0",
            "pcs-0.11, 2.1", "0.12.1, 3.0"})
    void aTargetIsWrittenAsPeopleNameIt(String text, String version) {
        assertThat(PacemakerTarget.of(Design.EMPTY, Optional.of(text)).orElseThrow().name()).isEqualTo("pacemaker-" + version);
    }

    @ParameterizedTest
    @CsvSource({"pcs-0.13, is not a valid target", "1.1.24, is not a valid target", "2.2, is not a valid target",
            "latest, is not a valid target"})
    void whatNamesNoPacemaker(String text, String advice) {
        assertThatIllegalArgumentException().isThrownBy(() -> PacemakerTarget.of(Design.EMPTY, Optional.of(text)))
                .withMessageContaining(advice);
    }

    @Test
    void aReleaseReadsTheSchemasUpToItsOwn() throws UnusableFileException {
        Design design = imported("pacemaker-3.9", "<crm_config/>");
        assertThat(new CibExporter().export(design, ExportOptions.DEFAULT.withTarget("2.1.5")).text()).contains("\"pacemaker-3.9\"");
        assertThat(new CibExporter().export(design, ExportOptions.DEFAULT.withTarget("2.1.4")).text()).contains("\"pacemaker-3.7\"");
    }

    @Test
    void delaysPerNodeAreNewIn212() throws UnusableFileException {
        Design design = imported("pacemaker-3.7", resources("<primitive id=\"f\" class=\"stonith\" type=\"x\"><instance_attributes id=\"i\">"
                + pair("p", "pcmk_delay_base", "n1:0s;n2:10s") + "</instance_attributes></primitive>", ""));
        assertThat(new CibExporter().export(design, ExportOptions.DEFAULT.withTarget("2.1.2")).text()).contains("n1:0s;n2:10s");
        ExportResult old = new CibExporter().export(design, ExportOptions.DEFAULT.withTarget("2.1.1"));
        assertThat(old.text()).doesNotContain("pcmk_delay_base");
        assertThat(old.leftOut()).extracting(LeftOut::message)
                .contains("pcmk_delay_base=n1:0s;n2:10s is omitted: Pacemaker 2.1.1 does not support it.");
    }

    @Test
    void rolesThatWereAddedToAnOldImportHaveTheNamesOfItsSchema() throws UnusableFileException {
        String sections = resources("""
                <primitive id="a" class="ocf" provider="pacemaker" type="Stateful">
                <operations><op id="m" name="monitor" interval="10s" role="Promoted"/></operations></primitive>""" + B,
                "<rsc_colocation id='c' rsc='b' with-rsc='a' with-rsc-role='Promoted' score='INFINITY'/>");

        assertThat(XmlText.of(CibElements.valid(imported("pacemaker-3.5", sections), ExportOptions.DEFAULT).root()))
                .contains(" role=\"Master\"", "with-rsc-role=\"Master\"").doesNotContain("Promoted");
        assertThat(XmlText.of(CibElements.valid(imported("pacemaker-3.7", sections), ExportOptions.DEFAULT).root())).doesNotContain("Master");
    }
}
