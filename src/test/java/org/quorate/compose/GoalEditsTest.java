package org.quorate.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.HOST;
import static org.quorate.model.FailureKind.RACK;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Foreign;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Tag;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Requirements;

class GoalEditsTest {

    private static final List<String> SERVICES = List.of("web-1", "web-2", "db-3", "mail-4", "backup-1", "backup-2");
    private static final List<String> WEB = List.of("web-1");

    private final Design design = Edit.put("Tag", new Tag(ElementId.of("front"), "front", List.of("web-1", "web-2"), Foreign.NONE))
            .apply(FixedDesigns.named("three-node-remotes-guests"));
    private final Facts facts = Facts.of(design.topology());
    private final GoalEdits edits = new GoalEdits(facts);

    @Test
    void aServiceKeepsTheDefaultGoalAndReturnsToIt() {
        ServiceGoal all = new ServiceGoal(List.of(), List.of(HOST), Optional.of(120));
        Design required = edits.require(WEB, RACK).apply(design.withGoals(List.of(all)));
        assertThat(required.goals()).containsExactly(all, new ServiceGoal(WEB, List.of(HOST, RACK), Optional.of(120)));
        assertThat(edits.release(WEB, RACK).apply(required).goals()).containsExactly(all);
    }

    @Test
    void releasingTheOnlyCellLeavesNoGoal() {
        assertThat(edits.require(WEB, RACK).then(edits.release(WEB, RACK)).apply(design)).isEqualTo(design);
    }

    @Test
    void anExemptionFromTheDefaultGoalIsSaved(@TempDir Path folder) throws Exception {
        Design released =
                edits.release(WEB, HOST).apply(design.withGoals(List.of(new ServiceGoal(List.of(), List.of(HOST), Optional.empty()))));
        DesignFile.write(folder.resolve("a.yaml"), released, Comments.NONE);
        assertThat(DesignFile.read(folder.resolve("a.yaml")).design().goals()).hasSize(2).isEqualTo(released.goals());
    }

    @Test
    void onlyTheChosenCellsChange() {
        Random random = new Random(1);
        List<String> names = Stream.concat(SERVICES.stream(), Stream.of("front")).toList();
        List<FailureKind> kinds = FailureKind.SINGLE.subList(0, 3);
        for (int round = 0; round < 1000; round++) {
            Design before = design.withGoals(Stream.generate(() -> new ServiceGoal(some(names, random), some(kinds, random),
                    Optional.of(60 + random.nextInt(2)))).limit(random.nextInt(5)).toList());
            List<String> chosen = some(SERVICES, random);
            boolean requires = random.nextBoolean();
            Design after = (requires ? edits.require(chosen, HOST) : edits.release(chosen, HOST)).apply(before);
            for (String service : SERVICES) {
                for (FailureKind kind : kinds) {
                    if (kind == HOST && chosen.contains(service)) {
                        assertThat(limits(after, service, kind).isEmpty()).as("round %d", round).isNotEqualTo(requires);
                    } else {
                        assertThat(limits(after, service, kind)).as("round %d", round).isEqualTo(limits(before, service, kind));
                    }
                }
            }
        }
    }

    private static <T> List<T> some(List<T> all, Random random) {
        return random.ints(random.nextInt(3), 0, all.size()).distinct().mapToObj(all::get).toList();
    }

    private Set<Optional<Integer>> limits(Design with, String service, FailureKind kind) {
        List<ServiceGoal> own = with.goals().stream()
                .filter(goal -> goal.services().stream().anyMatch(name -> Requirements.services(facts, name).contains(service))).toList();
        return with.goals().stream().filter(goal -> own.isEmpty() ? goal.services().isEmpty() : own.contains(goal))
                .filter(goal -> goal.survive().contains(kind)).map(ServiceGoal::within).collect(Collectors.toSet());
    }
}
