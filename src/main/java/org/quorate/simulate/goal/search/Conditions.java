package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Puts the conditions of verdicts into words.
public record Conditions(Facts facts) {

    private static final int NAMED = 3;
    private static final int LISTED = 4;

    /// The dependencies that one clause speaks of.
    private record Clause(List<PossibleDependency> dependencies, boolean needsAll) {
    }

    private record Key(MissingFact fact, Optional<Part> part, String condition) {
    }

    /// Returns one assumption for each missing fact. Those of one threat share their clause.
    List<Assumption> against(List<WorstCases.Threat> threats, FailureKind kind) {
        Map<Clause, List<Outage>> outages = new LinkedHashMap<>();
        for (WorstCases.Threat threat : threats) {
            outages.computeIfAbsent(new Clause(threat.dependencies(), threat.needsAll()), _ -> new ArrayList<>()).add(threat.outage());
        }
        List<Assumption> assumptions = new ArrayList<>();
        outages.forEach((clause, all) -> {
            List<ElementId> named = avoided(clause, all);
            Set<ElementId> failed = all.stream().flatMap(outage -> outage.failed().stream()).map(Part::element).collect(Collectors.toSet());
            String condition = ofOnlyCopy(clause, named, kind).orElseGet(() -> text(clause, named, names(withoutLinks(failed))));
            boolean isShared = clause.needsAll() || clause.dependencies().size() > 1;
            for (PossibleDependency each : clause.dependencies()) {
                assumptions.add(new Assumption(each.fact(), Optional.of(each.part()), name(each.part().element()), List.of(kind),
                        isShared ? List.of() : named, condition, Optional.empty()));
            }
        });
        return assumptions.stream().distinct().toList();
    }

    private List<ElementId> avoided(Clause clause, List<Outage> outages) {
        Set<ElementId> taken = new LinkedHashSet<>();
        for (Outage outage : outages) {
            for (PossibleDependency each : clause.dependencies()) {
                taken.addAll(each.taken(outage));
                if (each.fact() == MissingFact.PLACE) {
                    each.candidates().stream().filter(place -> isCutOff(place, outage)).forEach(taken::add);
                }
            }
        }
        return withoutLinks(taken);
    }

    /// A site without nodes is no answer either if an outage takes all its links.
    private boolean isCutOff(ElementId site, Outage outage) {
        List<SiteLink> links =
                facts.topology().all(SiteLink.class).filter(link -> link.from().equals(site) || link.to().equals(site)).toList();
        return !links.isEmpty() && links.stream().noneMatch(link -> outage.works(link.id())) && facts.nodes().all().stream()
                .noneMatch(node -> Endpoints.of(facts).of(node).site().equals(Optional.of(site)));
    }

    private List<String> names(List<ElementId> ids) {
        return ids.stream().map(this::name).sorted().toList();
    }

    /// An object outside the sites does not depend on the links between them either.
    private List<ElementId> withoutLinks(Set<ElementId> taken) {
        List<ElementId> others = taken.stream().filter(id -> facts.topology().find(id, SiteLink.class).isEmpty()).toList();
        return others.isEmpty() ? List.copyOf(taken) : others;
    }

    /// If an array may be in no rack, a new rack is no answer either, because the goal then covers that one too. The same holds for sites.
    private Optional<String> ofOnlyCopy(Clause clause, List<ElementId> avoided, FailureKind kind) {
        PossibleDependency first = clause.dependencies().getFirst();
        Class<? extends Element> place = kind == FailureKind.RACK ? Rack.class : Site.class;
        boolean isOnlyCopy = (kind == FailureKind.RACK || kind == FailureKind.SITE) && clause.dependencies().size() == 1
                && first.fact() == MissingFact.PLACE && areAll(List.of(first.part().element()), SharedStorage.class)
                && facts.topology().all(place).map(Element::id).allMatch(avoided::contains);
        return isOnlyCopy ? Optional.of("the data on %s survives the failure of its %s".formatted(first.subject(),
                kind == FailureKind.RACK ? "rack" : "site")) : Optional.empty();
    }

    /// @param failed the names of the objects whose failures can miss the goal
    private String text(Clause clause, List<ElementId> avoided, List<String> failed) {
        List<String> subjects = clause.dependencies().stream().map(PossibleDependency::subject).distinct().toList();
        PossibleDependency first = clause.dependencies().getFirst();
        List<String> names = names(avoided);
        if (clause.dependencies().stream().allMatch(each -> each.fact() == MissingFact.GATEWAY)) {
            return PossibleGateways.condition(facts, clause.dependencies());
        }
        if (first.fact() == MissingFact.HYPERVISOR && areAll(avoided, VirtualMachine.class)) {
            return subjects.size() == 1 ? "%s does not share a host with %s".formatted(first.subject(), either(names))
                    : "%s run on different hosts".formatted(Names.listed(subjects, NAMED));
        }
        if (subjects.size() > 1) {
            return "%s do not fail together with %s".formatted(Names.listed(subjects, NAMED), either(failed));
        }
        if ((first.fact() == MissingFact.PLACE || first.fact() == MissingFact.WITNESS)
                && avoided.stream().allMatch(id -> areAll(List.of(id), Site.class) || areAll(List.of(id), Rack.class))) {
            return first.subject() + switch (names.size()) {
                case 1 -> " is not in " + names.getFirst();
                case 2 -> " is in neither %s nor %s".formatted(names.getFirst(), names.getLast());
                default -> " is in none of " + Names.listed(names, NAMED);
            };
        }
        boolean isOneCable = first.fact() == MissingFact.FEED || first.part().aspect() != Part.Aspect.WHOLE;
        if (isOneCable) {
            return "%s is not connected to %s".formatted(first.subject(), either(names));
        }
        String form = switch (first.fact()) {
            case SUPPLY -> "%s keeps its power when %s fails";
            case SWITCH, PORTS, UPLINKS, SITE_LINKS, SUBNET -> "%s stays connected when %s fails";
            case SWITCHES -> "%s keep working when %s fails";
            case VOLUME, ADDRESS -> "%s stays available when %s fails";
            default -> "%s keeps running when %s fails";
        };
        return form.formatted(first.subject(), either(failed));
    }

