package org.quorate.rules.domains;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Dom04TieBreakersOutside extends BuiltInRule {

    Dom04TieBreakersOutside() {
        super(declare("DOM-04").inputs(RequiredInputs.ANY_FILE.andCorosync()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FailureDomain> halves = FailureDomains.of(facts).of(FailureDomain.Kind.SITE)
                .filter(site -> facts.nodes().clusterNodes().stream()
                .anyMatch(node -> node.machine().filter(site.machines()::contains).isPresent())).toList();
        return halves.size() != 2 ? Stream.empty() : halves.stream().flatMap(half -> Stream.concat(device(facts, half), disks(facts, half)));
    }

    private static Stream<Problem> device(Facts facts, FailureDomain half) {
        return facts.topology().quorumDevice().filter(device -> !FailureDomains.of(facts).outage(half).works(device.id())).stream()
                .map(device -> Problem.of("The qnetd host of quorum device %s is located at %s, together with cluster nodes."
                        .formatted(device.name(), half), device.id(), half.element())
                        .because("If %s fails, the other site also loses the vote of the quorum device.".formatted(half)));
    }

    /// of three disks two must be left
    private static Stream<Problem> disks(Facts facts, FailureDomain half) {
        List<String> disks = facts.sbd().disks().value().orElse(List.of());
        List<SharedVolume> lost = SharedVolume.in(facts.topology()).stream()
                .filter(volume -> volume.copies().stream().noneMatch(FailureDomains.of(facts).outage(half)::works)).toList();
        List<String> there = disks.stream().filter(disk -> lost.stream().anyMatch(volume -> volume.holds(disk))).toList();
        return disks.size() < 3 || there.size() * 2 <= disks.size() ? Stream.empty()
                : Stream.of(Problem.of("%d of %d SBD disks are located at %s, together with cluster nodes."
                        .formatted(there.size(), disks.size(), half), half.element())
                        .because("If %s fails, the other site loses most SBD disks and cannot fence with them.".formatted(half)));
    }
}
