package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

/// That a file system runs beside the promoted instance once it waits for the promotion is a matter of RES-26.
final class Res32PromotedBeforeUse extends BuiltInRule {

    private static final String DEVICE = "/dev/drbd";

    private static final Pattern BY_RESOURCE = Pattern.compile("^/dev/drbd/by-res/([^/]+)");

    Res32PromotedBeforeUse() {
        super(declare("RES-32").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(Stream.concat(mounts(facts).flatMap(mount -> problem(facts, mount).stream()), forgotten(facts)),
                facts.resources().topLevel().map(whole -> new Promotion(facts, whole)).filter(Promotion::isOfDrbd)
                        .flatMap(promotion -> promotion.tied().flatMap(service -> early(promotion, service).stream())));
    }

    /// A DRBD resource that no constraint speaks of, beside volume groups or more mounted devices than the others account for.
    private static Stream<Problem> forgotten(Facts facts) {
        Set<Resource> tied = Stream.<Constraint>concat(facts.colocations().all().stream(), facts.startOrder().orders().stream())
                .flatMap(each -> each.resources().stream()).flatMap(name -> facts.resources().find(name).stream())
                .map(facts.resources()::outermost).collect(Collectors.toSet());
        Map<Boolean, List<Resource>> drbd = facts.resources().topLevel().filter(whole -> new Promotion(facts, whole).isOfDrbd())
                .collect(Collectors.partitioningBy(tied::contains));
        List<Primitive> mounts = mounts(facts).toList();
        boolean isShort =
                mounts.stream().map(mount -> mount.parameter("device")).distinct().count() > drbd.getOrDefault(true, List.of()).size()
                        && mounts.stream().allMatch(mount -> resource(mount).isEmpty() && problem(facts, mount).isEmpty());
        boolean hasVolumes = drbd.getOrDefault(true, List.of()).isEmpty() && mounts.isEmpty()
                && facts.primitives(AgentTrait.VOLUME_GROUP).findAny().isPresent();
        return drbd.getOrDefault(false, List.of()).stream().filter(_ -> isShort || hasVolumes)
                .map(loose -> Problem.of("%s has no constraints with the resources that use its DRBD device."
                        .formatted(loose.name()), loose.id())
                        .because("The device can be promoted too late or on the wrong node.")
                        .as(Severity.WARNING));
    }

    /// A service that needs what is on the device, and waits neither for the promotion nor for a file system.
    private static Optional<Problem> early(Promotion promotion, Resource service) {
        Facts facts = promotion.facts();
        return facts.resources().primitives(service)
                .filter(part -> !facts.agent(part).mayBe(AgentTrait.ADDRESS) && !facts.agent(part).mayBe(AgentTrait.WATCHER)).findFirst()
                .filter(part -> !promotion.isBefore(part) && mounts(facts).noneMatch(mount -> promotion.isAfter(part, mount)))
                .map(part -> promotion.remedied(Problem.of("%s can start before %s is promoted."
                        .formatted(service.name(), promotion.promoted().name()), service.id(), promotion.promoted().id())
                        .because("The data on the DRBD device is not available until the promotion.")
                        .as(Severity.WARNING), part));
    }

    private static Stream<Primitive> mounts(Facts facts) {
        return facts.primitives(AgentTrait.MOUNT)
                .filter(each -> each.parameter("device").filter(device -> device.startsWith(DEVICE)).isPresent());
    }

    /// the DRBD resource that the path names; a number names none
    private static Optional<String> resource(Primitive mount) {
        return mount.parameter("device").map(BY_RESOURCE::matcher).filter(Matcher::find).map(path -> path.group(1));
    }

    private static Optional<Problem> problem(Facts facts, Primitive mount) {
        List<Promotion> managed = managed(facts, mount);
        List<Promotion> joined = managed.stream().filter(each -> each.isJoined(mount)).toList();
        boolean foreign = joined.isEmpty() && managed.stream().allMatch(each -> isOfOther(each, mount));
        if (foreign || managed.stream().anyMatch(each -> each.isBefore(mount))) {
            return Optional.empty();
        }
        List<Promotion> meant = joined.isEmpty() ? managed : joined;
        if (meant.size() > 1) {
            return Optional.of(Problem.of("%s can start before its DRBD device is promoted, so the mount can fail."
                    .formatted(mount.name()), mount.id()));
        }
        Promotion promotion = meant.getFirst();
        return Optional.of(promotion.remedied(Problem.of("%s can start before %s is promoted, so the mount can fail."
                .formatted(mount.name(), promotion.promoted().name()), mount.id(), promotion.promoted().id()), mount));
    }

    /// The promotions of what may bring the device: only a path by resource says which one does.
    private static List<Promotion> managed(Facts facts, Primitive mount) {
        Optional<String> resource = resource(mount);
        return facts.primitives(AgentTrait.REPLICATED_DISK)
                .filter(each -> resource.isEmpty() || each.parameter("drbd_resource").equals(resource))
                .map(facts.resources()::outermost).filter(each -> each instanceof Clone clone && clone.isPromotable()).distinct()
                .map(each -> new Promotion(facts, each)).toList();
    }

    /// Whether it brings another device, so that this one may be none of the cluster's.
    private static boolean isOfOther(Promotion promotion, Primitive mount) {
        return resource(mount).isEmpty() && mounts(promotion.facts()).filter(promotion::isJoined)
                .anyMatch(other -> !other.parameter("device").equals(mount.parameter("device")));
    }
}
