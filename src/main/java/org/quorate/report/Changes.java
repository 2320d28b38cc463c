package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.diff.ChangePattern;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.Reasons;
import org.quorate.diff.SimilarConsequences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What has changed since an earlier design, by consequence: for those who have read its report.
///
/// @param reasons the differences that each consequence comes from
/// @param found   in the earlier design
/// @param lacked  the file of a cluster that was not among them
record Changes(Comparison comparison, Reasons reasons, AsFound found, Optional<String> lacked) {

    private static final int MOST = 10;
    private static final int MOST_VALUES = 80;
    private static final int MOST_REASONS = 3;

    static Changes of(Comparison comparison, Design alone, Checker checker, List<String> sources, Optional<String> lacked) {
        return new Changes(comparison, comparison.reasons(() -> false), AsFound.of(comparison.before(), alone, checker, sources), lacked);
    }

    private boolean isOfCluster() {
        return comparison.before().topology().cluster().importedCib();
    }

    /// Whether the earlier design is that of a cluster, and differs.
    boolean arePending() {
        return isOfCluster() && !comparison.isSame();
    }

    /// What a cluster has until the changes are applied to it; empty: the earlier design is not that of a cluster.
    Optional<String> asFound() {
        return !isOfCluster() ? Optional.empty()
                : Optional.of(found.sentences() + " " + (comparison.isSame() ? "The design does not change the cluster."
                        : "The rest of this report describes the changed design, which is not yet applied to the cluster."
                                + (comparison.hazards().stream().anyMatch(Hazard::isStop)
                                        ? " To apply the changes, you must stop the whole cluster." : "")));
    }

    /// of what came or went
    private Severity weight(Consequence consequence) {
        return consequence.severity().filter(_ -> consequence.isRegression()).or(() -> earlier(consequence).map(Finding::severity)).orElse(
                Severity.INFO);
    }

    private Optional<Finding> earlier(Consequence consequence) {
        return consequence.earlierFinding().flatMap(id -> found.all().stream().filter(finding -> finding.id().equals(id)).findFirst());
    }

