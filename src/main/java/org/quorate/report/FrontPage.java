package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Node;
import org.quorate.analysis.Verdict;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Cluster;
import org.quorate.model.Note;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.report.Recoveries.Recovery;
import org.quorate.report.Risks.Risk;
import org.quorate.rules.ActivatingFixes;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.simulate.Status;
import org.quorate.simulate.prevention.Prevention;
import org.quorate.simulate.whatif.Event;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What most people read: the verdict, what to correct, what to decide.
final class FrontPage {

    private static final int MOST_RISKS = 20;
    /// elements times risks for which changes are tried out; a large design gets no advice, so that its report stays quick
    private static final int EFFORT = 300;
    private static final String OTHER = "Other things";

    private final Review review;
    private final Risks all;
    private final Recoveries survival;
    private final List<Risk> risks;
    private final List<Recovery> recoveries;
    private final List<Cause> corrections;

    FrontPage(Review review, Risks all, Recoveries survival) {
        this.review = review;
        this.all = all;
        this.survival = survival;
        recoveries = review.isRefused() ? List.of() : survival.survived();
        risks = review.isRefused() ? List.of()
                : Stream.of(all.open(), all.silent(), all.dark(), all.slow()).flatMap(List::stream).toList();
        corrections = review.corrections();
    }

    Html head() {
        return Html.of("header", Html.of("p", "Cluster design review").styled("what"), Html.of("h1", review.title()),
                Html.of("p", facts()).styled("facts"), Html.of("p", reviewer()).styled("facts"));
    }

    /// No clock is asked, so that the same design gives the same bytes: the date is written by hand, like those of the signatures.
    private String reviewer() {
        String author = review.design().info().author();
        return (author.isBlank() ? "" : "Author: " + author + " · ") + "Reviewed by %s on %s".formatted("_".repeat(28), "_".repeat(14));
    }

    private String facts() {
        String revision = review.design().info().revision();
        List<String> counts = new ArrayList<>();
        for (Node.Kind kind : Node.Kind.values()) {
            long number = review.facts().nodes().of(kind).count();
            if (number > 0) {
                counts.add(Count.of(number, kind.term()));
            }
        }
        counts.add(Count.of(review.services().size(), "service"));
        return (revision.isBlank() ? "" : "Revision " + revision + " · ") + String.join(", ", counts) + origin();
    }

    /// A design that began as a cluster may have been corrected since, and the cluster not.
    private String origin() {
        Cluster cluster = review.design().topology().cluster();
        String epoch = Optional.ofNullable(cluster.cibAttributes().get("epoch")).map(", CIB epoch "::concat).orElse("")
                + Optional.ofNullable(cluster.cibAttributes().get("cib-last-written")).map(", written "::concat).orElse("");
        if (!review.files().isEmpty()) {
            return " · Imported from " + Names.listed(review.files(), 4) + epoch;
        }
        return cluster.validateWith().isEmpty() ? ""
                : review.changes().flatMap(Changes::asFound).isPresent() ? " · Imported from a cluster" + epoch
                : " · Imported from a cluster%s. This report judges the design: its changes since then count once they are applied."
                        .formatted(epoch);
    }

    // ---- the verdict

    Html verdict() {
        if (review.isRefused() && review.result().count(Severity.ERROR) == 0) {
            return verdict(Sign.UNKNOWN, "Not ready: too little is known", "", "%s Bring the whole CIB, as cibadmin --query prints it."
                    .formatted(review.facts().origins().cib() ? "There are no cluster nodes."
                            : "Nothing is known of resources, constraints and fencing."));
        }
        String found = Stream.of(review.changes().flatMap(Changes::asFound), review.uncompared()).flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
        if (review.isRefused()) {
            return verdict(Sign.ERROR, "Not ready: %s first".formatted(Count.of(corrections.size(), "correction")), found, wrong());
        }
        List<String> open = Stream.of(review.isAheadOfCluster() ? "the changes are applied" : "",
                review.changes().filter(changes -> !changes.found().refuted().isEmpty()).isEmpty() ? "" : "the machines are put right",
                review.uncompared().isEmpty() ? "" : "all files of the cluster are compared",
                review.facts().origins().corosync() ? "" : "corosync.conf is reviewed",
                corrections.isEmpty() ? "" : Count.of(corrections.size(), "warning is", "warnings are") + " settled",
                risks.isEmpty() ? "" : Count.of(risks.size(), "risk is", "risks are") + " decided").filter(text -> !text.isEmpty())
                .toList();
        return verdict(open.isEmpty() ? Sign.OK : Sign.ONLY,
                "Ready for acceptance tests" + (open.isEmpty() ? "" : ", once " + Names.listed(open)),
                found, right());
    }

