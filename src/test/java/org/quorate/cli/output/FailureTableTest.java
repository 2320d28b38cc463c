package org.quorate.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

@Tag("wording")
class FailureTableTest {

    private static final List<String> RACKS = IntStream.rangeClosed(1, 50).mapToObj(number -> "rack" + number).toList();

    @Test
    void failuresWithOneImpactAreCounted() {
        assertThat(table(_ -> List.of("node1"))).contains("44", "others").doesNotContain("rack7");
    }

    @Test
    void alikeRacksShareARowThatCountsTheirNodes() {
        assertThat(table(rack -> IntStream.rangeClosed(1, 20).mapToObj(number -> rack + "n" + number).toList()))
                .contains("rack1n1 to rack1n20", "49 similar failures", "20 unfenced nodes each").doesNotContain("rack2");
    }

    private static String table(Function<String, List<String>> unfenced) {
        Designs designs = Designs.cluster().nodes(3);
        RACKS.forEach(designs::rack);
        Facts facts = designs.facts();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        List<SweepResult.Failure> failures =
                RACKS.stream().map(rack -> new SweepResult.Failure(List.of(new Event.Fail(Part.of(Designs.id(rack)))),
                        true, unfenced.apply(rack), List.of(), Map.of(), Map.of())).toList();
        new FailureTable(facts, WhatIf.of(facts).words(), Set.of(), new Streams(InputStream.nullInputStream(), out, out, false).text())
                .print("FAILURE", failures);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
