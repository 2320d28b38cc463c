package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.Mention;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Topology;

/// The lines of a CIB and a corosync.conf that findings speak of.
public final class ImportedLines implements Location.Finder {

    private static final Pattern OBJECT = Pattern.compile("<([\\w-]+)(?=\\s)[^>]*");
    /// where an object begins in a listing of crmsh or pcs, or in the variables of Ansible
    private static final Pattern LISTED =
            Pattern.compile("\\s*+(?:primitive|group|clone|ms|bundle|location|colocation|order|node(?: \\d+:)?"
                    + "|(?:.*\\b)?pcs (?:-f \\S+ )?(?:resource|stonith) (?:create|group add|master)"
                    + "|.*\\bconfigure (?:primitive|group|clone|ms|location|colocation|order)"
                    + "|Resource:(?=.*class=)|Group:|Clone:|Master:|Bundle:|- id:) \"?([\\w.-]+)");
    private static final Pattern PROPERTY = Pattern.compile("(?<=\\s)([\\w-]+)(?:=|: )");
    /// where the properties of a cluster begin in a listing; they go on in the lines that are indented
    private static final Pattern PROPERTIES = Pattern.compile("(?:^|pcs (?:-f \\S+ )?|configure )property |^Cluster Properties:");
    private static final Pattern NAME = Pattern.compile(" (?:id|uname)=\"([^\"]*)\"");
    private static final Pattern PAIR = Pattern.compile("\\bname=\"([^\"]*)\"[^>]*\\bvalue=\"([^\"]*)\"");
    private static final Pattern ATTRIBUTE = Pattern.compile("\\b[\\w-]+=\"([^\"]*)\"");
    private static final Pattern OPTION = Pattern.compile("^\\s*([\\w.-]+)\\s*:\\s*(.*?)\\s*$");
    private static final Set<String> NAMES = Set.of("name", "ring0_addr");
    private static final Pattern NUMBER = Pattern.compile("[0-9.]*(ms|s|min|m|h|%)?");

    private final Topology topology;
    private final List<Text> texts;
    /// the lines with pcs, by each of their words
    private final Map<String, List<Command>> commands;
    /// of the objects of the CIB, by their names; filled when the first is asked for
    private final Map<String, Start> starts = new HashMap<>();

    /// @param tag empty: it is in a listing
    private record Start(Text text, int line, Optional<String> tag) {
    }

    private record Text(String name, boolean isCib, List<String> lines) {
    }

    private record Command(Location place, Set<String> words) {
    }

    private record Region(Text text, int from, int to) {
    }

    private record Line(int index, int weight) {
    }

    public ImportedLines(Topology topology, List<NamedText> files) {
        this.topology = topology;
        texts = files.stream().map(file -> new Text(file.name(), Importer.isCib(file), file.text().lines().toList())).toList();
        commands = commandsByWord();
    }

    @Override
    public Optional<Location> of(Finding finding) {
        List<String> names = finding.subjects().stream().map(topology::find).flatMap(Optional::stream).map(Element::name).toList();
        Mention mention = new Mention(finding.message(), Set.copyOf(names));
        List<Region> regions = names.stream().map(this::region).flatMap(Optional::stream).toList();
        return ofAddress(finding)
                .or(() -> regions.stream().map(region -> best(region, mention, false)).flatMap(Optional::stream).findFirst())
                .or(() -> regions.stream().findFirst().map(region -> location(region.text(), region.from())))
                .or(() -> finding.subjects().stream().flatMap(id -> topology.find(id, Constraint.class).flatMap(this::ofCommand).stream())
                        .findFirst())
                .or(() -> ofTheWhole(finding))
                .or(() -> names.stream().flatMap(name -> ofNode(name).stream()).findFirst()).or(() -> ofOption(finding.message()))
                .or(() -> finding.because().stream().limit(1).flatMap(fact -> ofOption(fact).stream()).findFirst());
    }

