package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.Severity;
import org.quorate.importing.ForkedTool.Call;
import org.quorate.importing.ForkedTool.Job;
import org.quorate.importing.crmsh.CrmConfiguration;
import org.quorate.importing.draft.CibDraft;

/// Random calls of `crm` give the same CIB as the real crmsh, and the same calls are refused.
class CrmSequencesTest {

    /// Without a feature set, crmsh commits with an old patch format that changes the order of elements.
    private static final String EMPTY_CLUSTER = """
            <cib validate-with="pacemaker-3.9" crm_feature_set="3.10.2" have-quorum="1" epoch="1" num_updates="0" admin_epoch="0">
              <configuration>
                <crm_config>
                  <cluster_property_set id="cib-bootstrap-options">
                    <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
                  </cluster_property_set>
                </crm_config>
                <nodes>
                  <node id="1" uname="n1"/>
                  <node id="2" uname="n2"/>
                  <node id="3" uname="n3"/>
                </nodes>
                <resources/>
                <constraints/>
              </configuration>
              <status/>
            </cib>
            """;
    private static final Set<String> SETS = Set.of("instance_attributes", "meta_attributes", "utilization");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aSample(long seed) throws Exception {
        compare(RandomCrmScript.of(seed, 12));
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("quorate.sequences", ProofSize.CURRENT.of(100)))
                .map(i -> i + Long.getLong("quorate.firstSeed", 101));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void many(long seed) throws Exception {
        compare(RandomCrmScript.of(seed, 20));
    }

    private void compare(List<Call> calls) throws Exception {
        Job job = new Job(folder, calls);
        Files.writeString(job.cib(), EMPTY_CLUSTER);
        RealTool.requireAsRoot("crm");
        ForkedTool.run("crm", List.of(job), folder);

        String script = RandomCrmScript.PREAMBLE;
        long errors = 0;
        for (int i = 0; i < calls.size(); i++) {
            script += RandomCrmScript.text(calls.get(i));
            CibDraft draft = CrmConfiguration.read(script);
            long before = errors;
            errors = draft.problems().stream().filter(problem -> problem.severity() == Severity.ERROR).count();
            RealTool.Outcome real = job.outcome(i);
            assertThat(errors > before).as("the last call is refused%n%s%s%s", script, real.said(), draft.problems())
                    .isEqualTo(real.exit() != 0);
        }
        XmlElement expected = withMergedSets(XmlText.parse(Files.readString(job.cib())));
        XmlElement actual = withMergedSets(CrmConfiguration.read(script).cib(Map.of()));
        assertThat(CibValues.difference(expected, actual)).as(script).isEmpty();
        assertThat(CibValues.memberOrder(actual)).as(script).isEqualTo(CibValues.memberOrder(expected));
        assertThat(resourceOrder(actual)).as(script).isEqualTo(resourceOrder(expected));
    }

    /// Whether crm_resource adds to a set or creates another depends on IDs that the tools make up, and has no effect.
    private static XmlElement withMergedSets(XmlElement element) {
        boolean hasDefaults = element.name().endsWith("_defaults");
        Map<Boolean, List<XmlElement>> byKind =
                element.children().stream().collect(Collectors.partitioningBy(child -> !hasDefaults && SETS.contains(child.name())));
        List<XmlElement> children =
                new ArrayList<>(byKind.getOrDefault(false, List.of()).stream().map(CrmSequencesTest::withMergedSets).toList());
        byKind.getOrDefault(true, List.of()).stream()
                .collect(Collectors.groupingBy(XmlElement::name,
                        Collectors.flatMapping(set -> set.children().stream(), Collectors.toList())))
                .forEach((name, pairs) -> children.addAll(pairs.isEmpty() ? List.of() : List.of(new XmlElement(name, Map.of(), pairs))));
        return new XmlElement(element.name(), element.attributes(), children);
    }

    private static List<String> resourceOrder(XmlElement cib) {
        return cib.all().filter(each -> each.name().equals("resources")).flatMap(section -> section.children().stream())
                .flatMap(resource -> resource.attribute("id").stream()).toList();
    }
}
