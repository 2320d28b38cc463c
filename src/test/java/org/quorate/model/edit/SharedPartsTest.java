package org.quorate.model.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.compose.copying.Copying;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.AclRole;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.simulate.ids.ExportedIds;

/// Deletes, copies and restores objects that share parts by `id-ref`.
class SharedPartsTest {

    private static final String CIB = """
            <cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/>
              <resources>
                <primitive id="a" class="ocf" provider="x" type="y">
                  <instance_attributes id="shared"><nvpair id="nic" name="nic" value="bond1"/></instance_attributes>
                  <operations id="ops"><op id="watch" name="monitor" interval="10s"/></operations>
                </primitive>
                <primitive id="b" class="ocf" provider="x" type="y">
                  <instance_attributes id="own"><nvpair id-ref="nic" name="port"/>
                    <nvpair id-ref="nic"/></instance_attributes>
                </primitive>
                <primitive id="c" class="ocf" provider="x" type="y">
                  <instance_attributes id-ref="shared"/><operations id-ref="ops"/></primitive>
                <primitive id="d" class="ocf" provider="x" type="y">
                  <instance_attributes id-ref="shared"/><novel id="kept"/></primitive>
              </resources>
              <constraints>
                <rsc_order id="first"><resource_set id="pair"><resource_ref id="a"/>
                  <resource_ref id="b"/></resource_set></rsc_order>
                <rsc_colocation id="second" score="1"><resource_set id-ref="pair"/></rsc_colocation>
              </constraints>
              <acls><acl_role id="role">
                <acl_permission id="on-a" kind="deny" reference="a"/>
                  <acl_permission id="on-set" kind="deny" reference="shared"/>
                <acl_permission id="on-b" kind="deny" reference="b"/>
              </acl_role></acls>
            </configuration></cib>
            """;

    private Design design;

    @BeforeEach
    void read() throws UnusableFileException {
        design = imported(CIB);
    }

    @Test
    void theOthersKeepWhatTheySharedWithADeletedResource() {
        Design after = without("a");

        assertValid(after);
        assertThat(effective(after, "b").parameter("port")).contains("bond1");
        assertThat(List.of("b", "c", "d")).allMatch(name -> effective(after, name).parameter("nic").orElseThrow().equals("bond1"));
        assertThat(effective(after, "c").operations()).hasSize(1);
        assertThat(after.topology().named(AclRole.class, "role").orElseThrow().permissions())
                .extracting(permission -> permission.reference().orElseThrow()).containsExactly("b");
    }

    @Test
    void aSharedResourceSetLastsAsLongAsItsMembers() {
        Design after = without("first", "a");

        assertValid(after);
        assertThat(after.topology().named(Constraint.class, "second").orElseThrow().resources()).containsExactly("b");
        assertThat(without("a", "b").topology().all(Constraint.class)).isEmpty();
    }

    @Test
    void copiesAreCompleteAndHaveTheirOwnIds() {
        Design clip = Copying.clip(design, ids("b", "c", "d"));
        Design elsewhere = Copying.paste(Design.EMPTY, clip).orElseThrow().edit().apply(Design.EMPTY);

        assertValid(elsewhere);
        assertThat(effective(elsewhere, "d").parameter("nic")).contains("bond1");
        assertValid(Copying.paste(design, clip).orElseThrow().edit().apply(design));
    }

    @Test
    void aPasteAfterACutRepeatsNoIdOfAnEditedHeir() {
        Design cut = without("a");
        Primitive heir = cut.topology().named(Primitive.class, "c").orElseThrow();
        NvSet edited = heir.instanceAttributes().getFirst().withPairs(List.of(Nv.of("nic", "bond2")));
        Design now = Edit.put("", heir.withInstanceAttributes(List.of(edited))).apply(cut);

        assertThat(Reinstatement.of(design, cut, cut)).contains(design);
        assertValid(Reinstatement.of(design, cut, now).orElseThrow());
    }

    @Test
    void aCopyDoesNotGetTheIdOfAPartAsItsName() throws UnusableFileException {
        design = imported(CIB.replace("\"watch\"", "\"first-1\"").replace("\"own\"", "\"first-2\""));

        assertValid(duplicated("first"));
    }

    @Test
    void aConstraintOnATemplateIsNotDuplicated() throws UnusableFileException {
        design = imported(CIB.replace("</resources>", "<template id='t' class='lsb' type='x'/><primitive id='e' template='t'/></resources>")
                .replace("</constraints>", "<rsc_location id='third' rsc='t' node='n' score='1'/></constraints>"));

        assertThat(duplicated("e").topology().all(Constraint.class)).hasSize(3);
        assertThat(duplicated("t").topology().all(Constraint.class)).hasSize(3);
    }

    @Test
    void noResourceKeepsAContainerThatIsMissing() throws UnusableFileException {
        String meta = "<meta_attributes id='m'><nvpair id='p' name='container' value='c'/></meta_attributes>";
        design = imported(CIB.replace("<novel id=\"kept\"/>", meta));

        assertThat(without("c").topology().all(Primitive.class)).extracting(Primitive::name).containsExactly("a", "b");

        Design elsewhere = Copying.paste(Design.EMPTY, Copying.clip(design, ids("d"))).orElseThrow().edit().apply(Design.EMPTY);
        assertThat(effective(elsewhere, "d").meta("container")).isEmpty();
    }

    @Test
    void aGroupNoLongerNamesItsDeletedContainer() throws UnusableFileException {
        String meta = "<meta_attributes id='m'><nvpair id='p' name='container' value='c'/></meta_attributes>";
        String group = "<group id='g'>" + meta + "<primitive id='e' class='lsb' type='x'/></group>";
        design = imported(CIB.replace("</resources>", group + "</resources>"));

        assertThat(without("c").topology().named(Group.class, "g").orElseThrow().metaAttributes()).isEmpty();
    }

    @Test
    void theMembersOfADeletedGroupKeepItsPermissions() throws UnusableFileException {
        String group = "<group id='g'><primitive id='e' class='lsb' type='x'/><primitive id='f' class='lsb' type='x'/></group>";
        design = imported(CIB.replace("</resources>", group + "</resources>").replace("reference=\"a\"", "reference='g'"));

        assertValid(without("g"));
        assertThat(without("g").topology().named(AclRole.class, "role").orElseThrow().permissions())
                .extracting(permission -> permission.reference().orElseThrow()).containsExactly("e", "f", "shared", "b");
    }

    private static Design imported(String cib) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", cib)), true).design();
    }

    private Design duplicated(String name) {
        return Copying.duplicate(design, ids(name), Design.EMPTY).orElseThrow().edit().apply(design);
    }

    private Design without(String... names) {
        return Edit.remove("", ids(names)).apply(design);
    }

    private List<ElementId> ids(String... names) {
        return design.topology().elements().stream().filter(each -> List.of(names).contains(each.name())).map(Element::id).toList();
    }

    private static Primitive effective(Design design, String name) {
        return Facts.of(design.topology()).topology().named(Primitive.class, name).orElseThrow();
    }

    private static void assertValid(Design design) {
        ExportedIds ids = ExportedIds.of(Facts.of(design.topology()));
        assertThat(ids.dangling()).isEmpty();
        assertThat(ids.duplicates()).isEmpty();
    }
}
