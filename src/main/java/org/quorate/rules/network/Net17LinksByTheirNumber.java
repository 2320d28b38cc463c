package org.quorate.rules.network;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.model.Cluster;
import org.quorate.model.Corosync;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

/// A file of corosync 2 can say `ringnumber` and `rrp_mode` where corosync 3 reads `linknumber` and `link_mode` alone.
final class Net17LinksByTheirNumber extends BuiltInRule {

    private static final Pattern RING = Pattern.compile("(?m)^([ \\t]*)ringnumber(?=[ \\t]*:)");
    private static final Pattern LINK = Pattern.compile("(?m)^[ \\t]*linknumber[ \\t]*:");
    private static final Edit RENAME = Edit.of("Replace ringnumber with linknumber", design -> Changes.corosync(design,
            corosync -> corosync.withLayout(RING.matcher(corosync.layout()).replaceAll("$1linknumber"))));

    private static final String ACTIVE = "active";
    private static final Edit USE_ALL = Edit.of("Replace rrp_mode with link_mode",
            design -> Changes.totemOption(Changes.totemOption(design, "rrp_mode", Optional.empty()), "link_mode", Optional.of(ACTIVE)));

    Net17LinksByTheirNumber() {
        super(declare("NET-17").missingData(MissingData.TRANSPORT));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        return Links.of(facts).isKnet() ? Stream.concat(numbers(corosync), mode(facts, corosync)) : Stream.empty();
    }

    @Override
    public Optional<String> missing(Facts facts) {
        Cluster cluster = facts.topology().cluster();
        boolean isOpen = cluster.corosync().transport().isEmpty() && facts.software().isCorosync2Guessed();
        return Stream.concat(numbers(cluster.corosync()), mode(facts, cluster.corosync())).filter(_ -> isOpen).findFirst()
                .map(problem -> "%s %s The version is unknown. For corosync 3, set transport=knet.".formatted(problem.message(),
                        String.join(" ", problem.because())));
    }

    private static Stream<Problem> mode(Facts facts, Corosync corosync) {
        boolean isLost = ACTIVE.equals(corosync.totem().get("rrp_mode")) && !corosync.totem().containsKey("link_mode");
        return Links.of(facts).count() < 2 || !isLost ? Stream.empty()
                : Stream.of(Problem.of("rrp_mode is active, but corosync 3 ignores this option.").withCase("rrp-mode").at("rrp_mode")
                        .because("Corosync 3 reads link_mode instead. Its default is passive, which uses only one link at a time.")
                        .fix(USE_ALL));
    }

    private static Stream<Problem> numbers(Corosync corosync) {
        long sections = RING.matcher(corosync.layout()).results().count();
        return sections < 2 || LINK.matcher(corosync.layout()).find()
                || corosync.links().stream().noneMatch(Net17LinksByTheirNumber::isSet)
                        ? Stream.empty()
                        : Stream.of(Problem.of("%d interface sections use ringnumber, so corosync 3 applies all of them to link 0."
                                .formatted(sections))
                                .withCase("ringnumber").at("ringnumber")
                                .because(
                                        "Link 0 gets the settings of the last section, and the other links get defaults.")
                                .fix(RENAME));
    }

    /// Whether something is said of a link that knet reads.
    private static boolean isSet(Corosync.Link link) {
        return link.options().keySet().stream().anyMatch(option -> option.equals("mcastport") || option.startsWith("knet_"));
    }
}
