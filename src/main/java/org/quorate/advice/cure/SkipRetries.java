package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.text.Ranges;

/// Tries each fence device only once, so that the next fencing level starts sooner. A node's last level keeps its retries.
final class SkipRetries implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        if (trouble.last().fenced().stream().allMatch(each -> each.attempts().isEmpty())) {
            return List.of();
        }
        List<Primitive> devices = new ArrayList<>();
        Map<String, List<String>> namesByOption = new LinkedHashMap<>();
        for (FenceDevice device : withFallback(trouble.facts())) {
            String option = trouble.facts().fenceTimeouts().retriesParameter(device);
            Primitive written = trouble.topology().named(Primitive.class, device.name()).orElse(null);
            if (written != null && device.primitive().parameter(option).isEmpty()) {
                devices.add(written.withInstanceAttributes(NvSet.with(written.instanceAttributes(), option, Optional.of(Value.of("1")))));
                namesByOption.computeIfAbsent(option, _ -> new ArrayList<>()).add(device.name());
            }
        }
        if (devices.isEmpty()) {
            return List.of();
        }
        String label = namesByOption.entrySet().stream().map(each -> "%s=1 for %s".formatted(each.getKey(), Ranges.of(each.getValue())))
                .collect(Collectors.joining(", and ", "Set ", ""));
        return List.of(new Candidate(Edit.put(label, devices), Optional.of(devices.getFirst().id()), Candidate.Effort.CONFIGURATION)
                .needing("Check that the fence devices answer reliably: after one missed answer, Pacemaker uses the next level."));
    }

    private static List<FenceDevice> withFallback(Facts facts) {
        Set<String> used = new LinkedHashSet<>();
        Set<String> last = new HashSet<>();
        FencingMatrix.of(facts).byDevice().map(FencingMatrix.ByDevice::possible).filter(ways -> !ways.isEmpty()).forEach(ways -> {
            ways.forEach(way -> way.cells().forEach(cell -> used.add(cell.device())));
            ways.getLast().cells().forEach(cell -> last.add(cell.device()));
        });
        return used.stream().filter(name -> !last.contains(name)).flatMap(name -> facts.fencing().device(name).stream())
                .filter(device -> device.agent() != FenceAgent.WATCHDOG).toList();
    }
}
