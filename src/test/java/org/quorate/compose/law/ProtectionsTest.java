package org.quorate.compose.law;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.cib.outline.CibOutline;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.impact.Impact;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.AclRole;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// A copy or a deletion keeps the bans and denials that protect a resource, and names the constraints that it loses.
class ProtectionsTest {

    private static final String BAN = "^(db|shop)$";
    private static final String DENIAL = "reference=\"login\"";

    @TempDir
    private Path folder;

    private static String cib(String pattern, String denial) {
        return """
                <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
                  <crm_config><cluster_property_set id="options">
                    <nvpair id="acl" name="enable-acl" value="true"/><nvpair id="fencing" name="stonith-enabled" value="false"/>
                  </cluster_property_set></crm_config>
                  <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
                  <resources>
                    <primitive id="db" class="ocf" provider="heartbeat" type="mysql">
                      <instance_attributes id="login"><nvpair id="pw" name="test_passwd" value="Zq01"/></instance_attributes>
                    </primitive>
                    <primitive id="archive" class="ocf" provider="heartbeat" type="mysql"><instance_attributes id-ref="login"/></primitive>
                    <group id="shop"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group>
                  </resources>
                  <constraints>
                    <rsc_location id="ban" rsc-pattern="%s" node="n2" score="-INFINITY"/>
                    <rsc_location id="home" rsc="web"><rule id="on-n3" score="50">
                      <expression id="is-n3" attribute="#uname" operation="eq" value="n3"/>
                    </rule></rsc_location>
                    <rsc_order id="first-db">
                      <resource_set id="all"><resource_ref id="db"/><resource_ref id="shop"/></resource_set>
                    </rsc_order>
                  </constraints>
                  <acls>
                    <acl_role id="viewer">
                      <acl_permission id="hide" kind="deny" %s/><acl_permission id="see" kind="read" xpath="/cib"/>
                    </acl_role>
                    <acl_target id="rita"><role id="viewer"/></acl_target>
                  </acls>
                </configuration><status/></cib>
                """
                .formatted(pattern, denial);
    }

    @ParameterizedTest
    @ValueSource(strings = {DENIAL, "reference=\"pw\"", "reference=\"db\"", "xpath=\"//nvpair[@id='pw']\""})
    void aDeniedPasswordStaysUnreadable(String denial) throws IOException, UnusableFileException {
        Design design = imported(BAN, denial);
        assertThat(readByRita(design)).contains("archive").doesNotContain("test_passwd\" value");

        for (Edit edit : List.of(copy(design, "db"), copy(design, "archive"), deletion(design, "db"))) {
            Edit whole = Consequences.PLAIN.completed(edit, design);

            assertThat(ExportedCib.of(folder, whole.apply(design)).text()).contains("test_passwd\" value");
            assertThat(readByRita(whole.apply(design))).as(edit.label()).contains("archive").doesNotContain("test_passwd\" value");
            assertThat(Assumed.inFull(whole.assumed()).orElseThrow()).contains("Hidden from ACL role viewer: test_passwd of ");
        }
    }

    /// Java refuses an XPath with so many groups, but Pacemaker does not.
    @Test
    void aDenialThatCannotBeEvaluatedAlsoHidesTheCopy() throws IOException, UnusableFileException {
        Design design = imported(BAN, "xpath=\"//nvpair[((((((((((((@id='pw'))))))))))))]\"");

        Design after = Consequences.PLAIN.completed(copy(design, "db"), design).apply(design);

        assertThat(readByRita(after)).contains("db2").doesNotContain("test_passwd\" value");
    }

    @Test
    void aDeniedValueInTheOptionsOfABundleStaysUnreadable() throws IOException, UnusableFileException {
        String bundle = """
                <bundle id="box"><podman image="box" options="-e API_PIN=Zq02"/></bundle></resources>""";
        Design design = imported(cib(BAN, "reference=\"box\"").replace("</resources>", bundle));

        Design after = Consequences.PLAIN.completed(copy(design, "box"), design).apply(design);

        assertThat(ExportedCib.of(folder, after).text()).containsPattern("(?s)API_PIN.*API_PIN");
        assertThat(readByRita(after)).contains("box2").doesNotContain("API_PIN");
    }

    @Test
    void theUserCanEndADenial() throws UnusableFileException {
        Design design = imported(BAN, DENIAL);
        AclRole open = withoutDenial(design);

        Design after = Consequences.PLAIN.completed(Edit.put("", open), design).apply(design);

        assertThat(after.topology().all(AclRole.class)).containsExactly(open);
    }

    @ParameterizedTest
    @CsvSource({"^(db|shop)$, true", "^db, true", "!^db$, false", "^shop, false"})
    void aPatternBansTheCopyLikeItsOriginal(String pattern, boolean isBanned) throws IOException, UnusableFileException {
        Design design = imported(pattern, DENIAL);

        String copied = ExportedCib.of(folder, copy(design, "db").apply(design)).text();

        Files.writeString(folder.resolve("copied.xml"), OnlineCib.of(copied));
        String scores = RealTool.require("crm_simulate").run(folder, "-s", "-x", "copied.xml").output();
        assertThat(Stream.of("db", "db2")).allMatch(name -> scores.contains(" " + name + " allocation score on n2: "))
                .allMatch(name -> scores.contains(" " + name + " allocation score on n2: -INFINITY") == isBanned);
    }

