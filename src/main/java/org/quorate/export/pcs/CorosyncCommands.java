package org.quorate.export.pcs;

import com.google.common.collect.Sets;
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
import org.quorate.export.change.SettingProcedure;
import org.quorate.export.change.SettingProcedure.Method;
import org.quorate.export.change.SettingProcedure.Need;

/// Changes of a corosync.conf as pcs's commands. The guarded script lists the same in `corosync.py`; a test holds the two together.
///
/// Source: tried on a running cluster with pcs 0.11.5
final class CorosyncCommands {
    private static final Pattern ADDRESS = Pattern.compile("node (.*) ring(\\d+)_addr");
    /// What pcs refuses as options, and sets by itself in the course of other commands.
    private static final String TWO_NODE = "quorum two_node";
    private static final String VOTES = "quorum device votes";
    private static final String DEVICE = "quorum device ";
    private static final String RENAME_REASON = "the cluster is renamed";
    private static final String TIE_BREAKER = "quorum " + TieBreakerState.OPTION;
    /// `quorum device add` removes these, and needs a stopped cluster if one is on.
    private static final List<String> EXCLUDED_BY_DEVICE =
            List.of(TIE_BREAKER, "quorum last_man_standing", "quorum last_man_standing_window");
    private static final String TIE_BREAKER_REASON = "%s. With watchdog-only SBD and an even number of cluster nodes, pcs requires "
            + "auto_tie_breaker, which it sets only in a stopped cluster. A quorum device avoids this";

    private final Map<String, String> have;
    private final Map<String, String> want;
    private final List<Command> commands = new ArrayList<>();
    private final Map<String, List<String>> joining = new TreeMap<>();
    private final List<String> leaving = new ArrayList<>();
    private final DeviceSetup device;
    /// follows the commands
    private TieBreakerState tieBreaker;
    private boolean joinsStopped;
    private boolean joinsForTieBreaker;
    private final boolean addsDeviceAfterRename;
    private final NodeNumbering numbering;

    /// How the wanted quorum device is added.
    ///
    /// @param command empty if pcs cannot add it
    /// @param byHand  the values that the command lacks, each as `NAME=VALUE`
    record DeviceSetup(List<String> command, List<String> byHand) {
        boolean lacks(String name) {
            return command.isEmpty() || byHand.stream().anyMatch(value -> value.startsWith(name + "="));
        }
    }

    /// A command.
    ///
    /// @param live  whether the cluster may run; else it has to be stopped first
    /// @param words behind `pcs`; for what pcs has no command for, what is to be done by hand
    /// @param now   what is there now
    /// @param reason why the cluster has to be stopped, if that is not obvious from the words
    record Command(boolean live, boolean byHand, List<String> words, String now, Optional<String> reason) {
        Command {
            words = List.copyOf(words);
        }

        Command(boolean live, boolean byHand, List<String> words, String now) {
            this(live, byHand, words, now, Optional.empty());
        }

        boolean calls(String... subcommand) {
            return !byHand && Collections.indexOfSubList(words, List.of(subcommand)) == 0;
        }

        boolean removesNodes() {
            return calls("cluster", "node", "remove");
        }

        boolean renamesCluster() {
            return byHand && isRename(words.getFirst().split("=", 2)[0]);
        }

        boolean setsTwoNode(String value) {
            return words.contains(TWO_NODE + "=" + value);
        }
    }

    /// How SBD changes at the stop of the cluster.
    enum SbdTiming {
        NOT_BEFORE_PUSH, BEFORE_JOIN, AFTER_JOIN
    }

    /// @param have   names and values of the present file
    /// @param want   those of the wanted one
    /// @param device the command that adds the wanted quorum device
    CorosyncCommands(Map<String, String> have, Map<String, String> want, List<String> device) {
        this(have, want, new DeviceSetup(device, List.of()), TieBreakerState.WITHOUT_SBD, SbdTiming.NOT_BEFORE_PUSH, false);
    }

