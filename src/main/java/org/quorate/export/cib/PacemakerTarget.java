package org.quorate.export.cib;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.model.Design;

/// The Pacemaker that a CIB is written for: a series such as 2.1, or one release of it.
///
/// Source: xml/ and CRM_FEATURE_SET of each release
///
/// @param name       `pacemaker-2.1`, or `pacemaker-2.1.7` where a release is named
/// @param series     `2.0`, `2.1` or `3.0`
/// @param release    the last number; of a series alone that of its last release
/// @param schema     the newest that it reads
/// @param featureSet the newest that it accepts
public record PacemakerTarget(String name, String series, int release, String schema, String featureSet) {

    private static final String PREFIX = "pacemaker-";
    /// `2.1`, `pacemaker-3.0.1`, and the version of a package
    private static final Pattern PACEMAKER = Pattern.compile("(?:pacemaker[- ]?)?([23]\\.[0-9]|3)(?:\\.([0-9]{1,2}))?(?:[-+~].*)?");

    private static final Pattern PCS = Pattern.compile("(?:pcs[- ]?)?0\\.1[0-2](?:\\.[0-9]{1,2})?(?:[-+~].*)?");
    /// since which release of a series there is what
    private static final List<PacemakerTarget> SINCE = List.of(since("2.0", 0, "3.1", "3.1.0"), since("2.0", 1, "3.2", "3.1.0"),
            since("2.0", 3, "3.2", "3.2.0"), since("2.0", 4, "3.3", "3.3.0"), since("2.0", 5, "3.5", "3.6.1"),
            since("2.1", 0, "3.7", "3.10.0"),
            since("2.1", 1, "3.7", "3.10.2"), since("2.1", 2, "3.7", "3.11.0"), since("2.1", 3, "3.8", "3.15.0"),
            since("2.1", 5, "3.9", "3.16.1"),
            since("2.1", 6, "3.9", "3.17.4"), since("2.1", 7, "3.9", "3.19.0"), since("2.1", 8, "3.10", "3.19.5"),
            since("2.1", 9, "3.10", "3.19.6"),
            since("3.0", 0, "4.0", "3.20.0"), since("3.0", 1, "4.0", "3.20.1"), since("3.0", 2, "4.0", "3.20.5"));

    private static PacemakerTarget since(String series, int release, String schema, String featureSet) {
        return new PacemakerTarget(PREFIX + series, series, release, PREFIX + schema, featureSet);
    }

    /// Returns the version to which an export converts a design; empty if it writes the design unchanged.
    static Optional<PacemakerTarget> of(Design design, Optional<String> option) {
        ClusterSoftware software = Facts.of(applied(design, option).topology()).software();
        boolean converts = option.isPresent() || (software.pacemaker().isKnown() && !software.isDeployed());
        return converts ? find(software.pacemakerLabel()) : Optional.empty();
    }

    /// Returns the design with the versions that `--target` specifies.
    ///
    /// @throws IllegalArgumentException if the option is no supported version of Pacemaker or pcs
    public static Design applied(Design design, Optional<String> option) {
        if (option.isEmpty()) {
            return design;
        }
        if (find(option.get()).isEmpty() && !PCS.matcher(lower(option.get())).matches()) {
            throw new IllegalArgumentException(option.get() + " is not a valid target. Use pcs-0.10, pcs-0.11, pcs-0.12, "
                    + "pacemaker-2.0, pacemaker-2.1, pacemaker-3.0 or a release, such as 2.1.7.");
        }
        return design.withTarget(Facts.of(design.topology()).software().overriddenBy(option.get()));
    }

    /// Empty where a text names none.
    public static Optional<PacemakerTarget> find(String text) {
        Matcher named = PACEMAKER.matcher(lower(text));
        if (!named.matches()) {
            return Optional.empty();
        }
        String series = named.group(1).equals("3") ? "3.0" : named.group(1);
        Optional<Integer> release = Optional.ofNullable(named.group(2)).map(Integer::valueOf);
        return SINCE.stream().filter(each -> each.series().equals(series) && each.release() <= release.orElse(Integer.MAX_VALUE))
                .reduce((_, last) -> last).map(known -> release.map(known::as).orElse(known));
    }

    private PacemakerTarget as(int number) {
        return new PacemakerTarget(name + "." + number, series, number, schema, featureSet);
    }

    private static String lower(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }

    boolean isThree() {
        return series.equals("3.0");
    }
}