    /// @param found what is said of the cluster as it was found; mostly empty
    private static Html verdict(Sign sign, String headline, String found, String text) {
        return Html.of("section", Html.of("h2", sign.html(), headline),
                Stream.of(found, text).filter(each -> !each.isEmpty()).map(each -> Html.of("p", each)).toList())
                .styled("verdict " + sign.name().toLowerCase(java.util.Locale.ROOT));
    }

    private String wrong() {
        long findings = corrections.stream().flatMap(Cause::findings).count();
        long own = corrections.stream().map(Cause::finding)
                .filter(finding -> finding.fixes().stream().findFirst().filter(fix -> !fix.choice()).isPresent()).count();
        String worst = corrections.stream().findFirst().map(Cause::finding).map(finding -> Stream.concat(
                page(finding).flatMap(RulePage::harm).map(harm -> danger(harm) + ":").stream(),
                Stream.concat(Stream.of(finding.message()), finding.because().stream().limit(1))).collect(Collectors.joining(" ")))
                .orElse("");
        return "%s %s. Quorate can correct %s itself.".formatted(
                worst,
                corrections.size() == findings
                        ? Count.of(findings, "finding") + " to correct"
                        : "%s %s all %d findings".formatted(Count.of(corrections.size(), "correction"),
                                Count.form(corrections.size(), "settles", "settle"), findings),
                own == 0 ? "none of them" : own == corrections.size() ? Count.form(own, "it", "them") : own + " of them");
    }

    private String right() {
        List<String> sentences = new ArrayList<>();
        long accepted = review.result().muted().stream().filter(muted -> muted.waiver().isPresent()).count();
        long silent = review.result().unjudged().stream().map(CheckResult.Unjudged::rule).distinct().count();
        long notes = review.notes().size();
        sentences.add((corrections.isEmpty() ? "No error or warning is left in the design"
                : Count.of(corrections.size(), "warning is", "warnings are") + " left")
                + (accepted == 0 ? "" : "; " + Count.of(accepted, "finding is", "findings are") + " accepted")
                + (notes == 0 ? "" : "; the rules have " + Count.of(notes, "note"))
                + (silent == 0 ? "" : "; " + Count.of(silent, "rule") + " could not judge") + ".");
        sentences.add("By the votes, %s%s.".formatted(review.allowance(),
                review.facts().origins().corosync() ? "" : ", if corosync.conf is as usual"));
        unproven().ifPresent(nodes -> sentences.add("That %s can be fenced is taken for granted until it is tested.".formatted(nodes)));
        sentences.addAll(review.granted().hosts());
        if (review.facts().topology().all(Primitive.class).allMatch(Primitive::isFenceDevice)) {
            sentences.add("The cluster has no services, so no failure can be seen to stop one.");
        }
        List<String> idle = review.idle();
        if (!idle.isEmpty()) {
            sentences.add("The cluster would not start %s, which the predictions leave out.".formatted(Ranges.of(idle)));
        }
        Optional<Recovery> slowest = recoveries.stream().findFirst().filter(recovery -> recovery.typical() > 0);
        slowest.ifPresent(recovery -> {
            Optional<Integer> asked = review.design().topology().intentions().failOver();
            sentences.add("After a loss of equipment that the cluster gets over, it is typically at rest again within %d s%s.".formatted(
                    recovery.typical(), asked.map(seconds -> ", where %d s were asked for".formatted(seconds)).orElse("")));
            if (asked.filter(seconds -> recovery.bound() > seconds).isPresent()) {
                sentences.add("Should every step take as long as its timeout allows, it lasts %d s, which is longer than asked for."
                        .formatted(recovery.bound()));
            }
        });
        // an option is one word; the other gaps are told further on
        List<String> guessed = survival.gaps().stream().filter(gap -> !gap.option().contains(" "))
                .map(gap -> gap.option() + ": " + gap.taken().split("[,;]", 2)[0]).toList();
        if (!guessed.isEmpty()) {
            sentences.add("That rests on guesses (%s).".formatted(String.join("; ", guessed)));
        }
        List<String> worst = risks.stream().filter(Risk::isWorst).map(Risk::what).toList();
        if (!worst.isEmpty()) {
            sentences.add("Everything stops when this fails: %s.".formatted(Names.listed(worst, 4)));
        }
        return String.join(" ", sentences);
    }