    /// @param leavesLast whether nodes leave only after the new ones have joined
    CorosyncCommands(Map<String, String> have, Map<String, String> want, DeviceSetup device, TieBreakerState atStart, SbdTiming sbd,
            boolean leavesLast) {
        this.have = new TreeMap<>(have);
        this.want = new TreeMap<>(want);
        this.device = device;
        tieBreaker = atStart.turned(atStart.isOn() || isOn(have, TIE_BREAKER));
        Map<String, Map<Integer, String>> old = addresses(this.have);
        Map<String, Map<Integer, String>> nodes = addresses(this.want);
        boolean had = hasDevice(have);
        boolean has = hasDevice(want);
        findMembers(old, nodes);
        int staying = leavesLast ? old.size() : old.size() - leaving.size();
        boolean canAddDevice = has && !device.command().isEmpty();
        addsDeviceAfterRename = canAddDevice && differing().anyMatch(CorosyncCommands::isRename);
        boolean replacesDevice = canAddDevice && had && differing().anyMatch(name -> SettingProcedure.of(name).method() == Method.REPLACE);
        boolean addsDevice = canAddDevice && !had && !addsDeviceAfterRename;
        // With its device, a cluster with SBD lets nodes go while it runs.
        boolean addsDeviceFirst = addsDevice && tieBreaker.countsNodes(false);
        if (addsDeviceFirst) {
            addDevice();
        }
        if (!leavesLast) {
            removeNodes(staying, had || addsDeviceFirst && commands.getLast().live());
        }
        links(old, nodes);
        if (addsDeviceAfterRename) {
            // The certificates contain the name. The device goes only after the stop, so that quorum never lacks its votes.
            if (had) {
                commands.add(new Command(false, false, List.of("quorum", "device", "remove"), "there", Optional.of(RENAME_REASON)));
            }
            dropWhatTheDeviceReplaces();
            had = false;
        } else if (addsDevice && !addsDeviceFirst) {
            addDevice();
        } else if (had && !has) {
            removeDevice(staying);
        } else if (replacesDevice) {
            removeDevice(staying);
            addDevice();
            had = false;
            addsDevice = true;
        }
        planJoining(staying, has && (had || addsDevice) || sbd == SbdTiming.BEFORE_JOIN);
        values(had, has);
        if (leavesLast) {
            removeNodes(nodes.size(), has);
        }
        // The stop that precedes the join has already given the other nodes their new ids.
        Map<String, String> taken = NodeNumbering.idsIn(sbd == SbdTiming.BEFORE_JOIN ? want : have);
        taken.keySet().removeIf(name -> joining.containsKey(name) || !leavesLast && leaving.contains(name));
        numbering = NodeNumbering.of(taken.values(), joining.keySet(), taken.isEmpty() ? Map.of() : NodeNumbering.idsIn(want));
        commands.addAll(numbering.edits());
        derived(VOTES, "", addsDeviceAfterRename || runs("quorum", "device"), "ffsplit".equals(want.get("quorum device net algorithm"))
                ? "1" : "");
        // The tie breaker that pcs has set displaces two_node.
        if (!tieBreaker.isOn() || isOn(want, TIE_BREAKER)) {
            boolean two = PcsDefaults.twoNode(nodes.size(), Map.of(TieBreakerState.OPTION, want.getOrDefault(TIE_BREAKER, "0")), has);
            boolean isRewritten = addsDeviceAfterRename || !joining.isEmpty() || runs("cluster", "node") || runs("quorum");
            derived(TWO_NODE, "0", isRewritten, two ? "1" : "0");
        }
        // What must follow the new nodes in a stopped cluster would otherwise need a second stop.
        boolean hasLaterWork = sbd == SbdTiming.AFTER_JOIN || setsTieBreaker() || commands.stream().anyMatch(Command::byHand);
        boolean stopsFirst = isNeededByNewNodes() || sbd == SbdTiming.AFTER_JOIN && !stoppedCommands().isEmpty();
        joinsStopped = joinsForTieBreaker || !joining.isEmpty() && stopsFirst && hasLaterWork && sbd != SbdTiming.BEFORE_JOIN;
    }

    /// The settings that the two files do not have in common.
    private Stream<String> differing() {
        return Sets.union(have.keySet(), want.keySet()).stream().filter(name -> !Objects.equals(have.get(name), want.get(name))).sorted();
    }

    private static boolean isRename(String setting) {
        return SettingProcedure.of(setting).method() == Method.RENAME;
    }

    /// The pcs commands that need a stopped cluster.
    List<Command> stoppedCommands() {
        return commands.stream().filter(command -> !command.live() && !command.byHand()).toList();
    }

    boolean setsTieBreaker() {
        return stoppedCommands().stream().anyMatch(command -> command.words().contains(TieBreakerState.OPTION + "=1"));
    }

    /// Whether new nodes need the commands of the stopped cluster. A tie breaker alone must wait for them instead.
    boolean isNeededByNewNodes() {
        boolean setsOnlyQuorum = stoppedCommands().stream().allMatch(command -> command.calls("quorum", "update"));
        return !stoppedCommands().isEmpty() && !(setsOnlyQuorum && setsTieBreaker());
    }

