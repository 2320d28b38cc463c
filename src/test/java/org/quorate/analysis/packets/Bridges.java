package org.quorate.analysis.packets;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.RealTool;
import org.quorate.analysis.hardware.Part;

/// Linux bridges and the veth cables between them, which exist in a new network namespace while packets are sent.
final class Bridges {

    /// @param needs the parts without which it is down
    record Bridge(int number, Set<Part> needs) {

        Plug plug() {
            return new Plug(this, false);
        }

        /// No packet passes between the bonded plugs of a bridge, so redundant cables form no loop.
        Plug bonded() {
            return new Plug(this, true);
        }
    }

    record Plug(Bridge bridge, boolean isBonded) {

        private String words() {
            return bridge.number() + (isBonded ? " on" : " off");
        }
    }

    record Packet(Bridge source, Bridge destination) {

        Packet reversed() {
            return new Packet(/* source= */ destination, /* destination= */ source);
        }
    }

    private record Cable(Plug one, Plug other, Set<Part> needs) {

        boolean isDown(List<Part> failed) {
            return Stream.of(needs, one.bridge().needs(), other.bridge().needs()).flatMap(Set::stream).anyMatch(failed::contains);
        }
    }

    private final List<Cable> cables = new ArrayList<>();
    private int count;

    Bridge add(Set<Part> needs) {
        return new Bridge(count++, needs);
    }

    void connect(Plug one, Plug other, Set<Part> needs) {
        cables.add(new Cable(one, other, needs));
    }

    /// Returns the packets that arrive during each failure.
    List<Set<Packet>> send(List<Packet> packets, List<List<Part>> failures, Path folder) throws IOException {
        List<String> plan = new ArrayList<>(List.of("bridges " + count));
        cables.forEach(cable -> plan.add("cable " + cable.one().words() + " " + cable.other().words()));
        packets.forEach(packet -> plan.add("packet " + packet.source().number() + " " + packet.destination().number()));
        for (List<Part> failed : failures) {
            plan.add(IntStream.range(0, cables.size()).filter(cable -> cables.get(cable).isDown(failed)).mapToObj(String::valueOf)
                    .collect(Collectors.joining(" ", "round ", "")));
        }
        RealTool.Outcome result = RealTool.require("unshare").run(folder, "--user", "--map-root-user", "--net", "/usr/bin/python3",
                Path.of("src/test/resources/packets/send.py").toAbsolutePath().toString(),
                Files.write(folder.resolve("plan"), plan).toString());
        assertThat(result.exit()).as(result.error()).isZero();
        return result.output().lines().map(arrived -> IntStream.range(0, packets.size()).filter(packet -> arrived.charAt(packet) == '1')
                .mapToObj(packets::get).collect(Collectors.toSet())).toList();
    }
}
