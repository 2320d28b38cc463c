package org.quorate.compose.consequences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// A deletion is refused if a reference that stays would mean something else for the objects that stay.
class DeletedReferencesTest {

    private static final String CLUSTER = """
            quorate: 8
            cluster:
              nodes: [{node: node1}, {node: node2}]
              resources:
                - {primitive: web, agent: "systemd:web"}
                - {primitive: queue, agent: "systemd:queue"}
                - {primitive: mail, agent: "systemd:mail"}
                - {group: jobs, members: [queue, mail]}
              tags: [{tag: all, of: [web, jobs]}]
            """;
    private static final String ACL = "acls: [{aclRole: guest, permissions: [{kind: deny, xpath: \"%s\"}]}]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            //group[@id='jobs']              | jobs
            //resources/primitive            | jobs
            //group[primitive[@id='queue']]  | queue
            //group[                         | jobs
            """)
    void anXpathThatWouldCoverSomethingElseIsNamed(String xpath, String deleted) {
        assertThatThrownBy(() -> without(deleted, ACL.formatted(xpath))).isInstanceOf(RefusedEdit.class)
                .hasMessageContaining("the XPath " + xpath + " in ACL role guest");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            //group[@id='jobs']              | queue
            //primitive[@id='queue']         | jobs
            //primitive[@id='queue']         | queue
            //obj_ref[@id='jobs']            | web
            /cib                             | jobs
            //group[                         | guest
            """)
    void anXpathMayLoseWhatIsDeleted(String xpath, String deleted) throws UnusableFileException {
        assertThat(without(deleted, ACL.formatted(xpath)).topology().elements()).noneMatch(each -> each.name().equals(deleted));
    }

    @Test
    void preservedXmlThatNeedsTheObjectIsNamed() {
        String constraint = "constraints: [{unmodelled: odd, xml: \"<rsc_ticket id='odd' rsc='web' ticket='a'/>\"}]";

        assertThatThrownBy(() -> without("web", constraint)).isInstanceOf(RefusedEdit.class).hasMessageContaining("the reference to web");
    }

    private static Design without(String name, String line) throws UnusableFileException {
        Design design = DesignText.parse("shop.yaml", CLUSTER + "  " + line + "\n").design();
        ElementId id = design.topology().named(ClusterElement.class, name).orElseThrow().id();
        return Consequences.PLAIN.completed(Edit.remove("Delete", List.of(id)), design).apply(design);
    }
}
