package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.Tag;
import org.quorate.rules.RuleVerdict;

class Res18EmptyGroupTest {

    private final Res18EmptyGroup rule = new Res18EmptyGroup();

    @Test
    void empty() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).group("g")).finds(on("g")).about("g").everyFixRemoves();
    }

    @Test
    void anEmptyTag() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).with(new Tag(Designs.id("t"), "t", List.of(), Foreign.NONE))).finds(on("t"))
                .everyFixRemoves();
    }

    @Test
    void withAMember() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").group("g", "A")).findsNothing();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<clone id='webs'>%s%s</clone>", "<master id='webs'/>", "<clone id='c'><clone id='webs'>%s</clone></clone>",
            "<group id='g'>%s<group id='webs'>%s</group></group>", "<bundle id='webs'><podman image='web'/>%s%s</bundle>",
            "<primitive id='webs' class='ocf'/>"})
    void anInvalidStructureIsReportedInsteadOfItsConstraint(String resource) throws UnusableFileException {
        String cib = """
                <cib validate-with='pacemaker-3.5'><configuration><crm_config/><nodes/><resources>%s</resources>
                <constraints><rsc_location id='l' rsc='webs' node='n1' score='1'/></constraints></configuration></cib>
                """.formatted(resource.formatted("<primitive id='a' class='lsb' type='a'/>", "<primitive id='b' class='lsb' type='b'/>"));
        Design design = Importer.read(List.of(new NamedText("cib.xml", cib)), false).design();

        assertThat(RuleVerdict.of(rule, design).first().message()).contains("webs");
        RuleVerdict.of(new Res04UnknownResource(), design).findsNothing();
    }
}
