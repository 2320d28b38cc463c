package org.quorate.rules.fencing.delays;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.DeviceDelays;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Fen31DelaysOnlyForTwo extends BuiltInRule {

    private static final List<String> DELAYS = List.of(DeviceDelays.BASE, DeviceDelays.MAX);

    Fen31DelaysOnlyForTwo() {
        super(declare("FEN-31"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean votesDecide = facts.nodes().clusterNodes().size() > 2 || facts.topology().quorumDevice().isPresent();
        return !votesDecide || !facts.fencing().isEnabled() ? Stream.empty() : facts.fencing().devices().stream().map(FenceDevice::primitive)
                .filter(device -> DELAYS.stream().anyMatch(name -> device.parameter(name).isPresent()))
                .map(device -> Problem.of(device.name() + " has a fencing delay, although quorum already prevents a fence race.",
                        device.id())
                        .at(DELAYS.stream().filter(name -> device.parameter(name).isPresent()).findFirst().orElseThrow())
                        .because("Only the partition with quorum fences, so the delay only slows down recovery.")
                        .fix("Remove the delays of " + device.name(), DELAYS.stream()
                                .map(name -> ResourceRemedy.removeParameter(device, name)).reduce(Edit::then).orElseThrow()));
    }
}
