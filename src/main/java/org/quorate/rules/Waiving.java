package org.quorate.rules;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;

/// Accepting findings, and taking that back.
public final class Waiving {

    private Waiving() {
    }

    /// What accepts a finding.
    ///
    /// @param by    who accepts it; may be empty
    /// @param until the day on which it comes back; empty: never
    public static List<Settings.Waiver> waivers(Finding finding, String reason, String by, Optional<LocalDate> until) {
        if (finding.counterexample().isPresent()) {
            return finding.counterexample().get().risks().stream().map(risk -> new Settings.Waiver(finding.rule(), risk.service(),
                    reason.strip(), by.strip(), until, Optional.of(risk.failure()))).toList();
        }
        return objects(finding).distinct()
                .map(object -> new Settings.Waiver(finding.rule(), object, reason.strip(), by.strip(), until, Optional.empty()))
                .toList();
    }

    private static Stream<Optional<ElementId>> objects(Finding finding) {
        if (!finding.parts().isEmpty()) {
            return finding.parts().stream().flatMap(Waiving::objects);
        }
        return finding.each() ? finding.subjects().stream().map(Optional::of) : Stream.of(finding.subjects().stream().findFirst());
    }

    /// A waiver that has ended gives way to the new one.
    ///
    /// @param waivers of one finding
    public static Edit of(List<Settings.Waiver> waivers) {
        return Edit.of("Accept " + waivers.getFirst().rule(), design -> {
            Stream<Settings.Waiver> others = design.settings().waivers().stream().filter(other -> waivers.stream()
                    .noneMatch(waiver -> other.rule().equals(waiver.rule()) && other.object().equals(waiver.object())
                            && other.failure().equals(waiver.failure())));
            return design.withSettings(design.settings().withWaivers(Stream.concat(others, waivers.stream()).toList()));
        });
    }

    /// The same for waivers that differ only in their object.
    static Object terms(Settings.Waiver waiver) {
        return List.of(waiver.reason(), waiver.by(), waiver.until());
    }

    /// Empty for a rule that the team's profile has switched off.
    public static Optional<Edit> back(CheckResult.Muted muted, Settings settings) {
        String rule = muted.finding().rule();
        if (muted.waiver().isPresent()) {
            List<Finding> parts = muted.finding().counterexample().isPresent() ? List.of(muted.finding()) : muted.finding().parts();
            List<Settings.Waiver> ended = Stream.concat(muted.waiver().stream(), parts.stream()
                    .flatMap(part -> Checker.waivers(part, settings)).filter(waiver -> terms(waiver).equals(terms(muted.waiver().get())))).toList();
            return Optional.of(Edit.of("Reopen " + rule, design -> design.withSettings(design.settings().withWaivers(
                    design.settings().waivers().stream().filter(waiver -> !ended.contains(waiver)).toList()))));
        }
        return settings.severities().containsKey(rule) ? Optional.of(Edit.of("Enable " + rule, design -> {
            List<Settings.Waiver> waivers = design.settings().waivers();
            Map<String, String> severities = new LinkedHashMap<>(design.settings().severities());
            severities.remove(rule);
            return design.withSettings(new Settings(waivers, severities, design.settings().profile()));
        })) : Optional.empty();
    }
}
