package org.quorate.importing.survey;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;

/// libvirt's definition of a virtual machine.
///
/// Source: libvirt, "Domain XML format"
public record Domain(String text) {

    private static final Pattern ROOT = Pattern.compile("(?s)\\s*+(?><\\?xml.*?\\?>\\s*)?(?><!--.*?-->\\s*)?<domain\\s");
    private static final Pattern NAME = Pattern.compile("<name>([^<]+)</name>");
    private static final Pattern MEMORY = Pattern.compile("<memory\\b([^<>]*)>(\\d{1,15})</memory>");
    private static final Pattern UNIT = Pattern.compile("(?i)unit=['\"]([bkmgt])(b?)");
    private static final Pattern CPUS = Pattern.compile("<vcpu\\b[^<>]*?(?:current=['\"]|>)([1-9]\\d{0,4})");
    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");
    private static final Pattern DISK = Pattern.compile("(?s)<disk(?:\\s[^<>]*+)?(?<!/)>.*?(?:</disk\\s*>|\\z)");
    private static final List<String> PATH_ATTRIBUTES = List.of("file", "dev", "dir");
    static final List<Pattern> READ = List.of(Pattern.compile("\\s*<(?:domain\\s|name>|memory\\b|vcpu\\b)"));
    private static final int MIB = 1 << 20;

    public static boolean is(String text) {
        return ROOT.matcher(text).lookingAt();
    }

    public String name() {
        return NAME.matcher(text).results().map(found -> found.group(1)).findFirst().orElse("");
    }

    public Optional<Integer> cores() {
        return CPUS.matcher(text).results().map(found -> Integer.valueOf(found.group(1))).findFirst();
    }

    /// In MiB.
    public Optional<Integer> memory() {
        return MEMORY.matcher(text).results().map(found -> (int) (Double.parseDouble(found.group(2)) * bytes(found.group(1)) / MIB))
                .findFirst().filter(memory -> memory > 0);
    }

    /// The paths of its image files and block devices, including backing files and CD images. A network disk and a volume of a storage pool
    /// have no path. Empty if the definition has no well-formed disk element.
    public Optional<List<String>> disks() {
        List<XmlElement> elements = diskElements().flatMap(element -> XmlText.tryParse(element).stream()).toList();
        return elements.isEmpty() ? Optional.empty() : Optional.of(elements.stream().flatMap(Domain::paths).distinct().toList());
    }

    /// The disk elements as text. They span several lines, so [#READ] cannot select them.
    String diskText() {
        return diskElements().map(element -> element + "\n").collect(Collectors.joining());
    }

    private Stream<String> diskElements() {
        return DISK.matcher(COMMENT.matcher(text).replaceAll("")).results().map(MatchResult::group);
    }

    private static Stream<String> paths(XmlElement disk) {
        return disk.all().filter(element -> element.name().equals("source"))
                .flatMap(source -> PATH_ATTRIBUTES.stream().flatMap(name -> source.attribute(name).stream()));
    }

    /// `MB` counts in thousands, `M` and `MiB` do not
    private static double bytes(String attributes) {
        Matcher unit = UNIT.matcher(attributes);
        return unit.find() ? Math.pow(unit.group(2).isEmpty() ? 1024 : 1000, "bkmgt".indexOf(unit.group(1).toLowerCase(Locale.ROOT)))
                : 1024;
    }
}
