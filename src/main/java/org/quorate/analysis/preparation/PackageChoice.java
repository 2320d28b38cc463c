package org.quorate.analysis.preparation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.agents.PackageNames;
import org.quorate.agents.Packages;
import org.quorate.model.Distribution;
import org.quorate.text.Groups;

/// The packages that provide a program or agent.
///
/// @param usual      those of the design's distribution or, without one, the most common; empty: none is known
/// @param confirmed  whether the usual names certainly apply
/// @param exceptions by the id of a distribution or family, if the design names none
public record PackageChoice(List<String> usual, boolean confirmed, Map<String, List<String>> exceptions) {

    static PackageChoice of(Optional<Distribution> distribution, String component) {
        if (distribution.isPresent()) {
            PackageNames packages = Packages.of(distribution.get(), component);
            return new PackageChoice(shipped(packages), packages.confirmed(), Map.of());
        }
        Map<String, List<String>> byRelease = new TreeMap<>();
        Distribution.offered().forEach(each -> byRelease.put(each.id(), shipped(Packages.of(each, component))));
        List<String> usual = Groups.of(byRelease.values(), names -> names).stream().filter(same -> !same.getFirst().isEmpty())
                .max(Comparator.comparingInt(List::size)).map(List::getFirst).orElse(List.of());
        Map<String, List<String>> exceptions = new TreeMap<>();
        for (List<String> releases : Groups.of(byRelease.keySet(), PackageChoice::family)) {
            boolean areAlike = releases.stream().map(byRelease::get).distinct().count() == 1;
            releases.forEach(release -> exceptions.put(areAlike ? family(release) : release, byRelease.getOrDefault(release, usual)));
        }
        exceptions.values().removeIf(usual::equals);
        return new PackageChoice(usual, exceptions.values().stream().allMatch(List::isEmpty), exceptions);
    }

    private static String family(String release) {
        return release.substring(0, release.indexOf('-'));
    }

    private static List<String> shipped(PackageNames packages) {
        return packages.availability() == PackageNames.Availability.NOT_SHIPPED ? List.of() : packages.names();
    }
}
