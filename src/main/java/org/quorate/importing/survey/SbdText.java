package org.quorate.importing.survey;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// `/etc/sysconfig/sbd`, and what `sbd dump` prints of a disk.
///
/// Source: sbd(8)
public record SbdText(String text) {

    private static final Pattern SETTING =
            Pattern.compile("(?m)^[ \\t]*(?:export[ \\t]+)?(SBD_\\w+)=(?:\"([^\"]*)\"|'([^']*)'|([^\\s#]*))");
    private static final Pattern TIMEOUT = Pattern.compile("(?m)^Timeout \\((watchdog|allocate|loop|msgwait)\\) *: (\\d{1,6})");
    private static final String OPTIONS = "SBD_OPTS";
    private static final Pattern NODE = Pattern.compile("-n\\s+(\\S+)");
    static final List<Pattern> READ = List.of(SETTING, TIMEOUT);

    public boolean hasSettings() {
        return SETTING.matcher(text).find();
    }

    /// Without the node's own name, which differs from node to node.
    public Map<String, String> settings() {
        Map<String, String> settings = written();
        settings.computeIfPresent(OPTIONS, (_, value) -> NODE.matcher(value).replaceAll("").strip());
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    /// The name by which sbd knows the node, where it is given one.
    public Optional<String> node() {
        return NODE.matcher(written().getOrDefault(OPTIONS, "")).results().map(found -> found.group(1)).findFirst();
    }

    private Map<String, String> written() {
        Map<String, String> settings = new LinkedHashMap<>();
        SETTING.matcher(text).results().forEach(setting -> settings.put(setting.group(1),
                setting.group(2) != null ? setting.group(2) : setting.group(3) != null ? setting.group(3) : setting.group(4)));
        return settings;
    }

    /// The timeouts in seconds; where disks differ, the longest.
    public Map<String, Integer> header() {
        Map<String, Integer> header = new LinkedHashMap<>();
        TIMEOUT.matcher(text).results().forEach(found -> header.merge(found.group(1), Integer.valueOf(found.group(2)), Math::max));
        return header;
    }
}
