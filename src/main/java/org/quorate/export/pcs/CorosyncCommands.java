package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.pcs.command.SetupWords;

/// Changes of a corosync.conf as pcs's commands. The guarded script has the same in `corosync.py`; a test holds the two together.
///
/// Source: tried on a running cluster with pcs 0.11.5
final class CorosyncCommands {
    private static final Pattern ADDRESS = Pattern.compile("node (.*) ring(\\d+)_addr");
    /// What pcs refuses as options, and sets by itself in the course of other commands.
    private static final String TWO_NODE = "quorum two_node";
    private static final String VOTES = "quorum device votes";

    private final Map<String, String> have;
    private final Map<String, String> want;
    private final List<Command> commands = new ArrayList<>();
    private final Map<String, List<String>> joining = new TreeMap<>();

    /// A command.
    ///
    /// @param live  whether the cluster may run; else it has to be stopped first
    /// @param words behind `pcs`; for what pcs has no command for, what is to be done by hand
    /// @param now   what is there now
    record Command(boolean live, boolean byHand, List<String> words, String now) {
        Command {
            words = List.copyOf(words);
        }

        boolean calls(String... subcommand) {
            return !byHand && Collections.indexOfSubList(words, List.of(subcommand)) == 0;
        }

        boolean setsTwoNode(String value) {
            return words.contains(TWO_NODE + "=" + value);
        }
    }

    /// @param stops whether the cluster has to be stopped for it
    /// @param words that come before `NAME=VALUE`; none: by hand
    private record Form(Pattern name, boolean stops, List<String> words) {
        private static Form of(String name, boolean stops, String words) {
            return new Form(Pattern.compile(name), stops, words.isEmpty() ? List.of() : List.of(words.split(" ")));
        }
    }

    private static final List<Form> FORMS = List.of(Form.of("totem (cluster_name|transport)", true, ""),
            Form.of("totem knet_compression_(\\w+)", false, "cluster config update compression"),
            Form.of("totem crypto_(\\w+)", false, "cluster config update crypto"),
            Form.of("totem (link_mode|knet_pmtud_interval)", false, "cluster config update transport"),
            Form.of("totem (ip_version|netmtu)", true, "cluster config update transport"),
            Form.of("totem interface \\d+ (?:knet_)?(\\w+)", true, "cluster link update %s options"),
            Form.of("totem (" + String.join("|", SetupWords.TOTEM) + ")", false, "cluster config update totem"),
            Form.of("quorum device net (\\w+)", false, "quorum device update model"),
            Form.of("quorum device heuristics (\\w+)", false, "quorum device update heuristics"),
            Form.of("quorum device (\\w+)", false, "quorum device update"),
            Form.of("quorum (" + String.join("|", SetupWords.QUORUM) + ")", true, "quorum update"),
            Form.of("(.*)", true, ""));

    /// @param have   names and values of the present file
    /// @param want   those of the wanted one
    /// @param device the command that adds the wanted quorum device
    CorosyncCommands(Map<String, String> have, Map<String, String> want, List<String> device) {
        this.have = new TreeMap<>(have);
        this.want = new TreeMap<>(want);
        Map<String, Map<Integer, String>> nodes = addresses(this.want);
        nodesAndLinks(addresses(this.have), nodes);
        boolean had = hasDevice(have);
        boolean has = hasDevice(want);
        if (had != has) {
            commands.add(new Command(true, false, has ? device : List.of("quorum", "device", "remove"), has ? "not there" : "there"));
        }
        Set<String> names = new TreeSet<>(this.have.keySet());
        names.addAll(this.want.keySet());
        names.removeIf(name -> Objects.equals(this.have.get(name), this.want.get(name)) || had != has && name.startsWith("quorum device "));
        names.removeAll(Set.of(TWO_NODE, VOTES));
        names.forEach(this::value);
        boolean two = PcsDefaults.twoNode(nodes.size(), Map.of("auto_tie_breaker", want.getOrDefault("quorum auto_tie_breaker", "0")), has);
        derived(VOTES, "", runs("quorum", "device"), "ffsplit".equals(want.get("quorum device net algorithm")) ? "1" : "");
        derived(TWO_NODE, "0", !joining.isEmpty() || runs("cluster", "node") || runs("quorum"), two ? "1" : "0");
    }

    /// The options that differ, by their own names as lines of the file have them, with all values that the two give to that name.
    Map<String, Set<String>> options() {
        Map<String, Set<String>> options = new TreeMap<>();
        Stream.of(have, want).flatMap(side -> side.keySet().stream()).filter(name -> !Objects.equals(have.get(name), want.get(name)))
                .filter(name -> !name.startsWith("node ") && !name.equals(TWO_NODE) && !name.equals(VOTES)).map(CorosyncCommands::own)
                .filter(name -> name.matches("\\w+")).forEach(name -> options.put(name, new TreeSet<>()));
        Stream.of(have, want).forEach(side -> side.forEach((name, value) -> Optional.ofNullable(options.get(own(name)))
                .ifPresent(values -> values.add(value))));
        return options;
    }

    private static String own(String name) {
        return name.substring(name.lastIndexOf(' ') + 1);
    }

    private boolean runs(String... subcommand) {
        return commands.stream().anyMatch(command -> command.calls(subcommand));
    }

