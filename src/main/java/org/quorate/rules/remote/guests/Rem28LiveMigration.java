package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Rem28LiveMigration extends BuiltInRule {

    private static final String MIGRATE = "allow-migrate";
    private static final int NAMED = 3;

    Rem28LiveMigration() {
        super(declare("REM-28"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return !facts.topology().intentions().liveMigration() ? restarted(facts) : facts.topology().all(Primitive.class)
                .flatMap(primitive -> facts.topology().find(primitive.machine(), VirtualMachine.class)
                        .filter(_ -> !facts.isRemoteConnection(primitive)).stream()
                        .flatMap(vm -> problem(facts, primitive, vm).stream()));
    }

    /// Nobody says whether machines are to be moved live. One that several nodes can start has its disks on all of them.
    private static Stream<Problem> restarted(Facts facts) {
        List<Primitive> machines = facts.primitives(AgentTrait.LIBVIRT)
                // containers cannot be moved live
                .filter(each -> !facts.agent(each).mayBe(AgentTrait.CONTAINER))
                .filter(each -> NvSet.text(each.metaAttributes(), MIGRATE)
                        .or(() -> NvSet.text(facts.topology().cluster().resourceDefaults(), MIGRATE)).isEmpty())
                .filter(each -> facts.resources().outermost(each).equals(each) && facts.locations().allowedClusterNodes(each).size() > 1)
                .filter(each -> facts.colocations().all().stream().noneMatch(colocation -> colocation.weight() > 0
                        && colocation.resources().contains(each.name())))
                .toList();
        return machines.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(machines, some -> Problem.of(
                "%s %s shut down and restarted when %s, because allow-migrate is not set.".formatted(
                        Names.listed(some.stream().map(Primitive::name).toList(), NAMED), Count.form(some.size(), "is", "are"),
                        Count.form(some.size(), "it moves", "they move")),
                some.stream().map(Primitive::id).toList()).as(Severity.INFO)
                .choice(allow(facts, some))));
    }

    private static Edit allow(Facts facts, List<Primitive> machines) {
        Edit all = machines.stream().map(each -> allow(facts, each)).reduce(Edit::then).orElseThrow();
        return Edit.of("Set %s=true on %s".formatted(MIGRATE, Names.listed(machines.stream().map(Primitive::name).toList(), NAMED)),
                all::apply);
    }

    private static Edit allow(Facts facts, Primitive machine) {
        return OperationRemedy.withAdvisedTimeouts(Remedy.setMeta(machine, MIGRATE, "true"), facts, machine, "migrate_to", "migrate_from");
    }

    private static Optional<Problem> problem(Facts facts, Primitive resource, VirtualMachine vm) {
        if (resource.meta(MIGRATE).filter(CibBoolean::isTrue).isEmpty()) {
            return Optional.of(Problem.of("The design requires live migration, but " + resource.name()
                    + " does not have allow-migrate=true.", resource.id())
                    .at(MIGRATE)
                    .fix(allow(facts, resource)));
        }
        return vm.storage().isEmpty()
                ? Optional.of(Problem.of("The design requires live migration, but " + vm.name()
                        + " has no shared storage specified for its disks.",
                resource.id(), vm.id()).as(Severity.INFO)) : Optional.empty();
    }
}
