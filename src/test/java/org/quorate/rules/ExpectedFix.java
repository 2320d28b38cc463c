package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.Stated;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// Describes a fix by its effect on the design, so that its test does not depend on the label.
///
/// @param changed the ids of the objects that it changes
/// @param removed the ids of those that it removes
/// @param values  names and numbers that it writes into new objects, changed objects or the cluster's options
public record ExpectedFix(List<String> changed, List<String> removed, List<String> values, boolean choice) {

    public static ExpectedFix changing(String... ids) {
        return new ExpectedFix(List.of(ids), List.of(), List.of(), false);
    }

    public static ExpectedFix removing(String... ids) {
        return new ExpectedFix(List.of(), List.of(ids), List.of(), false);
    }

    /// Returns a fix that only adds objects or sets options of the cluster.
    public static ExpectedFix adding(String... values) {
        return changing().writing(values);
    }

    public ExpectedFix writing(String... written) {
        return new ExpectedFix(changed, removed, List.of(written), choice);
    }

    public ExpectedFix asChoice() {
        return new ExpectedFix(changed, removed, values, true);
    }

    /// Asserts these fixes, in this order, and no others.
    public static void verify(Design design, List<Fix> fixes, ExpectedFix... expected) {
        assertThat(fixes).extracting(Fix::label).hasSameSizeAs(expected);
        IntStream.range(0, expected.length).forEach(i -> expected[i].verify(design, fixes.get(i)));
    }

    public void verify(Design design, Fix fix) {
        Topology before = design.topology();
        Topology after = fix.edit().apply(design).topology();
        List<Element> written = after.elements().stream().filter(each -> !before.find(each.id()).equals(Optional.of(each))).toList();
        String text = written.stream().map(Element::toString).collect(Collectors.joining(" "))
                + (after.cluster().equals(before.cluster()) ? "" : after.cluster());
        assertThat(new ExpectedFix(written.stream().map(Element::id).filter(before.elements()::contains).map(ElementId::value).toList(),
                before.elements().ids().stream().filter(id -> !after.elements().contains(id)).map(ElementId::value).toList(),
                Stated.in(text, values), fix.choice())).as("%s: %s", fix.label(), text).isEqualTo(this);
    }
}