    /// The nodes of which the design does not show that fencing works.
    private Optional<String> unproven() {
        return Optional.of(review.facts().fencingMatrix().byDevice()
                .filter(row -> row.verdict().isPossible() && row.verdict().kind() != Verdict.Kind.WORKS).map(row -> row.node().name())
                .toList()).filter(nodes -> !nodes.isEmpty()).map(Ranges::of);
    }

    /// What the author has to say in words of their own: the notes of the design, and those on the drawing, which may be too small to read.
    List<Html> notes() {
        List<Html> lines =
                Stream.concat(Stream.of(review.design().info().notes()), review.design().topology().all(Note.class).map(Note::text))
                        .flatMap(String::lines).filter(line -> !line.isBlank()).<Html>map(line -> Html.of("p", line)).toList();
        return lines.isEmpty() ? List.of() : List.of(Html.of("h2", "Notes"), Html.of("div", lines));
    }

    // ---- corrections

    List<Html> corrections() {
        if (corrections.isEmpty()) {
            return List.of();
        }
        Map<String, List<Cause>> byHarm = new LinkedHashMap<>();
        for (Harm harm : Harm.values()) {
            byHarm.put(danger(harm), new ArrayList<>());
        }
        byHarm.put(OTHER, new ArrayList<>());
        corrections.stream().sorted(Comparator.comparing(Cause::finding, ActivatingFixes.LAST)).forEach(cause -> byHarm
                .computeIfAbsent(heading(cause.finding()),
                        _ -> new ArrayList<>())
                .add(cause));
        Table table = new Table().numbers("No.", 4).column("What is wrong, and what it leads to", 50).column("Correction", 29)
                .column("Owner", 12).column("Done", 5);
        int number = 1;
        for (Map.Entry<String, List<Cause>> group : byHarm.entrySet()) {
            if (!group.getValue().isEmpty()) {
                table.group(group.getKey());
            }
            for (Cause cause : group.getValue()) {
                table.row(Table.number(Integer.toString(number++)), wrong(cause), Wording.remedy(cause.finding(), review.rules()),
                        Table.blank(),
                        Html.of("td", Table.box()).styled("tick"));
            }
        }
        return List.of(Html.of("h2", "Correct, in this order"), table.html("correct"));
    }

    private String heading(Finding finding) {
        return corrections.size() > 1 && ActivatingFixes.is(finding) ? "Last, since the cluster then acts on all the rest"
                : page(finding).flatMap(RulePage::harm).map(FrontPage::danger).orElse(OTHER);
    }

    /// none of it has happened yet
    private static String danger(Harm harm) {
        return switch (harm) {
            case DATA_DAMAGED -> "Data is at risk";
            case RECOVERY_HANGS -> "Recovery can hang";
            case NEEDLESS_FENCING -> "A machine can be fenced without need";
            case WRONG_PLACE -> "A service can stand in the wrong place, or nowhere";
        };
    }

    private List<Html> wrong(Cause cause) {
        Finding finding = cause.finding();
        List<Object> small = new ArrayList<>();
        small.add(Wording.harm(finding, review.rules()) + " ");
        cause.consequences().forEach(other -> small.addAll(List.of(Html.of("br"), "Hence also: " + other.message() + " ")));
        small.add(Html.of("span", String.join(", ", cause.findings().map(Finding::rule).distinct().toList())).styled("rule"));
        return List.of(Sign.of(finding.severity()).orElse(Sign.WARNING).html(), Html.of("b", finding.message()),
                Html.of("small", small));
    }

    private Optional<RulePage> page(Finding finding) {
        return review.rules().page(finding.rule());
    }

