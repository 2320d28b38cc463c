package org.quorate.rules.fencing.coverage;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterPart;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;

final class Fen14StaticListHasList implements Rule {

    @Override
    public String id() {
        return "FEN-14";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream()
                .filter(device -> device.primitive().parameter("pcmk_host_check").filter("static-list"::equals).isPresent()
                        && !device.listed())
                .map(device -> Problem.of(device.name() + " has pcmk_host_check=static-list, but no pcmk_host_list or pcmk_host_map.",
                        device.primitive().id())
                        .at("pcmk_host_check")
                        .because("The device has no targets and cannot fence any node.")
                        .fix(ResourceRemedy.removeParameter(device.primitive(), "pcmk_host_check")));
    }
}
