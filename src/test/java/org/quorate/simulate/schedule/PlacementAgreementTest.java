package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RealTool;

/// The built-in scheduler, held against Pacemaker's own: on templates, examples and random clusters, from nothing, settled and after
/// random events.
class PlacementAgreementTest {

    private static CrmSimulate tool() {
        RealTool.require("crm_simulate");
        return CrmSimulate.find(60).orElseThrow();
    }

    static Stream<Question> designs() throws IOException {
        return Question.designs().stream();
    }

    @ParameterizedTest
    @MethodSource("designs")
    void placesAsPacemakerDoes(Question question) throws CrmSimulate.Failure {
        assertThat(compared(tool(), question).different()).isEmpty();
    }

    @Test
    void placesRandomClustersAsPacemakerDoes(@TempDir Path folder) throws IOException, InterruptedException {
        assertThat(assertAgreement(folder, IntStream.rangeClosed(1, 12)).crashes()).isZero();
    }

    @Test
    void startsAnOrderingLoopThroughAGuestNode() throws CrmSimulate.Failure {
        assertThat(compared(tool(), Question.random(132).getFirst()).different()).isEmpty();
    }

    @Test
    @Tag("full")
    void placesAThousandRandomClustersAsPacemakerDoes(@TempDir Path folder) throws IOException, InterruptedException {
        assertThat(assertAgreement(folder, IntStream.rangeClosed(1, 1000))).as("the figures of the README")
                .isEqualTo(new Figures(79_021, 183, 39, 1));
    }

    /// @param identical instances
    /// @param uncertain instances that are excluded, because their placement depends on hash table order
    /// @param loops     cases that are excluded, because crm_simulate cannot execute its own plan
    private record Figures(int identical, int uncertain, int loops, int crashes) {}

    private static Figures assertAgreement(Path folder, IntStream seeds) throws IOException, InterruptedException {
        CrmSimulate tool = tool();
        Map<String, Map<String, String>> different = new LinkedHashMap<>();
        List<String> unanswered = new ArrayList<>();
        int alike = 0;
        int uncertain = 0;
        int loops = 0;
        for (int seed : seeds.toArray()) {
            for (Question question : Question.random(seed)) {
                Comparison comparison;
                try {
                    comparison = compared(tool, question);
                } catch (CrmSimulate.Failure failure) {
                    // crm_simulate 2.1.5 runs into an assertion of its own now and then
                    unanswered.add(question.name() + ": " + failure.getMessage());
                    continue;
                }
                if (!comparison.different().isEmpty() && question.hasConfirmedLoop(folder)) {
                    loops++;
                    continue;
                }
                alike += comparison.same();
                uncertain += comparison.uncertain().size();
                if (!comparison.different().isEmpty()) {
                    different.put(question.name(), comparison.different());
                }
            }
        }
        assertThat(alike).isPositive();
        assertThat(different).isEmpty();
        return new Figures(alike, uncertain, loops, unanswered.size());
    }

    private static Comparison compared(CrmSimulate tool, Question question) throws CrmSimulate.Failure {
        Assignment ours = Scheduler.assign(question.state().problem(), question.state());
        return Comparison.of(ours, tool.assign(StatusWriting.cib(question.state())));
    }
}
