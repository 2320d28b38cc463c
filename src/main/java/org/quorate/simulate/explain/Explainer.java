package org.quorate.simulate.explain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentDemand;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.HealthScores;
import org.quorate.simulate.schedule.InstanceScores;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.RecordedRun;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Explains the placement of a resource by repeating the scheduler's run with recording scores.
public final class Explainer {

    /// the reasons that the score table details
    private static final Set<Reason> NO_ELIGIBLE_NODE =
            Set.of(Reason.BANNED, Reason.COLOCATION, Reason.NO_NODE, Reason.CAPACITY, Reason.FAILED, Reason.KEPT_DOWN);

    private static final int MOST_UNHEALTHY = 3;

    private final Facts facts;
    private final ClusterState placedIn;
    private final ClusterState promotedIn;
    /// by the instance numbers that users see; the scheduler numbers the instances of a clone again in each run
    private final Map<String, Optional<String>> shown;
    private final RootCauses causes;
    private final boolean isFresh;

    private Explainer(Facts facts, ClusterState placedIn, ClusterState promotedIn, Map<String, Optional<String>> shown, RootCauses causes,
            boolean isFresh) {
        this.facts = facts;
        this.placedIn = placedIn;
        this.promotedIn = promotedIn;
        this.shown = shown;
        this.causes = causes;
        this.isFresh = isFresh;
    }

    /// Explains the normal placement, with the scores of the running cluster.
    public static Explainer of(Facts facts) {
        StartState start = StartState.of(facts);
        ClusterState state = start.startup().state();
        Placement placement = Placement.estimate(facts);
        return new Explainer(facts, state, state, placement.nodes(), RootCauses.of(facts, placement), !start.isImported());
    }

    /// Explains the placement after some events, with the scores that decided it.
    public static Explainer after(Facts facts, Outcome outcome) {
        return new Explainer(facts, outcome.decision().placedIn(), outcome.decision().promotedIn(), outcome.placement(),
                RootCauses.after(facts, outcome), false);
    }