    /// Returns the command that adds the quorum device, if it must wait for the new name of the cluster.
    Optional<List<String>> deviceAfterRename() {
        return Optional.of(device.command()).filter(_ -> addsDeviceAfterRename);
    }

    private static boolean isOn(Map<String, String> conf, String name) {
        return !Set.of("", "0").contains(conf.getOrDefault(name, ""));
    }

    /// Source: pcs 0.11.5 lib/corosync/config_facade.py (`add_quorum_device`)
    private void addDevice() {
        List<String> excluded = EXCLUDED_BY_DEVICE.stream().filter(name -> name.equals(TIE_BREAKER) ? tieBreaker.isOn() : isOn(have, name))
                .map(CorosyncCommands::own).toList();
        String reason = "the quorum device replaces %s, which pcs removes only in a stopped cluster".formatted(String.join(", ", excluded));
        commands.add(new Command(excluded.isEmpty(), false, device.command(), "not there", Optional.of(reason)));
        dropWhatTheDeviceReplaces();
    }

    private void dropWhatTheDeviceReplaces() {
        have.keySet().removeIf(name -> EXCLUDED_BY_DEVICE.contains(name) || name.equals("quorum allow_downscale")
                || name.endsWith(" quorum_votes") || name.startsWith(DEVICE));
        tieBreaker = tieBreaker.turned(false);
    }

    private void removeDevice(int nodes) {
        List<String> words = List.of("quorum", "device", "remove");
        if (tieBreaker.countsNodes(false) && nodes % 2 == 0) {
            stopForTieBreaker(words, "the quorum device is removed from %d nodes".formatted(nodes));
            setByPcs();
        } else {
            live(words, "there");
        }
    }

    /// Nodes that would leave an even number behind on the way go with one command, which a running cluster takes if it keeps quorum.
    private void removeNodes(int staying, boolean hasDevice) {
        if (leaving.isEmpty() || !tieBreaker.countsNodes(hasDevice)) {
            leaving.forEach(name -> live(List.of("cluster", "node", "remove", name), "there"));
            return;
        }
        List<String> words = Stream.concat(Stream.of("cluster", "node", "remove"), leaving.stream()).toList();
        if (staying % 2 == 0) {
            stopForTieBreaker(words, "%d nodes remain without %s".formatted(staying, String.join(", ", leaving)));
            setByPcs();
        } else if (staying > leaving.size()) {
            live(words, "there");
        } else {
            stopForTieBreaker(words, "%s cannot leave together without a loss of quorum".formatted(String.join(", ", leaving)));
        }
    }

    private void stopForTieBreaker(List<String> words, String cause) {
        commands.add(new Command(false, false, words, "there", Optional.of(TIE_BREAKER_REASON.formatted(cause))));
    }

    private void setByPcs() {
        tieBreaker = tieBreaker.turned(true);
        // No later command has to set it, and none may remove it.
        have.remove(TIE_BREAKER);
        Optional.ofNullable(want.get(TIE_BREAKER)).ifPresent(value -> have.put(TIE_BREAKER, value));
    }

    /// pcs adds one node at a time. Setting the tie breaker beforehand is no way out: Corosync reads it at its start, and ignores it if
    /// the number of nodes is odd then.
    ///
    /// @param isExempt whether the cluster has a quorum device or SBD disks by then
    private void planJoining(int staying, boolean isExempt) {
        if (isOn(have, TIE_BREAKER) && !isOn(want, TIE_BREAKER)) {
            tieBreaker = tieBreaker.turned(false);
        }
        boolean passesEvenNumber = joining.size() > 1 || joining.size() == 1 && staying % 2 == 1;
        joinsForTieBreaker = passesEvenNumber && tieBreaker.countsNodes(isExempt);
        if (joinsForTieBreaker) {
            setByPcs();
        }
    }

    private void values(boolean hadDevice, boolean hasDevice) {
        for (String name : differing().filter(each -> !each.equals(TWO_NODE) && !each.equals(VOTES)).toList()) {
            if (hadDevice == hasDevice || !name.startsWith(DEVICE)) {
                value(name);
            } else if (hasDevice && device.lacks(name)) {
                commands.add(new Command(false, true, List.of(name + "=" + want.get(name)), "not set"));
            }
        }
    }

