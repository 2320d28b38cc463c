package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.finding.Trait;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.VolumeUse;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reports the missing links between resources and shared storage, without which the impact of a storage failure is unknown.
final class Dom12StorageUseIsKnown extends BuiltInRule {

    private static final int NAMED = 3;
    private static final Pattern BLOCK_PROTOCOL = Pattern.compile("(?i)iscsi|fc|fcoe|fibre ?channel|nvme\\S*|sas");
    private static final Pattern FILE_PROTOCOL = Pattern.compile("(?i)nfs ?v?[\\d.]*|smb|cifs");

    Dom12StorageUseIsKnown() {
        super(declare("DOM-12").missingData(MissingData.FAILURE_DOMAINS).coverage(Coverage.NOT_NEEDED).traits(Trait.GENERAL_ADVICE));
    }

    /// An imported cluster has no hardware at all.
    @Override
    public Optional<String> missing(Facts facts) {
        return storages(facts).isEmpty() && facts.topology().all(Host.class).allMatch(host -> host.place().isEmpty())
                && !fileSystems(facts).isEmpty()
                        ? Optional.of("The design does not specify the sites, racks, power feeds and switches of the hosts.")
                        : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<SharedStorage> storages = storages(facts);
        List<SharedStorage> unused = storages.stream().filter(StorageUse.of(facts)::isUnused).toList();
        List<Problem> unlinked = Stream.concat(unlinked(fileSystems(facts), "file-system", storages, unused),
                unlinked(storages.isEmpty() ? List.of() : machines(facts), "vm", storages, unused)).toList();
        return !unlinked.isEmpty() || unused.isEmpty() ? unlinked.stream()
                : Stream.of(Problem.alike(unused, some -> Problem.of("No resource or SBD disk is linked to %s.".formatted(names(some)),
                        some.stream().map(Element::id).toList()).withCase("unused")
                        .because("Simulations cannot tell which services stop if the storage fails.")));
    }

    private static List<SharedStorage> storages(Facts facts) {
        return facts.topology().all(SharedStorage.class).toList();
    }

    /// The source of a bind mount is a directory.
    private static List<Primitive> fileSystems(Facts facts) {
        return StorageUse.of(facts).unlinked().stream().filter(each -> facts.agent(each).is(AgentTrait.MOUNT)
                && each.parameter("device").filter(device -> device.startsWith("/dev/") || !device.startsWith("/")).isPresent()).toList();
    }

    /// A virtual machine whose files are on a file system of the cluster depends on that file system.
    private static List<Primitive> machines(Facts facts) {
        Set<String> onFileSystems = Prerequisite.all(facts).filter(need -> facts.agent(need.bringer()).is(AgentTrait.STORAGE))
                .map(need -> need.user().name()).collect(Collectors.toSet());
        return StorageUse.of(facts).unlinked().stream()
                .filter(each -> facts.topology().find(each.machine(), VirtualMachine.class).isPresent()
                        && !onFileSystems.contains(each.name()))
                .toList();
    }

    private static Stream<Problem> unlinked(List<Primitive> resources, String caseId, List<SharedStorage> storages,
            List<SharedStorage> unused) {
        return resources.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(resources, some -> {
            Problem problem = Problem.of("%s %s not linked to any storage.".formatted(names(some), Count.form(some.size(), "is", "are")),
                    some.stream().map(Element::id).toList()).withCase(caseId)
                    .because(unused.isEmpty() ? "The impact of a storage failure is unknown."
                            : "No resource is linked to %s, so the impact of a storage failure is unknown.".formatted(names(unused)));
            for (SharedStorage storage : storages) {
                List<Primitive> fitting = some.stream().filter(resource -> canHold(storage, resource)).toList();
                if (!fitting.isEmpty()) {
                    problem = problem.choice(VolumeUse.store(storage, fitting));
                }
            }
            return problem;
        }));
    }

    /// An NFS mount names a server and a path. It cannot be on block storage, and a block device cannot be on a file server.
    private static boolean canHold(SharedStorage storage, Primitive resource) {
        Optional<String> device = resource.parameter(VolumeUse.DEVICE);
        String protocol = storage.protocol().orElse("").strip();
        if (device.isEmpty()) {
            return true;
        }
        boolean isNfsMount = !device.get().startsWith("/") && device.get().contains(":/");
        return !(isNfsMount ? BLOCK_PROTOCOL : FILE_PROTOCOL).matcher(protocol).matches();
    }

    private static String names(List<? extends Element> elements) {
        return Names.listed(elements.stream().map(Element::name).toList(), NAMED);
    }
}
