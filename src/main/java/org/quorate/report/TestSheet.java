package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.advice.recovery.ClusterCommands;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.report.AcceptanceTest.Stage;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Ranges;

/// The acceptance tests as a table to fill in by hand.
final class TestSheet {

    private TestSheet() {
    }

    static List<Html> of(List<AcceptanceTest> tests, Review review) {
        ClusterCommands commands = ClusterCommands.of(review.facts());
        Html head = Html.of("thead", Html.of("tr", Stream.of("", "Expected result")
                .map(text -> Html.of("th", text).with("scope", "col")).toList(),
                Stream.of("Typical", "Time limit", "Measured").map(text -> Html.of("th", text).with("scope", "col").styled("n"))
                        .toList()));
        List<Html> columns =
                Stream.of(4, 68, 8, 10, 10).map(width -> (Html) Html.of("col").with("style", "width:" + width + "%")).toList();
        List<Html> section = new ArrayList<>(List.of(
                Html.of("h2", "Acceptance tests"),
                Html.of("p",
                        "These tests crash hosts and cut networks. Run them before production use or in a maintenance window. "
                                + "After each test, undo the failure (to delete an iptables rule, use -D instead of -I), run ",
                        Html.of("code", commands.cleanUp()), ", and wait until the cluster is stable. "
                                + "A test passes if every expected result occurs within its time limit. "
                                + "A goal must be met even where the timeouts of the single steps allow more time. "
                                + "Before each test, move resources to the nodes in the diagram, then clear the move constraints. "
                                + "If nodes have equal scores, Pacemaker may choose a different node from the one named here. "
                                + "A resource with no eligible node starts again when its node returns.")
                        .styled("flow"),
                Html.of("table", Html.of("colgroup", columns), head,
                        IntStream.range(0, tests.size()).mapToObj(i -> body(i + 1, tests.get(i))).toList()).styled("tests")));
        reserves(review).ifPresent(text -> section.add(Html.of("p", text)));
        return section;
    }

    /// The devices that a node's fencing reaches only when others have failed.
    private static Optional<String> reserves(Review review) {
        List<String> devices = FencingMatrix.of(review.facts()).byDevice().flatMap(row -> row.possible().stream().skip(1))
                .flatMap(way -> way.cells().stream()).map(FencingMatrix.Cell::device)
                .filter(name -> review.facts().fencing().device(name).filter(device -> device.agent() != FenceAgent.WATCHDOG).isPresent())
                .distinct().toList();
        return devices.isEmpty() ? Optional.empty()
                : Optional.of(("Test each fallback fence device (%s) that no test above has used: "
                        + "disable the devices that Pacemaker can try before it, fence the node, then enable the devices again.")
                        .formatted(Ranges.of(devices)));
    }

    private static Html body(int number, AcceptanceTest test) {
        List<Html> rows = new ArrayList<>();
        test.obstacle().ifPresent(reason -> rows.add(Html.of("tr",
                Html.of("th", Html.of("span", Integer.toString(number)).styled("no"), test.title(), Html.of("span", reason).styled("how"))
                        .with("scope", "rowgroup").with("colspan", "3"),
                Html.of("td", Sign.ERROR.html(), "cannot pass").with("colspan", "2").styled("res")).styled("do")));
        for (int i = 0; i < test.stages().size(); i++) {
            Stage stage = test.stages().get(i);
            List<Object> head = new ArrayList<>();
            if (i == 0) {
                head.addAll(List.of(Html.of("span", Integer.toString(number)).styled("no"), test.title()));
            } else {
                head.add(Html.of("span", "When the cluster is stable:").styled("how"));
            }
            if (stage.events().size() > 1) {
                head.add(Html.of("span", "At the same time:").styled("how"));
            }
            stage.deeds().forEach(deed -> head.add(deed(deed)));
            if (i == 0 && !test.notes().isEmpty()) {
                head.add(Html.of("span", "Record the " + test.notes() + ": ____________________").styled("how"));
            }
            Html.Element first = Html.of("th", head).with("scope", "rowgroup");
            rows.add(i > 0 ? Html.of("tr", first.with("colspan", "5")).styled("do then")
                    : Html.of("tr", first.with("colspan", "3"), result()).styled("do"));
            stage.lines().forEach(line -> rows.add(line(line)));
            stage.goals().forEach(goal -> rows.add(line(goal).styled("goal")));
        }
        return Html.of("tbody", rows);
    }

    private static Html result() {
        return Html.of("td", "passed\u00a0", Table.box(), " \u00a0failed\u00a0", Table.box(), Html.of("br"),
                Html.of("span", "initials ", Html.of("span").styled("line")).styled("ini")).with("colspan", "2").styled("res");
    }

    private static Html deed(Deed deed) {
        return deed.isCommand() ? Html.of("code", deed.node().map(node -> node + "# ").orElse("") + deed.text()).styled("cmd")
                : Html.of("span", deed.text()).styled("how");
    }

    private static Html.Element line(Line line) {
        boolean isTimed = line.typical() > 0;
        return Html.of("tr",
                Html.of("td", Table.box()).styled("tick"),
                Html.of("td", line.text()),
                Table.number(isTimed ? (line.isPartial() ? "> " : "") + seconds(line.typical()) : "–"),
                Table.number(isTimed && line.bound() > 0 ? seconds(line.bound()) : "–"),
                isTimed ? Html.of("td", "s").styled("fill") : Html.of("td"));
    }

    private static String seconds(long millis) {
        return Downtime.toSeconds(millis) + " s";
    }
}
