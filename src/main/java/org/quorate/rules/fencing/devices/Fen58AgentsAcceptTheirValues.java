package org.quorate.rules.fencing.devices;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.FenceValues;
import org.quorate.model.ClusterPart;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Fen58AgentsAcceptTheirValues implements Rule {

    @Override
    public String id() {
        return "FEN-58";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().filter(FenceDevice::enabled).flatMap(device -> FenceValues
                .refused(device, facts.fenceTimeouts())
                .map(refusal -> Problem.of(refusal.text() + ".", device.primitive().id()).at(refusal.parameter())
                        .withCase(switch (refusal.kind()) {
                            case NOT_A_NUMBER -> "not-a-number";
                            case UNKNOWN_WORD -> "unknown-word";
                            case LONG_WAIT -> "long-wait";
                            case URL -> "url";
                        })
                        .because("The device cannot fence any node.")));
    }
}
