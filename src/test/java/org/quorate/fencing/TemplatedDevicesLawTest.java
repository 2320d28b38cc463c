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
import org.quorate.finding.Finding;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Foreign;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.edit.Edit;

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
        List<Element> changed = new ArrayList<>();
        for (Primitive device : design.topology().fenceDevices().toList()) {
            String name = device.name() + "-template";
            changed.add(new Template(Designs.id(name), name, device.agent(), Optional.empty(), List.of(), List.of(), List.of(),
                    Operations.NONE, Foreign.NONE));
            changed.add(new Primitive(device.id(), device.name(), AgentName.OF_TEMPLATE, Optional.of(name), device.description(),
                    device.instanceAttributes(), device.metaAttributes(), device.utilization(), device.operationSet(), device.machine(),
                    device.wiring(), device.foreign(), device.times()));
        }
        return Edit.put("Use templates", changed).apply(design);
    }
}