    // ---- risks

    boolean hasRisks() {
        return !risks.isEmpty();
    }

    List<Html> decisions() {
        if (risks.isEmpty()) {
            return List.of();
        }
        Table table = new Table().column("If this fails", 26).column("this stops", 40).column("Decision", 21).column("Owner", 13);
        risks.stream().limit(MOST_RISKS).forEach(risk -> table.row(
                risk.what(), List.of(risk.stops(), advice(risk).stream().toList()),
                Html.of("td", Table.box(), "\u00a0accept \u00a0\u00a0", Table.box(), "\u00a0change").styled("dec"), Table.blank()));
        List<Html> section = new ArrayList<>(List.of(
                Html.of("h2", "Decide before signing"),
                Html.of("p",
                        "Each of these failures, alone, stops something until it is repaired, or for too long. The worst stands first. "
                                + (review.design().topology().all(VirtualMachine.class).findAny().isEmpty() ? ""
                                        : "A virtual machine that fails here stays broken; after a mere crash it is restarted.")),
                table.html("decide")));
        if (risks.size() > MOST_RISKS) {
            section.add(Html.of("p", "And %d more; quorate sweep lists all.".formatted(risks.size() - MOST_RISKS)).styled("small"));
        }
        return section;
    }

    private Optional<Html> advice(Risk risk) {
        if (risk.advice().isPresent()) {
            return risk.advice().map(text -> Html.of("small", text));
        }
        return risk.example().filter(_ -> risks.indexOf(risk) < EFFORT / review.design().topology().elements().size()).flatMap(part -> {
            List<Event> events = List.of(new Event.Fail(part));
            return Prevention.of(review.design(), review.facts())
                    .against(List.of(events), List.of(review.whatIf().next(review.whatIf().running(), events)), () -> false).suggestions()
                    .stream().findFirst().map(suggestion -> Html.of("small", suggestion.sentence(),
                            suggestion.caveat().map(" "::concat).orElse("")));
        });
    }

    List<Html> survived() {
        if (recoveries.isEmpty()) {
            return List.of();
        }
        Table table = new Table().column("If one of these fails", 44).column("this happens", 33).numbers("Back after", 11)
                .numbers("At the latest", 12);
        recoveries.forEach(recovery -> table.row(
                List.of((recovery.unfenced().isEmpty() && risks.stream().noneMatch(risk -> risk.what().equals(recovery.what())) ? Sign.OK
                        : Sign.ONLY).html(), Html.of("span", recovery.what())),
                List.of(recovery.happens(), recovery.unfenced().isEmpty() ? List.of()
                        : List.of(Html.of("small", "until it is repaired, %s cannot be fenced".formatted(recovery.unfenced())))),
                Table.number(time(recovery.typical())),
                Table.number(time(recovery.bound()))));
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", "What it survives")));
        if (Risks.isPowerUnknown(review)) {
            section.add(Html.of("p", (review.granted().hosts().isEmpty() ? "A host that fails here keeps its power, as in a crash. "
                    : "A host that fails here is one node's virtual machine, which crashes while its hypervisor goes on. ")
                    + "Power, networks, switches and places that the design does not have were not tried."));
        }
        section.add(table.html("survive"));
        if (!review.services().isEmpty()) {
            section.add(Html.of("p", "A service that dies by itself is not in the table: it is down until its monitor notices.")
                    .styled("small"));
        }
        if (!review.services().isEmpty()) {
            section.add(Html.of("p",
                    Status.beginning(review.facts(), review.design().info())
                            .map("The predictions begin with %s, as the drawing shows."::formatted)
                            .orElse("The predictions begin with the services where a fresh start puts them, as the drawing shows."
                                    + (review.isOfCluster() ? " In the running cluster they may stand elsewhere." : ""))));
        }
        Stream.of(survival.room(), review.doubts(), survival.loose(), all.spared(), survival.unused(),
                review.granted().storage().stream().findFirst(), survival.untried())
                .flatMap(Optional::stream)
                .forEach(text -> section.add(Html.of("p", text)));
        return section;
    }

    private static String time(long seconds) {
        return seconds == 0 ? "–" : seconds + " s";
    }
}
