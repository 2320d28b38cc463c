package org.quorate.simulate.schedule;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.RealTool;
import org.quorate.cib.XmlText;
import org.quorate.model.Score;

/// Compares recorded scores with the output of `crm_simulate --show-scores`, and counts the results.
final class ScoreAgreement {

    private static final Pattern LINE =
            Pattern.compile(
                    "(?m)^[ *]*(?:pcmk__(?:primitive_assign|native_allocate): )?(\\S+ (?:allocation|promotion) score on \\S+): (\\S+)$");

    private final Path file;
    final List<String> differences = new ArrayList<>();
    /// differences in cases where Pacemaker's own choice depends on the order in its hash tables
    final List<String> uncertain = new ArrayList<>();
    int cases;
    int identicalCases;
    int unanswered;
    int scores;

    ScoreAgreement(Path folder) {
        file = folder.resolve("cib.xml");
    }

    /// Returns the differences of one case.
    List<String> compare(Question question) throws IOException, InterruptedException {
        Files.writeString(file, XmlText.of(StatusWriting.cib(question.state())));
        Process process = new ProcessBuilder(RealTool.require("crm_simulate").program().toString(), "--xml-file", file.toString(),
                "--show-scores")
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            unanswered++;
            return List.of("crm_simulate fails");
        }
        Map<String, String> theirs = new HashMap<>();
        // for an instance that is assigned twice, the later lines count
        for (Matcher line = LINE.matcher(output); line.find();) {
            theirs.put(line.group(1), line.group(2));
        }
        RecordedRun run = RecordedRun.ofAll(question.state());
        Map<String, String> ours = recorded(run);
        List<String> bundleNodes =
                question.state().problem().nodes.stream().filter(SchedulerNode::ofBundle).map(SchedulerNode::name).toList();
        // tables omit an unassigned instance's promotion score, and the node inside another replica of a bundle
        theirs.entrySet().removeIf(each -> each.getKey().endsWith("promotion score on none") || each.getValue().equals("-INFINITY")
                && !ours.containsKey(each.getKey()) && bundleNodes.contains(each.getKey().substring(each.getKey().lastIndexOf(' ') + 1)));
        List<String> keys = Stream.concat(ours.keySet().stream(), theirs.keySet().stream()).distinct().sorted().toList();
        List<String> different = keys.stream().filter(key -> !Objects.equals(ours.get(key), theirs.get(key)))
                .map(key -> "%s: %s is %s, expected %s".formatted(question, key, ours.get(key), theirs.get(key))).toList();
        cases++;
        identicalCases += different.isEmpty() ? 1 : 0;
        scores += keys.size();
        (run.assignment().places().values().stream().anyMatch(Placed::uncertain) ? uncertain : differences).addAll(different);
        return different;
    }

    static Map<String, String> recorded(RecordedRun run) {
        Map<String, String> totals = new HashMap<>();
        run.scores(List.copyOf(run.assignment().places().keySet())).forEach(each -> put(totals, "allocation", each.nodes()));
        put(totals, "promotion", run.promotion());
        return totals;
    }

    private static void put(Map<String, String> totals, String kind, List<NodeScore> scores) {
        scores.forEach(score -> score.total().ifPresent(
                total -> totals.put("%s %s score on %s".formatted(score.instance(), kind, score.node()), Score.of(total).text())));
    }

    @Override
    public String toString() {
        return "%d of %d cases and %d of %d scores are identical; %d differ in uncertain cases; crm_simulate failed in %d cases".formatted(
                identicalCases, cases, scores - differences.size() - uncertain.size(), scores, uncertain.size(), unanswered);
    }
}