    /// Returns the names that [#explain] accepts, each with the resource or instance that it means. A guest node or VM means its resource.
    public Map<String, String> names() {
        Map<String, String> names = new LinkedHashMap<>();
        facts.resources().all().forEach(resource -> names.put(resource.name(), resource.name()));
        facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast).forEach(primitive -> {
            primitive.guestNode().ifPresent(guest -> names.putIfAbsent(guest, primitive.name()));
            primitive.machine().flatMap(facts.topology()::find).map(Element::name).ifPresent(vm -> names.putIfAbsent(vm, primitive.name()));
        });
        shown.keySet().forEach(instance -> names.putIfAbsent(instance, instance));
        return names;
    }

    /// @return empty: the name is not one of [#names()]
    public Optional<Explanation> explain(String name) {
        return Optional.ofNullable(names().get(name)).map(subject -> withHealth(explain(subject, this::answerOf)));
    }

    /// Names the attributes behind a negative health score. A location rule can read them too, and would hide the cause.
    private Explanation withHealth(Explanation explanation) {
        Answer answer = explanation.placement();
        HealthScores health = new HealthScores(facts.topology().cluster()::property);
        List<String> sentences = new ArrayList<>(List.of(answer.text()));
        for (NodeScore other : answer.table().others()) {
            if (sentences.size() <= MOST_UNHEALTHY
                    && other.terms().stream().anyMatch(term -> term.origin() == ScoreOrigin.HEALTH && term.score() < 0)) {
                Map<String, String> attributes = new HashMap<>(HealthScores.configured(facts, other.node()));
                attributes.putAll(placedIn.node(other.node()).attributes());
                Optional.of(health.causesOfExclusion(attributes)).filter(causes -> !causes.isEmpty())
                        .ifPresent(causes -> sentences.add(HealthScores.sentence(other.node(), causes)));
            }
        }
        return new Explanation(explanation.resource(),
                new Answer(answer.nodes(), answer.ground(), String.join(" ", sentences), answer.table()),
                explanation.promotion(), explanation.rootCause());
    }

    private Optional<Answer> answerOf(ScoreTerm colocation) {
        return colocation.resource().map(primary -> explain(primary, _ -> Optional.empty()))
                .flatMap(primary -> colocation.role() == Role.PROMOTED ? primary.promotion() : Optional.of(primary.placement()));
    }

    private Explanation explain(String subject, Function<ScoreTerm, Optional<Answer>> primaryAnswer) {
        RecordedRun run = RecordedRun.of(placedIn, subject);
        String resource = facts.resources().exists(subject) ? subject : placedIn.problem().configured(subject);
        Optional<RootCause> cause = causes.behind(resource);
        List<String> leaders = leaders(run, subject);
        ScoreTable table = table(run, leaders, cause.isEmpty());
        if (table.chosen().isEmpty()) {
            Optional<Placed> placed = leaders.stream().flatMap(leader -> place(run, leader).stream()).findFirst();
            String text = cause.map(root -> stopped(subject, resource, root, table)).orElseGet(() -> unplaced(subject, placed, table));
            Answer stopped = new Answer(List.of(), Ground.STOPPED, text + heldBy(table, primaryAnswer), table);
            return new Explanation(subject, stopped, Optional.empty(), cause);
        }
        Optional<Resource> outermost = facts.resources().find(resource).map(facts.resources()::outermost);
        boolean isMany = subject.equals(resource) && outermost.filter(each -> each instanceof Clone || each instanceof Bundle).isPresent();
        Answer answer = isMany ? several(run, subject, leaders, table, outermost.filter(Bundle.class::isInstance).isPresent())
                : new PlacementAnswers(subject, table, isFresh).single(run.scores(leaders).getFirst().tieBreak(), primaryAnswer);
        String surplus = outermost.filter(_ -> isMany).flatMap(each -> SurplusInstances.of(facts, each, leaders.size(), table))
                .map(" "::concat).orElse("");
        Optional<Group> group = facts.resources().groupOf(subject).filter(_ -> !isMany && answer.ground() == Ground.COLOCATION)
                .filter(each -> !each.members().getFirst().equals(subject));
        String text = group.map(each -> "%s runs on %s with its group. %s".formatted(subject, answer.nodes().getFirst(),
                explain(each.name(), primaryAnswer).placement().text())).orElseGet(() -> answer.text() + stoppedMember(subject) + surplus);
        return new Explanation(subject, new Answer(answer.nodes(), answer.ground(), text, table),
                promotion(promotedIn == placedIn ? run : RecordedRun.of(promotedIn, subject), resource), Optional.empty());
    }

    /// Explains why the running primary of a stopped resource is not on a node that its colocation excludes; empty if there is none.
    private static String heldBy(ScoreTable table, Function<ScoreTerm, Optional<Answer>> primaryAnswer) {
        return table.others().stream().filter(node -> node.availability() == NodeScore.Availability.ONLINE)
                .flatMap(node -> node.terms().stream())
                .filter(term -> term.origin() == ScoreOrigin.COLOCATION && term.score() <= -Score.LIMIT).findFirst().flatMap(primaryAnswer)
                .filter(answer -> !answer.nodes().isEmpty()).map(answer -> " " + answer.text()).orElse("");
    }

    /// Finds the instances that decide. For one instance of a clone, that is the one on the node that users see.
    private List<String> leaders(RecordedRun run, String subject) {
        String primitive = Assignment.resource(subject);
        if (primitive.equals(subject) || placedIn.problem().replicaOf(subject).isPresent()) {
            return run.leaders(subject);
        }
        return Stream.concat(Stream.of(subject), run.leaders(primitive).stream())
                .filter(instance -> place(run, instance).flatMap(Placed::runsOn).equals(shown.get(subject))).limit(1).toList();
    }

    private static Optional<Placed> place(RecordedRun run, String instance) {
        return Optional.ofNullable(run.assignment().place(instance));
    }

    /// A node's row has the score of the instance that is assigned to it. For other nodes it has the score of the first instance that
    /// found no node, or else of the last instance.
    private static ScoreTable table(RecordedRun run, List<String> leaders, boolean mayRun) {
        List<InstanceScores> instances = run.scores(leaders);
        Map<String, ScoreRow> rows = new LinkedHashMap<>();
        instances.stream().filter(each -> place(run, each.instance()).flatMap(Placed::node).isEmpty()).findFirst()
                .or(() -> instances.reversed().stream().findFirst())
                .ifPresent(each -> each.nodes().forEach(score -> rows.put(score.node(), new ScoreRow(List.of(score), false))));
        for (InstanceScores each : instances.reversed()) {
            place(run, each.instance())
                    .ifPresent(placed -> each.nodes().stream().filter(score -> placed.node().equals(Optional.of(score.node())))
                            .forEach(score -> rows.merge(score.node(), new ScoreRow(List.of(score), mayRun && placed.runs()),
                                    (later, earlier) -> later.chosen() && !earlier.chosen() ? later : earlier)));
        }
        return new ScoreTable(List.copyOf(rows.values()));
    }

    private Answer several(RecordedRun run, String subject, List<String> leaders, ScoreTable table, boolean isBundle) {
        List<Placed> blocked = leaders.stream().flatMap(leader -> place(run, leader).stream())
                .filter(placed -> placed.node().isPresent() && !placed.runs()).toList();
        List<String> nodes = blocked.stream().flatMap(placed -> placed.node().stream()).distinct().toList();
        Answer answer = new PlacementAnswers(subject, table, isFresh).several(nodes, isBundle ? "the replicas option" : "clone-max");
        return blocked.stream().flatMap(placed -> placed.reason().stream()).findFirst()
                .map(reason -> new Answer(answer.nodes(), answer.ground(), "%s The %s on %s cannot run because %s.".formatted(answer.text(),
                        Count.form(nodes.size(), "instance", "instances"), Names.listed(nodes, 3), reason.text()), table))
                .orElse(answer);
    }

    private Optional<Answer> promotion(RecordedRun run, String resource) {
        List<ScoreRow> rows = new ArrayList<>();
        for (NodeScore score : run.promotion()) {
            rows.add(new ScoreRow(List.of(score), run.isPromoted(score.instance())));
        }
        return rows.isEmpty() ? Optional.empty()
                : Optional.of(new PlacementAnswers(resource, new ScoreTable(rows), isFresh).promotion(refusal(resource)));
    }

    /// Returns why an agent in the resource promotes no instance, as a clause.
    private Optional<String> refusal(String resource) {
        return facts.resources().find(resource).map(facts.resources()::outermost).stream().flatMap(facts.resources()::primitives)
                .flatMap(primitive -> Stream.concat(
                        AgentDemand.unmet(facts.resources(), primitive).stream().filter(demand -> demand.promoted().orElse(1) == 0)
                                .map(AgentDemand::text),
                        Stream.of("a node list that names the cluster's nodes").filter(_ -> AgentNeeds.listsNoNode(facts, primitive)))
                        .map(need -> "the %s agent requires %s".formatted(primitive.agent().type(), need)))
                .findFirst();
    }

    /// Returns a sentence about the first stopped member of a running group, or nothing.
    private String stoppedMember(String subject) {
        return facts.resources().find(subject).stream().flatMap(facts.resources()::primitives).map(Resource::name)
                .filter(member -> causes.behind(member).isPresent()).findFirst()
                .map(member -> " Its member %s is %s.".formatted(member,
                        DisabledResources.of(facts).contains(member) ? "disabled" : "stopped"))
                .orElse("");
    }

    private String stopped(String subject, String resource, RootCause cause, ScoreTable table) {
        if (causes.whole(resource).filter(cause.resource()::equals).isEmpty()) {
            return "%s is stopped because it depends on %s. %s.".formatted(subject, cause.resource().name(), cause.headline());
        }
        boolean isDetailed = cause.reason() instanceof FateReason.Unplaced(Reason reason) && NO_ELIGIBLE_NODE.contains(reason)
                && table.others().stream().noneMatch(NodeScore::isEligible);
        String part = subject.equals(cause.disabled().orElse(cause.resource()).name()) ? ""
                : subject + (DisabledResources.of(facts).contains(resource) ? " is disabled. " : " is stopped. ");
        return part + cause.headline() + (isDetailed ? PlacementAnswers.exclusions(table.others()) : "") + "."
                + cause.consequence().map(" "::concat).orElse("");
    }

    /// Describes a stopped instance of a running clone, or a resource without instances.
    private static String unplaced(String subject, Optional<Placed> placed, ScoreTable table) {
        return placed.flatMap(Placed::reason)
                .map(reason -> "%s is stopped because %s.".formatted(subject, NO_ELIGIBLE_NODE.contains(reason)
                        ? "it has no eligible node" + PlacementAnswers.exclusions(table.others()) : reason.text()))
                .orElseGet(() -> "%s is stopped because Pacemaker creates no instance of it.".formatted(subject));
    }
}
