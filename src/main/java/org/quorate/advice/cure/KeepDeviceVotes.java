package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.model.edit.Changes;

/// Sets `wait_for_all`, with which nodes keep the votes of an `lms` quorum device when the qnetd host fails.
final class KeepDeviceVotes implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.topology().quorumDevice().stream()
                .filter(device -> !device.isFfsplit() && !trouble.outage().works(device.id()))
                .map(device -> Candidate.of("Set wait_for_all, so that the nodes keep the votes of %s if it fails".formatted(device.name()),
                        Optional.empty(), Candidate.Effort.OPTION,
                        design -> Changes.quorumOption(design, "wait_for_all", Optional.of("1"))))
                .toList();
    }
}