    /// Why the cluster must be stopped on all nodes, for each command that needs it, and for the new nodes.
    List<String> reasonsToStop() {
        List<String> reasons = new ArrayList<>();
        for (Command command : commands()) {
            if (!command.live()) {
                reasons.add(command.reason().orElse("%s (now %s)".formatted(String.join(" ", command.words()), command.now())));
            }
        }
        if (joinsForTieBreaker) {
            String names = String.join(", ", joining.keySet());
            reasons.add(TIE_BREAKER_REASON.formatted(names + (joining.size() == 1 ? " joins" : " join, one at a time")));
        }
        return reasons.stream().distinct().toList();
    }

    /// Whether nodes that leave last can do so: in a running cluster, and without an address on a new link.
    boolean allowsLeavingLast() {
        for (Command command : commands) {
            boolean needsAddresses = command.calls("cluster", "link", "add")
                    || command.calls("cluster", "link", "update") && !command.words().contains("options");
            if (needsAddresses || command.removesNodes() && !command.live()) {
                return false;
            }
        }
        return true;
    }

    /// Returns the id that a new node needs instead of the one that pcs gives it.
    Optional<String> correctedId(String node) {
        return Optional.ofNullable(numbering.corrections().get(node));
    }

    /// Whether the new nodes are added while the cluster is stopped.
    boolean joinsStopped() {
        return joinsStopped;
    }

    /// Whether corosync.conf ends with a tie breaker that pcs has set, and that the wanted file lacks.
    boolean keepsTieBreakerOfPcs() {
        return tieBreaker.isOn() && !isOn(want, TIE_BREAKER) && !hasDevice(want);
    }

    /// The options that differ, by their own names as lines of the file have them, with all values that the two give to that name.
    Map<String, Set<String>> options() {
        Map<String, Set<String>> options = new TreeMap<>();
        differing().filter(name -> !name.startsWith("node ") && !name.equals(TWO_NODE) && !name.equals(VOTES)).map(CorosyncCommands::own)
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
        return conf.keySet().stream().anyMatch(name -> name.startsWith(DEVICE));
    }

    /// Those that a running cluster takes come first.
    List<Command> commands() {
        return Stream.concat(commands.stream().filter(Command::live), commands.stream().filter(command -> !command.live())).toList();
    }

    private void value(String name) {
        SettingProcedure procedure = SettingProcedure.of(name);
        String value = want.getOrDefault(name, "");
        String now = have.getOrDefault(name, "not set");
        // An older pcs lacks some options of the quorum device.
        if (procedure.method() != Method.PCS || name.startsWith(DEVICE) && device.byHand().contains(name + "=" + value)) {
            Optional<String> reason = Optional.of(RENAME_REASON).filter(_ -> isRename(name));
            commands.add(new Command(false, true, List.of(name + "=" + value), now, reason));
            return;
        }
        boolean isLive = procedure.need() == Need.RUNNING;
        List<String> words = procedure.command();
        // pcs judges the options of a section together: a cipher needs its hash, a window its last man standing
        if (!commands.isEmpty() && commands.getLast().live() == isLive
                && commands.getLast().words().stream().takeWhile(word -> !word.contains("=")).toList().equals(words)) {
            Command begun = commands.removeLast();
            words = begun.words();
            now = begun.now() + ", " + now;
        }
        commands.add(new Command(isLive, false, Stream.concat(words.stream(), Stream.of(procedure.option() + "=" + value)).toList(), now));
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

    /// Who goes frees its addresses for who joins: a renamed node is both.
    private void findMembers(Map<String, Map<Integer, String>> old, Map<String, Map<Integer, String>> now) {
        Set<String> both = Sets.intersection(old.keySet(), now.keySet());
        old.keySet().stream().filter(name -> !both.contains(name)).forEach(leaving::add);
        now.forEach((name, addresses) -> {
            if (!both.contains(name)) {
                joining.put(name, List.copyOf(addresses.values()));
            }
        });
        // NodeNumbering has the ids of new nodes.
        Stream.of(have, want).forEach(conf -> conf.keySet()
                .removeIf(name -> name.startsWith("node ") && name.endsWith(" nodeid")
                        && !both.contains(name.substring(5, name.length() - 7))));
    }

    private void links(Map<String, Map<Integer, String>> old, Map<String, Map<Integer, String>> now) {
        Set<String> both = Sets.intersection(old.keySet(), now.keySet());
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
            // A link needs an address for each node, so it waits for the nodes that leave in a stopped cluster.
            boolean isLive = commands.stream().noneMatch(command -> command.calls("cluster", "node") && !command.live());
            List<String> words = Stream.concat(Stream.of("cluster", "link", "add"), wanted.stream()).toList();
            commands.add(new Command(isLive, false, words, "not there"));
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