    /// @param none    what its absence means
    /// @param touched whether one of the commands makes pcs set it
    /// @param byPcs   what pcs sets it to then
    private void derived(String name, String none, boolean touched, String byPcs) {
        String wanted = want.getOrDefault(name, none);
        if (!wanted.equals(touched ? byPcs : have.getOrDefault(name, none))) {
            String now = have.getOrDefault(name, "not set");
            commands.add(new Command(false, true, List.of(name + "=" + wanted),
                    touched && !byPcs.equals(have.getOrDefault(name, none))
                            ? "%s; the commands above change it to %s".formatted(now, byPcs.isEmpty() ? "not set" : byPcs) : now));
        }
    }

    /// The addresses of each cluster node that is new. They join after the commands, when the links are as they are wanted.
    Map<String, List<String>> joining() {
        return Collections.unmodifiableMap(joining);
    }

    private static boolean hasDevice(Map<String, String> conf) {
        return conf.keySet().stream().anyMatch(name -> name.startsWith("quorum device "));
    }

    /// Those that a running cluster takes come first.
    List<Command> commands() {
        return Stream.concat(commands.stream().filter(Command::live), commands.stream().filter(command -> !command.live())).toList();
    }

    private void value(String name) {
        Form form = FORMS.stream().filter(each -> each.name().matcher(name).matches()).findFirst().orElseThrow();
        Matcher matcher = form.name().matcher(name);
        String pair = (matcher.matches() ? matcher.group(1) : name) + "=" + want.getOrDefault(name, "");
        List<String> words = form.words().stream().map(word -> word.equals("%s") ? name.split(" ")[2] : word).toList();
        String now = have.getOrDefault(name, "not set");
        // pcs judges the options of a section together: a cipher needs its hash, a window its last man standing
        if (!words.isEmpty() && !commands.isEmpty() && commands.getLast().live() != form.stops()
                && commands.getLast().words().stream().takeWhile(word -> !word.contains("=")).toList().equals(words)) {
            Command begun = commands.removeLast();
            words = begun.words();
            now = begun.now() + ", " + now;
        }
        commands.add(new Command(!form.stops(), words.isEmpty(), Stream.concat(words.stream(), Stream.of(pair)).toList(), now));
    }

    /// by node and link, taken out of the rest
    private static Map<String, Map<Integer, String>> addresses(Map<String, String> conf) {
        Map<String, Map<Integer, String>> nodes = new TreeMap<>();
        conf.entrySet().removeIf(entry -> {
            Matcher address = ADDRESS.matcher(entry.getKey());
            if (address.matches()) {
                nodes.computeIfAbsent(address.group(1), _ -> new TreeMap<>()).put(Integer.valueOf(address.group(2)), entry.getValue());
            }
            return address.matches();
        });
        return nodes;
    }

    private void nodesAndLinks(Map<String, Map<Integer, String>> old, Map<String, Map<Integer, String>> now) {
        Set<String> both = new TreeSet<>(now.keySet());
        both.retainAll(old.keySet());
        // who goes frees its addresses for who joins: a renamed node is both
        old.keySet().stream().filter(name -> !both.contains(name))
                .forEach(name -> live(List.of("cluster", "node", "remove", name), "there"));
        now.forEach((name, addresses) -> {
            if (!both.contains(name)) {
                joining.put(name, List.copyOf(addresses.values()));
            }
        });
        // pcs numbers what joins
        Stream.of(have, want).forEach(conf -> conf.keySet()
                .removeIf(name -> name.startsWith("node ") && name.endsWith(" nodeid")
                        && !both.contains(name.substring(5, name.length() - 7))));
        Set<Integer> links = new TreeSet<>();
        both.forEach(name -> Stream.of(old, now).forEach(side -> links.addAll(side.getOrDefault(name, Map.of()).keySet())));
        links.forEach(link -> link(link, addresses(old, both, link), addresses(now, both, link)));
    }

    private static Map<String, String> addresses(Map<String, Map<Integer, String>> side, Set<String> nodes, int link) {
        Map<String, String> addresses = new LinkedHashMap<>();
        nodes.forEach(name -> Optional.ofNullable(side.getOrDefault(name, Map.of()).get(link))
                .ifPresent(address -> addresses.put(name, address)));
        return addresses;
    }

    private void link(int number, Map<String, String> old, Map<String, String> now) {
        Set<String> moved = new LinkedHashSet<>(now.keySet());
        moved.addAll(old.keySet());
        moved.removeIf(name -> Objects.equals(old.get(name), now.get(name)));
        List<String> wanted = moved.stream().map(name -> name + "=" + now.getOrDefault(name, "")).toList();
        if (moved.isEmpty()) {
            return;
        }
        String link = Integer.toString(number);
        if (old.isEmpty()) {
            live(Stream.concat(Stream.of("cluster", "link", "add"), wanted.stream()).toList(), "not there");
        } else if (now.isEmpty()) {
            live(List.of("cluster", "link", "remove", link), "there");
        } else {
            commands.add(new Command(false, false, Stream.concat(Stream.of("cluster", "link", "update", link), wanted.stream()).toList(),
                    moved.stream().map(name -> old.getOrDefault(name, "not set")).collect(Collectors.joining(" "))));
        }
    }

    private void live(List<String> words, String now) {
        commands.add(new Command(true, false, words, now));
    }
}