    List<Html> section(Rules rules) {
        String revision = comparison.before().info().revision();
        if (isOfCluster() && comparison.isSame()) {
            return List.of();
        }
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", isOfCluster() ? "Impact of the changes"
                : "Changed since " + (revision.isBlank() ? "the earlier design" : "revision " + revision))));
        List<Consequence> all = comparison.consequences().stream().filter(each -> !each.isOfPairs())
                .sorted(Comparator.comparing((Consequence each) -> each.isGain() || weight(each) == Severity.INFO)
                        .thenComparing(this::weight))
                .toList();
        if (comparison.isSame()) {
            section.add(Html.of("p", "The configuration is unchanged."));
            return section;
        }
        long gains = all.stream().filter(Consequence::isGain).count();
        long unchecked = all.stream().filter(Consequence::isUnchecked).count();
        section.add(Html.of("p", objects() + (all.isEmpty() ? ""
                : " Findings and single failures show %s and %s.".formatted(Count.of(gains, "improvement"),
                        Count.of(all.size() - gains - unchecked, "regression")))
                + (unchecked == 0 ? "" : " %s no longer checked.".formatted(Count.of(unchecked, "problem is", "problems are")))));
        comparison.incompleteness().ifPresent(sentence -> section.add(Html.of("p", sentence)));
        if (all.isEmpty()) {
            section.add(Html.of("p", "The findings and the impact of single failures are unchanged."));
            section.addAll(pairs());
            return section;
        }
        List<SimilarConsequences> groups = comparison.grouped(all);
        // no error of a cluster goes into the small print
        int most = !isOfCluster() ? MOST
                : Math.max(MOST, 1 + groups.stream().map(each -> error(each.first()).isPresent()).toList().lastIndexOf(true));
        idle().ifPresent(text -> section.add(Html.of("p", text)));
        Table table = new Table().column("Subject", 22).column(then(), 46).column(now(), 32);
        for (SimilarConsequences similar : groups.subList(0, Math.min(most, groups.size()))) {
            Consequence consequence = similar.first();
            Optional<SurvivalCaveat> caveat = comparison.caveat(consequence);
            Sign sign = caveat.isPresent() || consequence.isUnchecked() ? Sign.UNKNOWN : sign(consequence);
            table.row(List.of(sign.html(), Html.of("span", topic(consequence, rules)), Wording.others(similar.others())),
                    List.of(said(consequence.before()),
                            error(consequence).map(each -> Html.of("small", Wording.harm(each, rules))).stream().toList()),
                    List.of(consequence.isGain() && consequence.now().isEmpty() ? "resolved" : said(consequence.now()),
                            caveat.map(each -> Html.of("small", each.text())).stream().toList(), because(consequence)));
        }
        section.add(table.html("changes"));
        if (isOfCluster() && comparison.guessesWhatIsBlocked()) {
            section.add(Html
                    .of("p", "A node that cannot be fenced blocks all its resources. The names assume the placement after a fresh start.")
                    .styled("small"));
        }
        for (String trend : groups.stream().map(each -> trend(each.first())).distinct().toList()) {
            List<String> rest = groups.stream().skip(most).filter(each -> trend(each.first()).equals(trend))
                    .map(each -> sentence(each.first(), rules) + each.others().map(" Also %s."::formatted).orElse("")).distinct().toList();
            if (!rest.isEmpty()) {
                section.add(Html.of("p", "Also %s: %s".formatted(trend, String.join(" ", rest)))
                        .styled("small"));
            }
        }
        section.addAll(pairs());
        return section;
    }

    private static String trend(Consequence consequence) {
        return consequence.isGain() ? "resolved or improved" : consequence.isUnchecked() ? "no longer checked" : "worse";
    }

    private String sentence(Consequence consequence, Rules rules) {
        if (consequence.isUnchecked()) {
            return topic(consequence, rules) + (consequence.earlierFinding().isPresent() ? ": " + consequence.before() : ".");
        }
        return consequence.before().isEmpty() || consequence.now().isEmpty()
                ? rules.page(consequence.topic()).map(page -> page.id() + ": ").orElse("") + consequence.before() + consequence.now()
                : topic(consequence, rules) + ": " + consequence.now() + ".";
    }

    /// The error of a cluster that a consequence tells of.
    private Optional<Finding> error(Consequence consequence) {
        return earlier(consequence).filter(finding -> isOfCluster() && finding.severity() == Severity.ERROR);
    }

    /// What the cluster as found does not run although nothing has failed.
    private Optional<String> idle() {
        Design before = comparison.before();
        List<String> names = !isOfCluster() ? List.of()
                : Placement.estimate(Facts.of(before.topology())).idle().stream().map(Idle::resource).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Without the changes, the cluster does not start %s, even without a failure.".formatted(Ranges.of(names)));
    }

    /// What two failures at once hit depends on where things happen to run, so only a few that end worse are named.
    private List<Html> pairs() {
        List<Consequence> worse = comparison.consequences().stream().filter(each -> each.isOfPairs() && each.isRegression()).toList();
        if (!worse.isEmpty()) {
            Table table = new Table().column("Double failure", 22).column(then(), 46).column(now(), 32);
            worse.stream().limit(MOST_REASONS).forEach(each -> table.row(words(each.topic()), said(each.before()), each.now()));
            return List.of(Html.of("p", "Some double failures have a new impact after the changes%s:"
                    .formatted(worse.size() > MOST_REASONS ? ", for example (quorate diff lists all)" : "")), table.html("changes"));
        }
        return comparison.consequences().stream().noneMatch(each -> each.isOfPairs() && each.isGain()) ? List.of()
                : List.of(Html.of("p", "Double failures are not counted here. Run quorate diff --verbose to list those that improve.")
                        .styled("small"));
    }

    private String then() {
        return isOfCluster() ? "Without the changes" : "Before";
    }

    private String now() {
        return isOfCluster() ? "With the changes" : "Now";
    }

    /// `Error QUO-03` for a finding
    private String topic(Consequence consequence, Rules rules) {
        return rules.page(consequence.topic()).map(page -> switch (weight(consequence)) {
            case ERROR -> "Error ";
            case WARNING -> "Warning ";
            case INFO -> "Info ";
        } + page.id()).orElse(words(consequence.topic()));
    }

    /// `host node1` of `host:node1`
    private static String words(String topic) {
        return topic.replaceAll("(?<=[a-z]):/?(?=\\w)", " ");
    }

    private List<Html> because(Consequence consequence) {
        List<String> titles = reasons.because().getOrDefault(consequence, List.of()).stream()
                .map(change -> "the %s %s".formatted(change.kind().name().toLowerCase(Locale.ROOT), change.title())).toList();
        return titles.isEmpty() ? List.of() : List.of(Html.of("small", "Cause: " + Names.listed(titles, MOST_REASONS)));
    }

    /// Old and new values, for those who check the work.
    List<Html> values() {
        Table table = new Table().column("Object", 32).column("Setting", 28).column(then(), 20).column(now(), 20);
        List<List<String>> rows = new ArrayList<>();
        for (List<ObjectChange> similar : Folds.of(differences(), ChangePattern::of)) {
            ObjectChange change = similar.getFirst();
            Optional<Consequence> without = Optional.ofNullable(reasons.kept().get(change)).filter(each -> !each.now().isEmpty());
            for (List<String> row : rows(change)) {
                if (rows.size() < MOST_VALUES) {
                    table.row(
                            List.of(change.title(), Wording.others(Folds.others(similar, "change", ObjectChange::title)),
                                    without.map(each -> Html.of("small", "Without this change: " + each.now())).stream().toList()),
                            row.get(0), row.get(1), row.get(2));
                }
                without = Optional.empty();
                rows.add(row);
            }
        }
        if (rows.size() > MOST_VALUES) {
            table.row("and %d more".formatted(rows.size() - MOST_VALUES), "", "", "");
        }
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", "Changed settings"), table.html("changes")));
        if (rows.stream().flatMap(List::stream).anyMatch(cell -> cell.contains("QUORATE-SECRET("))) {
            section.add(Html.of("p", "QUORATE-SECRET(NAME) is a placeholder for a password. The design does not store the password.")
                    .styled("small"));
        }
        return rows.isEmpty() ? List.of() : section;
    }

    /// each a setting, as it was and as it is
    private static List<List<String>> rows(ObjectChange change) {
        return switch (change.kind()) {
            case REMOVED -> List.of(List.of(told(change, ValueChange::before), "present", "removed"));
            case ADDED -> List.of(List.of(told(change, ValueChange::after), "–", "added"));
            case CHANGED -> change.values().stream()
                    .map(ValueChange::abridged)
                    .map(value -> List.of(value.name(), value.before().orElse("not set"), value.after().orElse("not set"))).toList();
        };
    }

    private static String told(ObjectChange change, Function<ValueChange, Optional<String>> side) {
        return change.values().stream().map(value -> value.name() + ": " + side.apply(value).orElse("")).collect(Collectors.joining(", "));
    }

    List<Html> applying(Rules rules) {
        return !arePending() ? List.of()
                : (comparison.status().isPresent() ? Scope.AS_FOUND : Scope.ALL_NODES_UP)
                        .mark(new Applying(comparison, found.sources(), found.refuted())
                                .section(Wording.doubted(found.all(), rules, Facts.of(comparison.before().topology()))));
    }

    /// The differences, where a renamed resource is one of them and not two.
    private List<ObjectChange> differences() {
        List<Renamed> renamed = Renamed.of(comparison);
        return Stream.concat(comparison.changes().stream()
                .filter(change -> renamed.stream().noneMatch(each -> each.old().equals(change) || each.now().equals(change))),
                renamed.stream().map(Renamed::asOne)).toList();
    }

    /// Which objects differ, by what has happened to them.
    private String objects() {
        return Stream.of(ObjectChange.Kind.REMOVED, ObjectChange.Kind.ADDED, ObjectChange.Kind.CHANGED).map(kind -> {
            List<String> titles = differences().stream().filter(change -> change.kind() == kind).map(ObjectChange::title).toList();
            String word = kind.name().charAt(0) + kind.name().substring(1).toLowerCase(Locale.ROOT);
            return titles.isEmpty() ? "" : "%s: %s.".formatted(word, Names.listed(titles, MOST));
        }).filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
    }

    private static Sign sign(Consequence consequence) {
        return consequence.isGain() ? Sign.OK
                : consequence.severity().filter(Severity.ERROR::equals).isPresent() ? Sign.ERROR : Sign.WARNING;
    }

    private static String said(String text) {
        return text.isEmpty() ? "–" : text;
    }
}