    private boolean areAll(List<ElementId> ids, Class<? extends Element> type) {
        return ids.stream().allMatch(id -> facts.topology().find(id, type).isPresent());
    }

    public static String listed(List<String> names) {
        return Names.listed(names, LISTED);
    }

    /// A share that is mounted by its address, and a VM disk without a listed volume, have no name in the design.
    public static String volume(Flow flow) {
        boolean isUnnamed = flow.destinations().stream().anyMatch(each -> each.address().isPresent() || each.name().equals(flow.subject()));
        return isUnnamed ? "the data" : flow.subject();
    }

    private static String either(List<String> names) {
        if (names.size() > NAMED) {
            return "one of " + Names.listed(names, NAMED);
        }
        String last = names.getLast();
        return names.size() == 1 ? last : String.join(", ", names.subList(0, names.size() - 1)) + " or " + last;
    }

    private String name(ElementId id) {
        return facts.topology().find(id).map(Element::name).orElse(id.value());
    }

    /// Returns an assumption for each database without typical times on which a recovery can wait. If no database is known to lack
    /// them, the assumption is about the service, so that a partial time never meets a limit without a condition.
    ///
    /// @param coupled the top-level resources that can affect the service
    /// @param left    the seconds that its limit leaves
    List<Assumption> onTimes(Resource service, Set<String> coupled, long left, FailureKind kind) {
        List<Primitive> untimed = facts.primitives(AgentTrait.DATABASE).filter(this::lacksTimes).toList();
        List<Primitive> near = untimed.stream().filter(each -> coupled.contains(facts.resources().outermost(each).name())).toList();
        List<Primitive> databases = near.isEmpty() ? untimed : near;
        long seconds = databases.stream().mapToLong(this::longestInTime).reduce(left, Math::min);
        List<? extends Resource> subjects = databases.isEmpty() ? List.of(service) : databases;
        String condition = "%s %s within %d s".formatted(Names.listed(subjects.stream().map(Resource::name).toList(), NAMED),
                databases.stream().anyMatch(this::isPromotable)
                        ? Count.form(subjects.size(), "starts and is promoted", "start and are promoted")
                        : Count.form(subjects.size(), "starts", "start"), seconds);
        return subjects.stream().map(each -> new Assumption(MissingFact.TIMES, Optional.of(Part.of(each.id())), each.name(), List.of(kind),
                List.of(), condition, Optional.empty(), Optional.of(seconds))).toList();
    }

    /// Returns the most whole seconds that the operations without a typical time can take before one times out.
    private long longestInTime(Primitive database) {
        return Stream.of("start", "promote").filter(action -> action.equals("start") || isPromotable(database))
                .filter(action -> database.times().of(action).isEmpty())
                .flatMap(action -> OperationTimes.step(facts, database, action).stream()).mapToLong(step -> (step.timeout() - 1) / 1000)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean lacksTimes(Primitive database) {
        return database.times().start().isEmpty() || (isPromotable(database) && database.times().promote().isEmpty());
    }

    private boolean isPromotable(Primitive primitive) {
        return SlowOperations.isPromotable(facts, primitive);
    }

    /// Returns the reason why a verdict is conditional; empty if all its conditions are accepted.
    ///
    /// @param start the words before "if"
    static Optional<GoalGap> gap(String start, List<Assumption> conditions) {
        List<Assumption> open = conditions.stream().filter(Assumption::isOpen).toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        if (open.stream().anyMatch(Assumption::isUnexplained)) {
            return Optional.of(GoalGap.UNEXPLAINED);
        }
        List<String> clauses = Assumption.clauses(open);
        String more = clauses.size() > NAMED ? ", and %s".formatted(Count.of(clauses.size() - NAMED, "more condition")) : "";
        String text = "%s if %s%s.".formatted(start, String.join(", and if ", clauses.subList(0, Math.min(NAMED, clauses.size()))), more);
        return Optional.of(new GoalGap("no " + open.getFirst().fact().label(), text));
    }

    /// Returns the conditions of some cells, each once, with all kinds for which it matters.
    static List<Assumption> of(List<GoalCell> cells) {
        Map<Key, Assumption> merged = new LinkedHashMap<>();
        for (GoalCell cell : cells) {
            for (Assumption each : cell.conditions()) {
                merged.merge(new Key(each.fact(), each.part(), each.condition()), each, Conditions::withKindsOf);
            }
        }
        return List.copyOf(merged.values());
    }

    private static Assumption withKindsOf(Assumption first, Assumption second) {
        List<FailureKind> kinds = Stream.concat(first.kinds().stream(), second.kinds().stream()).distinct().sorted().toList();
        return first.withKinds(kinds);
    }
}
