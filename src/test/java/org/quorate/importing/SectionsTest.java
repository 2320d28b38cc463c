package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;

class SectionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"01-fencing-levels", "02-remote-guest", "05-constraints", "07-tags-acls-alerts", "08-defaults-rules"})
    void eachSectionAgreesWithItsCibAndAllMakeIt(String name) throws Exception {
        Imported whole = Partial.read(Partial.cib(name));
        XmlElement configuration = XmlText.parse(Partial.cib(name)).children().getFirst();
        List<NamedText> files = new ArrayList<>();
        for (XmlElement section : configuration.children()) {
            files.add(new NamedText(section.name(), XmlText.of(section)));
            Partial.agrees(Partial.read(XmlText.of(section)), whole);
        }

        assertThat(Clusters.of(files)).hasSize(1);
        assertThat(Importer.read(files, false).design().topology().elements())
                .containsExactlyInAnyOrderElementsOf(whole.design().topology().elements());
        assertThat(Partial.findings(Partial.read(XmlText.of(configuration)).design())).isEqualTo(Partial.findings(whole.design()));
    }

    @Test
    void anExportOfAPartSaysThatItIsOne() {
        String resources = "<resources><primitive id='a' class='ocf' provider='pacemaker' type='Dummy'/></resources>";
        Answer answer = Answer.typing(resources, "export", "-", "--format", "pcs");

        assertThat(answer.err()).contains("error: The design lacks these parts of the cluster: nodes, ");
        assertThat(answer.out()).contains("The design lacks these parts of the cluster: nodes, ");
    }

    @Test
    void whatAScreenShowsIsKnownAndJudged() throws Exception {
        Design design = Partial.read("""
                [root@a ~]# cibadmin -Q -o resources
                <resources><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>
                [root@a ~]# cibadmin -Q -o constraints
                <constraints/>
                """).design();

        assertThat(design.topology().cluster().unknown()).contains(ClusterPart.TAGS).doesNotContain(ClusterPart.CONSTRAINTS);
        assertThat(Partial.findings(design)).contains("RES-21").doesNotContain("FEN-02");
        assertThat(DesignText.write(design, Comments.NONE)).contains("unknown:");
        assertThat(Importer.into(design, Partial.read("<tags/>")).design().topology().cluster().unknown())
                .contains(ClusterPart.NODES).doesNotContain(ClusterPart.TAGS, ClusterPart.RESOURCES);
        assertThat(Importer.into(design, Partial.read("<resources/>")).changes()).containsExactly("Resource ip was removed.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<tags/>\n<tags/>", "<tags/>\n<html/>", "<tags>\n<tag", "<tags/>\nmore"})
    void whatIsNoFurtherSectionIsAnErrorWithItsLine(String text) {
        assertThatThrownBy(() -> Partial.read(text)).hasMessageStartingWith("text: Line 2: ");
    }
}
