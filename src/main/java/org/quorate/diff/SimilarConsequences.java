package org.quorate.diff;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.SimilarFindings;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Ranges;

/// Consequences that differ only in their objects, so that a list can show the first and count the others.
///
/// @param others describes all but the first; empty: there is only one
public record SimilarConsequences(List<Consequence> all, Optional<String> others) {

    static List<SimilarConsequences> of(List<Consequence> consequences, Verdicts before, Verdicts after) {
        Map<String, SimilarConsequences> byFirst = new HashMap<>();
        Stream.of(groups(consequences.stream().filter(Consequence::isGain).toList(), before),
                groups(consequences.stream().filter(Consequence::isUnchecked).toList(), before),
                groups(consequences.stream().filter(Consequence::isRegression).toList(), after)).flatMap(Function.identity())
                .forEach(group -> byFirst.put(group.first().key(), group));
        return consequences.stream().flatMap(each -> Stream.ofNullable(byFirst.get(each.key()))).toList();
    }

    /// @param side the design that has the findings
    private static Stream<SimilarConsequences> groups(List<Consequence> consequences, Verdicts side) {
        Elements elements = side.facts().topology().elements();
        Function<Consequence, Finding> finding = each -> side.finding(each).orElseThrow();
        List<Consequence> findings = consequences.stream().filter(each -> side.finding(each).isPresent()).toList();
        List<Consequence> results = consequences.stream().filter(each -> side.finding(each).isEmpty()).toList();
        return Stream.concat(
                SimilarFindings.group(findings, finding, elements).stream()
                        .map(group -> new SimilarConsequences(group,
                                new SimilarFindings(group.stream().map(finding).toList()).others(elements))),
                ofResults(results, elements));
    }

    /// Groups consequences that are no findings.
    static Stream<SimilarConsequences> ofResults(List<Consequence> results, Elements elements) {
        return Folds.of(results, Consequence::pattern).stream().map(group -> new SimilarConsequences(group, otherResults(group, elements)));
    }

    private static Optional<String> otherResults(List<Consequence> group, Elements elements) {
        List<String> names = group.stream().skip(1).flatMap(each -> each.subjects().stream())
                .map(id -> elements.find(id).map(Element::name).orElse(id.value())).toList();
        return group.size() == 1 ? Optional.empty()
                : Optional.of(Count.of(group.size() - 1, "similar result") + " for " + Ranges.sorted(names));
    }

    public Consequence first() {
        return all.getFirst();
    }
}