    @Test
    void aCopyNamesTheConstraintsThatItLacks() throws UnusableFileException {
        assertThat(Assumed.inFull(copy(imported(BAN, DENIAL), "db").assumed()))
                .contains("Extended to the copy: ban. Not applied to the copy: first-db.");
    }

    @Test
    void aDeletionNamesWhatOtherObjectsLose() throws UnusableFileException {
        Design design = imported(BAN, DENIAL);

        assertThat(effectsOfDeleting(design, "shop")).contains("ban no longer applies to web", "first-db no longer applies to web");
        assertThat(effectsOfDeleting(imported("^web", DENIAL), "shop")).contains("ban now applies to web");
        assertThat(effectsOfDeleting(design, "db")).contains("viewer has adapted permissions");
        assertThat(effectsOfDeleting(design, "n3")).contains("home has a rule that still names n3");
    }

    @Test
    void theMembersOfADeletedGroupStayDisabled() throws UnusableFileException {
        String disabled = """
                <group id="shop"><meta_attributes id="off"><nvpair id="role" name="target-role" value="Stopped"/></meta_attributes>""";
        Design design = imported(cib(BAN, DENIAL).replace("<group id=\"shop\">", disabled));

        Set<String> actions = ExportedCib.of(folder, deletion(design, "shop").apply(design)).actions();

        assertThat(actions).anyMatch(action -> action.startsWith("db_start")).noneMatch(action -> action.startsWith("web_start"));
    }

    @Test
    void theChildOfADeletedCloneGetsNoRoleOfAClone() throws UnusableFileException {
        String clone = """
                <clone id="pair"><primitive id="state" class="ocf" provider="pacemaker" type="Stateful"/><meta_attributes id="roles">
                  <nvpair id="promotes" name="promotable" value="true"/><nvpair id="role" name="target-role" value="Unpromoted"/>
                </meta_attributes></clone></resources>""";
        Design design = imported(cib(BAN, DENIAL).replace("</resources>", clone));

        assertThat(ExportedCib.of(folder, deletion(design, "pair").apply(design)).objection()).isEmpty();
    }

    @Test
    void theCopyOfABundleGetsAFreePort() throws UnusableFileException {
        String bundle = """
                <bundle id="box"><podman image="box"/><network control-port="3131">
                  <port-mapping id="http" port="8080"/><port-mapping id="data" range="9000-9010"/>
                </network></bundle></resources>""";
        Design design = imported(cib(BAN, DENIAL).replace("</resources>", bundle));

        Edit copy = copy(design, "box");

        assertThat(ExportedCib.of(folder, copy.apply(design)).text())
                .containsOnlyOnce("control-port=\"3131\"").containsOnlyOnce("control-port=\"3132\"")
                .containsOnlyOnce("port=\"8081\" internal-port=\"8080\"").containsOnlyOnce("9000-9010");
        assertThat(Assumed.inFull(copy.assumed()).orElseThrow()).contains("8081 instead of 8080", "in use: 9000-9010");
    }

    @Test
    void aCopyNamesItsNewAddress() throws UnusableFileException {
        String address = """
                <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                  <instance_attributes id="vip-a"><nvpair id="vip-ip" name="ip" value="10.0.0.50"/></instance_attributes>
                </primitive></resources>""";
        Design design = imported(cib(BAN, DENIAL).replace("</resources>", address));

        assertThat(Assumed.inFull(copy(design, "vip").assumed())).contains("Assumed address: 10.0.0.51 instead of 10.0.0.50.");
    }

    @Test
    void aRemovedPermissionIsOneDifference() throws UnusableFileException {
        Design design = imported(BAN, DENIAL);

        assertThat(permissions(design)).containsExactly("permission reference=login: deny", "permission xpath=/cib: read");
        assertThat(permissions(Edit.put("", withoutDenial(design)).apply(design))).containsExactly("permission xpath=/cib: read");
    }

    private static List<String> permissions(Design design) {
        Map<ValueKey, String> values =
                ConfigurationValues.of(CibOutline.of(design.topology(), Map.of()).configuration()).get(ObjectKey.Type.ACL_ROLE.key(
                        "viewer"));
        return values.entrySet().stream().map(each -> each.getKey().label() + ": " + each.getValue()).toList();
    }

    private static AclRole withoutDenial(Design design) {
        AclRole role = design.topology().named(AclRole.class, "viewer").orElseThrow();
        return role.withPermissions(List.of(role.permissions().getLast()));
    }

    private static Design imported(String pattern, String denial) throws UnusableFileException {
        return imported(cib(pattern, denial));
    }

    private static Design imported(String cib) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", cib)), false).design();
    }

    private static List<ElementId> ids(Design design, String name) {
        return List.of(design.topology().named(ClusterElement.class, name).orElseThrow().id());
    }

    private static Edit copy(Design design, String name) {
        return Copying.duplicate(design, ids(design, name), Design.EMPTY).orElseThrow().edit();
    }

    private static Edit deletion(Design design, String name) {
        return Edit.remove("Delete " + name, ids(design, name));
    }

    private static List<String> effectsOfDeleting(Design design, String name) {
        return Impact.of(design, Facts.of(design.topology()), deletion(design, name), ids(design, name)).effects();
    }

    private String readByRita(Design design) throws IOException {
        Files.writeString(folder.resolve("edited.xml"), ExportedCib.of(folder, design).text());
        String cibadmin = RealTool.require("cibadmin").program().toString();
        return RealTool.require("env").run(folder, "CIB_file=edited.xml", "CIB_user=rita", cibadmin, "--query").output();
    }
}
