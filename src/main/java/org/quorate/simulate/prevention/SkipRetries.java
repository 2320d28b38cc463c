package org.quorate.simulate.prevention;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FencingMatrix;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.text.Ranges;

/// Tries each BMC only once, so that the next fencing level starts sooner after a loss of power. A node's last level keeps its retries.
final class SkipRetries implements Countermeasure {

    private static final String RETRIES = "pcmk_reboot_retries";

    @Override
    public String kind() {
        return "fencing retries";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        if (trouble.last().fenced().stream().allMatch(each -> each.attempts().isEmpty())) {
            return List.of();
        }
        List<Primitive> devices = withFallback(trouble.facts()).flatMap(name -> trouble.topology().named(Primitive.class, name).stream())
                .filter(device -> device.parameter(RETRIES).isEmpty())
                .map(device -> device.withInstanceAttributes(NvSet.with(device.instanceAttributes(), RETRIES, Optional.of(Value.of("1")))))
                .toList();
        if (devices.isEmpty()) {
            return List.of();
        }
        String label = "Set %s=1 for %s".formatted(RETRIES, Ranges.of(devices.stream().map(Primitive::name).toList()));
        return List.of(new Candidate(Edit.put(label, devices), Optional.of(devices.getFirst().id()), Candidate.Effort.CONFIGURATION)
                .withCaveat("If a BMC fails to answer once, Pacemaker uses the next fencing level."));
    }

    private static Stream<String> withFallback(Facts facts) {
        Set<String> used = new LinkedHashSet<>();
        Set<String> last = new HashSet<>();
        facts.fencingMatrix().byDevice().map(FencingMatrix.ByDevice::possible).filter(ways -> !ways.isEmpty()).forEach(ways -> {
            ways.forEach(way -> way.cells().forEach(cell -> used.add(cell.device())));
            ways.getLast().cells().forEach(cell -> last.add(cell.device()));
        });
        return used.stream().filter(name -> !last.contains(name))
                .filter(name -> facts.fencing().device(name).filter(device -> device.agent() == FenceAgent.CONTROLLER).isPresent());
    }
}
