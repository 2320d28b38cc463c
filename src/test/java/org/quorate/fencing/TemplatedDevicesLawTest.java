package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.compose.copying.Copying;
import org.quorate.finding.Finding;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Reinstatement;

/// A primitive that gets a fence agent from its template is edited as a fence device.
class TemplatedDevicesLawTest {

    static IntStream seeds() {
        return IntStream.range(0, TargetNaming.ALL.size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noChangeWeakensFencing(int seed) {
        Design design = withTemplates(RandomFencing.sound(seed));

        assertThat(new FencingLaws(design).weakenedBy(OfferedChange.all(design))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFixesLeaveTheSameFindings(int seed) {
        Design plain = RandomFencing.faulty(seed);

        assertThat(resultsOfFixes(withTemplates(plain))).containsAll(resultsOfFixes(plain));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void renamingDeletingAndCopyingGiveTheSameDevices(int seed) {
        Design plain = RandomFencing.sound(seed);
        List<String> expected = devicesAfterEdits(plain);

        assertThat(devicesAfterEdits(withTemplates(plain))).containsExactlyElementsOf(expected);
        assertThat(devicesAfterEdits(withParametersInTemplates(plain))).containsExactlyElementsOf(expected);
    }

    private static List<String> devicesAfterEdits(Design design) {
        List<String> results = new ArrayList<>();
        for (Element element : design.topology().elements()) {
            if (element instanceof ClusterNode || element instanceof Host || element instanceof Pdu) {
                List<ElementId> selected = List.of(element.id());
                Design deleted = Edit.remove("Delete", selected).apply(design);
                Design renamedSince = Edit.rename(design.topology().all(ClusterNode.class).toList().getLast().id(), "last").apply(deleted);
                results.add("rename " + devices(element, Edit.rename(element.id(), "renamed").apply(design)));
                results.add("delete " + devices(element, deleted));
                Reinstatement.of(design, deleted, renamedSince).ifPresent(back -> results.add("restore " + devices(element, back)));
                Copying.duplicate(design, selected, Design.EMPTY)
                        .ifPresent(copy -> results.add("copy " + devices(element, copy.edit().apply(design))));
            }
        }
        return results;
    }

    private static String devices(Element edited, Design design) {
        List<String> devices = new ArrayList<>();
        for (Primitive device : Facts.of(design.topology()).topology().fenceDevices().toList()) {
            List<String> parameters = device.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                    .map(pair -> pair.name() + "=" + device.parameter(pair.name()).orElse("")).distinct().sorted().toList();
            devices.add(device.name() + " " + device.agent() + " " + parameters);
        }
        return edited.name() + ": " + devices;
    }

    private static List<String> resultsOfFixes(Design design) {
        List<String> results = new ArrayList<>();
        for (OfferedChange fix : OfferedChange.fixes(design, Facts.of(design.topology()))) {
            List<String> remaining = FencingLaws.warnings(fix.edit().apply(design)).map(Finding::rule).sorted().toList();
            results.add("%s (%s) leaves %s".formatted(fix.source(), fix.label(), remaining));
        }
        return results;
    }

    /// Moves the agent of each fence device into a template.
    private static Design withTemplates(Design design) {
        return withTemplates(design, false);
    }

    private static Design withParametersInTemplates(Design design) {
        return withTemplates(design, true);
    }

    private static Design withTemplates(Design design, boolean movesParameters) {
        List<Element> changed = new ArrayList<>();
        for (Primitive device : design.topology().fenceDevices().toList()) {
            String name = device.name() + "-template";
            List<NvSet> inherited = movesParameters ? device.instanceAttributes() : List.of();
            List<NvSet> own = movesParameters ? List.of() : device.instanceAttributes();
            changed.add(new Template(Designs.id(name), name, device.agent(), Optional.empty(), inherited, List.of(), List.of(),
                    Operations.NONE, Foreign.NONE));
            changed.add(device.withAgent(AgentName.OF_TEMPLATE).withTemplate(Optional.of(name)).withInstanceAttributes(own));
        }
        return Edit.put("Use templates", changed).apply(design);
    }
}