    /// the only pcs command that may have made a constraint, whose name stands nowhere
    private Optional<Location> ofCommand(Constraint constraint) {
        List<String> words = Stream.concat(constraint.resources().stream(), constraint instanceof LocationConstraint location
                && location.place() instanceof LocationConstraint.OnNode place ? Stream.of(place.node()) : Stream.empty()).toList();
        List<Location> found = commands.getOrDefault(words.isEmpty() ? "" : words.getFirst(), List.of()).stream()
                .filter(command -> command.words().containsAll(words)
                        && command.words().contains(constraint.isLeftByCommand() ? "ban" : constraint.name().replaceFirst("[-_].*", "")))
                .map(Command::place).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private Map<String, List<Command>> commandsByWord() {
        Map<String, List<Command>> byWord = new HashMap<>();
        texts.forEach(text -> IntStream.range(0, text.lines().size()).filter(i -> text.lines().get(i).contains("pcs ")).forEach(i -> {
            Command command = new Command(location(text, i), Set.copyOf(List.of(text.lines().get(i).split("[\\s=]+"))));
            command.words().forEach(word -> byWord.computeIfAbsent(word, _ -> new ArrayList<>()).add(command));
        }));
        return byWord;
    }

    /// A finding on a cluster node that names one of its addresses is about the nodelist: the CIB has none.
    private Optional<Location> ofAddress(Finding finding) {
        List<String> addresses = finding.subjects().stream().limit(1).flatMap(id -> topology.find(id, ClusterNode.class).stream())
                .flatMap(node -> node.addresses().stream().filter(address -> !address.isEmpty() && !node.name().startsWith(address)))
                .filter(address -> Pattern.compile(" " + Pattern.quote(address) + "[.,;]?(?: |$)").matcher(finding.message()).find())
                .toList();
        return addresses.stream().flatMap(address -> texts.stream().filter(text -> !text.isCib())
                .flatMap(text -> IntStream.range(0, text.lines().size()).filter(i -> {
                    Matcher option = OPTION.matcher(text.lines().get(i));
                    return option.find() && option.group(1).endsWith("_addr") && option.group(2).equals(address);
                }).mapToObj(i -> location(text, i)))).findFirst();
    }

    /// where the nodelist of a corosync.conf names a node
    private Optional<Location> ofNode(String name) {
        return texts.stream().filter(text -> !text.isCib()).flatMap(text -> IntStream.range(0, text.lines().size()).filter(i -> {
            Matcher option = OPTION.matcher(text.lines().get(i));
            return option.find() && NAMES.contains(option.group(1)) && option.group(2).equals(name);
        }).mapToObj(i -> location(text, i))).findFirst();
    }

    /// the option of the cluster that a sentence names first
    private Optional<Location> ofOption(String sentence) {
        Mention mention = new Mention(sentence, Set.of());
        return texts.stream().flatMap(text -> options(text).stream().filter(option -> mention.hasOption(option.getValue()))
                .map(option -> Map.entry(sentence.indexOf(option.getValue()), location(text, option.getKey()))))
                .min(Map.Entry.comparingByKey()).map(Map.Entry::getValue);
    }

    /// the names of corosync's options and of the cluster's properties, by their lines
    private static List<Map.Entry<Integer, String>> options(Text text) {
        List<Map.Entry<Integer, String>> names = new ArrayList<>();
        boolean listed = false;
        boolean within = !text.isCib();
        for (int i = 0; i < text.lines().size(); i++) {
            String line = text.lines().get(i);
            within |= line.contains("<crm_config");
            Matcher option = (text.isCib() ? PAIR : OPTION).matcher(line);
            if (within && option.find()) {
                names.add(Map.entry(i, option.group(1)));
            }
            listed = PROPERTIES.matcher(line).find() || listed && (line.startsWith(" ") || line.startsWith("\t"));
            for (Matcher set = PROPERTY.matcher(line); listed && set.find();) {
                names.add(Map.entry(i, set.group(1)));
            }
            within &= !line.contains("</crm_config>");
        }
        return names;
    }

    private Optional<Location> ofTheWhole(Finding finding) {
        return Stream.concat(Stream.of(finding.message()), finding.because().stream()).map(sentence -> new Mention(sentence, Set.of()))
                .flatMap(mention -> texts.stream().map(text -> best(new Region(text, 0, text.lines().size()), mention, true)))
                .flatMap(Optional::stream).findFirst();
    }

    private static Location location(Text text, int index) {
        return new Location(text.name(), index + 1, 0);
    }

    /// the lines of the CIB's object with that id
    private Optional<Region> region(String name) {
        if (starts.isEmpty()) {
            texts.stream().filter(Text::isCib).forEach(this::index);
        }
        return Optional.ofNullable(starts.get(name)).map(at -> new Region(at.text(), at.line(),
                at.tag().map(tag -> end(at.text(), at.line(), tag)).orElse(at.line() + 1)));
    }

    private void index(Text text) {
        for (int i = 0; i < text.lines().size(); i++) {
            int line = i;
            Matcher listed = LISTED.matcher(text.lines().get(line));
            if (listed.lookingAt()) {
                starts.putIfAbsent(listed.group(1), new Start(text, line, Optional.empty()));
            }
            OBJECT.matcher(text.lines().get(line)).results().forEach(object -> NAME.matcher(object.group()).results()
                    .forEach(name -> starts.putIfAbsent(name.group(1), new Start(text, line, Optional.of(object.group(1))))));
        }
    }

    private static int end(Text text, int from, String tag) {
        if (text.lines().get(from).contains("/>")) {
            return from + 1;
        }
        return IntStream.range(from, text.lines().size()).filter(i -> text.lines().get(i).contains("</" + tag + ">")).findFirst()
                .orElse(from) + 1;
    }

    private static Optional<Location> best(Region region, Mention mention, boolean strict) {
        return IntStream.range(region.from(), region.to())
                .mapToObj(i -> new Line(i, region.text().isCib() ? ofCib(region.text().lines().get(i), mention, strict)
                        : ofConf(region.text().lines().get(i), mention)))
                .filter(line -> line.weight() > 0).min(Comparator.comparingInt(line -> -line.weight()))
                .map(line -> location(region.text(), line.index()));
    }

    private static int ofCib(String line, Mention mention, boolean strict) {
        Matcher pair = PAIR.matcher(line);
        if (pair.find() && mention.has(pair.group(1))) {
            return mention.has(pair.group(2)) ? 3 : !strict && mention.hasOption(pair.group(1)) ? 1 : 0;
        }
        Set<String> values = strict ? Set.of() : ATTRIBUTE.matcher(line).results().map(each -> each.group(1)).collect(Collectors.toSet());
        return values.stream().anyMatch(value -> !NUMBER.matcher(value).matches() && mention.has(value)) ? 2 : 0;
    }

    private static int ofConf(String line, Mention mention) {
        Matcher option = OPTION.matcher(line);
        return option.find() && mention.has(option.group(1)) && mention.has(option.group(2)) ? 3 : 0;
    }
}
