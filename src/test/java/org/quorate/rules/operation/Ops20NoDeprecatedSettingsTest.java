package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Fixes;
import org.quorate.rules.MissingData;
import org.quorate.rules.Remedy;
import org.quorate.rules.RuleVerdict;

class Ops20NoDeprecatedSettingsTest {

    private final Ops20NoDeprecatedSettings rule = new Ops20NoDeprecatedSettings();

    private static Design design(String version, String properties) {
        Designs designs = Designs.cluster().nodes(2);
        for (String setting : properties.split(" ", -1)) {
            designs.property(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        return Versioned.to(version, designs.design());
    }

    private static String properties(Design design) {
        return design.topology().cluster().properties().stream().flatMap(set -> set.pairs().stream())
                .map(pair -> pair.name() + "=" + pair.text().orElseThrow()).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.0.3  | stonith-enabled=false stonith-timeout=90s concurrent-fencing=true | fencing-enabled=false fencing-timeout=90s
            3.0.1  | stonith-enabled=false concurrent-fencing=yes                      | stonith-enabled=false
            3.0    | stonith-timeout=90s concurrent-fencing=true                       | stonith-timeout=90s
            2.1.8  | concurrent-fencing=true no-quorum-policy=suicide                  | concurrent-fencing=true no-quorum-policy=suicide
            2.1.9  | no-quorum-policy=suicide                                          | no-quorum-policy=fence
            3.0.3  | concurrent-fencing=false cluster-ipc-limit=900                    | concurrent-fencing=false cluster-ipc-limit=900
            3.0.3  | stonith-timeout=90s fencing-timeout=120s                          | fencing-timeout=120s
            3.0.3  | stop-orphan-resources=false                                       | stop-removed-resources=false
            3.0.3  | stop-removed-resources=true stop-orphan-resources=false           | ''
            """)
    void theFixKeepsTheMeaning(String version, String written, String fixed) {
        Design result = Fixes.apply(design(version, written), List.of("OPS-20")).design();

        assertThat(properties(result)).isEqualTo(fixed);
    }

    @Test
    void anUnknownVersionSkipsTheRuleIfItMatters() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("stonith-timeout", "90s")).lacks(MissingData.OTHER);
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("batch-limit", "1")).findsNothing();
    }

    @Test
    void aSettingWithoutReplacementHasNoFix() {
        RuleVerdict.of(rule, design("3.0.0", "concurrent-fencing=false")).finds(on().at("concurrent-fencing").ofCase("no-replacement"))
                .offersNothing();
    }

    @Test
    void aSettingInTwoSetsHasNoFix() {
        List<NvSet> sets = List.of(NvSet.of(Nv.of("concurrent-fencing", "true")), NvSet.of(Nv.of("concurrent-fencing", "false")));
        Design design = Changes.cluster(design("3.0.0", "batch-limit=1"), cluster -> cluster.withProperties(sets));

        RuleVerdict.of(rule, design).finds(on().at("concurrent-fencing").ofCase("needless")).offersNothing();
    }

    @Test
    void metaAttributesAndOperationsCountToo() {
        Design design = Versioned.to("3.0.0", Designs.cluster().nodes(2).resource("db").meta("db", "master-max", "1").design());
        Primitive database = design.topology().named(Primitive.class, "db").orElseThrow();
        List<Operation> operations = List.of(Operation.of("monitor", "10s", Map.of("record-pending", "true")));

        RuleVerdict.of(rule, Edit.put("", Components.with(database, "operationSet", Operations.of(operations))).apply(design))
                .finds(on("db").at("master-max").ofCase("renamed"), on("db").at("record-pending").ofCase("needless")).everyFixRemoves();
    }

    @Test
    void theScoreOfAnOrderingBecomesItsKind() throws UnusableFileException {
        String cib = """
                <cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes/><resources>
                <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
                <group id="g"><meta_attributes id="m"><nvpair id="o" name="ordered" value="false"/></meta_attributes>
                <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/></group></resources>
                <constraints><rsc_order id="a-then-g" first="a" then="g" score="0"/></constraints></configuration></cib>
                """;
        Design design = Versioned.to("3.0.0", Importer.read(List.of(new NamedText("cib.xml", cib)), true).design());

        Design fixed = Fixes.apply(design, List.of("OPS-20")).design();

        assertThat(fixed.topology().all(OrderConstraint.class)).extracting(OrderConstraint::kind).containsExactly(Optional.of("Optional"));
        RuleVerdict.of(rule, fixed).finds(on("resource.g").at("ordered").ofCase("group"));
    }

    @ParameterizedTest
    @CsvSource({"3.0.3, batch-limit=1 fencing-timeout=90s", "2.1.7, batch-limit=1 stonith-timeout=90s concurrent-fencing=true"})
    void otherFixesWriteTheCurrentForm(String version, String expected) {
        Design design = design(version, "batch-limit=1");

        Design fixed = Remedy.setProperty("stonith-timeout", "90s").then(Remedy.setProperty("concurrent-fencing", "true")).apply(design);

        assertThat(properties(fixed)).isEqualTo(expected);
    }
}
