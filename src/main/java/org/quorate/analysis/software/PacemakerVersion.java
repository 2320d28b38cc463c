package org.quorate.analysis.software;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.CibBoolean;
import org.quorate.model.OptionHistory;

/// A Pacemaker version as far as it is known: a release such as 2.1.7, a series such as 2.1, or no number at all.
public record PacemakerVersion(List<Integer> numbers) implements OptionHistory.Version {

    public static final PacemakerVersion UNKNOWN = new PacemakerVersion(List.of());
    public static final String FENCE_REMOTE = "fence-remote-without-quorum";
    /// The name of this syntax in the option history.
    public static final String HOST_MAP_ESCAPES = "host-map-escapes";
    /// Predictions compare with the same few releases many times.
    private static final Map<String, PacemakerVersion> RELEASES = new ConcurrentHashMap<>();
    private static final Pattern NUMBERS = Pattern.compile("(?i)(?:^|pacemaker[ -]?)([1-9](?:\\.\\d{1,4}){0,2})\\b");

    public PacemakerVersion {
        numbers = List.copyOf(numbers);
    }

    /// Reads the numbers at the start of a text, or after the word Pacemaker.
    public static PacemakerVersion parse(String text) {
        Matcher found = NUMBERS.matcher(text);
        return found.find() ? new PacemakerVersion(Stream.of(found.group(1).split("\\.")).map(Integer::valueOf).toList()) : UNKNOWN;
    }

    /// Returns the series that a `crm_feature_set` requires. An older feature set is no evidence, because later versions read it too.
    public static PacemakerVersion ofFeatureSet(String featureSet) {
        return parse(featureSet).isAtLeast("3.20") ? parse("3.0") : UNKNOWN;
    }

    PacemakerVersion narrowedTo(PacemakerVersion other) {
        return includes(other) ? other : this;
    }

    private boolean includes(PacemakerVersion other) {
        return other.numbers.size() >= numbers.size() && other.numbers.subList(0, numbers.size()).equals(numbers);
    }

    /// Whether this is the given release, or is too inexact to rule it out.
    public boolean mayBe(String release) {
        return includes(RELEASES.computeIfAbsent(release, PacemakerVersion::parse));
    }

    /// Whether this is known to be the given release or a later one.
    @Override
    public boolean isAtLeast(String release) {
        return compare(RELEASES.computeIfAbsent(release, PacemakerVersion::parse)) >= 0;
    }

    /// Whether this is known to be older than the given release.
    @Override
    public boolean isBefore(String release) {
        return !mayBe(release) && !isAtLeast(release);
    }

    /// Whether this version has a setting, or is too inexact to rule that out.
    public boolean supports(OptionHistory.Kind kind, String name, String value) {
        return OptionHistory.missingIn(this, kind, name, value).isEmpty();
    }

    /// Whether `pcmk_delay_base` can specify a delay for each node. Older versions read such a value as no delay.
    public boolean supportsDelayPerNode() {
        return supports(OptionHistory.Kind.PARAMETER, "pcmk_delay_base", "node:1s");
    }

    /// Whether a backslash in `pcmk_host_map` escapes a separator.
    public boolean supportsHostMapEscapes() {
        return supports(OptionHistory.Kind.SYNTAX, HOST_MAP_ESCAPES, "");
    }

    public boolean isKnown() {
        return !numbers.isEmpty();
    }

    /// Whether a partition without quorum fences a remote node whose connection could run outside the partition.
    /// A series is taken to know the property if that is set.
    ///
    /// Source: lib/pengine/utils.c (`pe_can_fence`) and lib/common/options.c of 2.1.10 and 3.0.1
    ///
    /// @param property the value of [#FENCE_REMOTE]
    public boolean fencesRemotesWithoutQuorum(Optional<String> property) {
        boolean isRead = supports(OptionHistory.Kind.PROPERTY, FENCE_REMOTE, "");
        return property.filter(_ -> isRead).map(CibBoolean::isTrue).orElseGet(() -> !isAtLeast("3.0.1"));
    }

    int compare(PacemakerVersion other) {
        for (int i = 0; i < Math.max(numbers.size(), other.numbers.size()); i++) {
            if (number(i) != other.number(i)) {
                return Integer.compare(number(i), other.number(i));
            }
        }
        return 0;
    }

    private int number(int place) {
        return place < numbers.size() ? numbers.get(place) : 0;
    }

    @Override
    public String toString() {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining("."));
    }
}
