package org.quorate.importing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.importing.ForkedTool.Call;
import org.quorate.importing.crmsh.CrmConfiguration;

/// Random calls of `crm`: single commands, sessions and loaded files. Most commands name objects that exist; some must be refused.
final class RandomCrmScript {

    static final List<String> NODES = List.of("n1", "n2", "n3");
    /// What the cluster has before the first call.
    static final String PREAMBLE = """
            crm configure node 1: n1
            crm configure node 2: n2
            crm configure node 3: n3
            crm configure property stonith-enabled=false
            """;
    private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone", "master");
    private static final Set<String> CONSTRAINTS = Set.of("rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket");

    private final Random random;
    private final List<Call> calls = new ArrayList<>();
    private XmlElement cib = new XmlElement("cib", Map.of(), List.of());
    private int lastId;

    private RandomCrmScript(long seed) {
        random = new Random(seed * 7919);
    }

    static List<Call> of(long seed, int count) {
        RandomCrmScript script = new RandomCrmScript(seed);
        script.input(List.of("configure", "load", "update", "-"), 5, script::primitive);
        while (script.calls.size() < count) {
            script.addCall();
        }
        return script.calls;
    }

    /// The call as it is written in a shell script.
    static String text(Call call) {
        String command = call.arguments().stream().map(word -> "'" + word.replace("'", "'\\''") + "'").collect(Collectors.joining(" "));
        return "crm " + command + (call.input().isEmpty() ? "\n" : " <<'END'\n" + call.input() + "END\n");
    }

    /// Pacemaker refuses a commit in which a constraint names a member of a clone; Quorate reports that as a finding instead.
    private boolean constrainsClonedResource() {
        Set<String> cloned = cib.all().filter(each -> each.name().equals("clone")).flatMap(clone -> clone.all().skip(1))
                .flatMap(each -> each.attribute("id").stream()).collect(Collectors.toSet());
        return cib.all().filter(each -> CONSTRAINTS.contains(each.name())).flatMap(XmlElement::all)
                .flatMap(each -> each.attributes().values().stream()).anyMatch(cloned::contains);
    }

    private void addCall() {
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> input(List.of("configure"), 2 + random.nextInt(6), () -> chance(8) ? pick("commit", "refresh") : configure());
            case 3 -> input(List.of("configure", "load", "update", "-"), 1, this::loadable);
            case 4, 5 -> single("configure " + configure());
            case 6, 7, 8 -> single("resource " + resourceCommand());
            default -> single("node " + nodeCommand());
        }
    }

    /// Words are separated by spaces; `~` stands for a space within one.
    private void single(String command) {
        List<String> words = Stream.of(((chance(6) && !command.contains(" move ") ? "-F " : "") + command).split(" "))
                .map(word -> word.replace('~', ' ')).toList();
        calls.add(new Call(words, ""));
        look();
        if (constrainsClonedResource()) {
            calls.removeLast();
            look();
        }
    }

    private void input(List<String> arguments, int lines, Supplier<String> statement) {
        calls.add(new Call(arguments, ""));
        while (calls.getLast().input().lines().count() < lines) {
            Call before = calls.getLast();
            String line = statement.get().replaceAll("=(\\S*~\\S*)", pick("='$1'", "=\"$1\"")).replace('~', ' ');
            calls.set(calls.size() - 1, new Call(arguments, before.input() + line + "\n"));
            look();
            if (constrainsClonedResource()) {
                calls.set(calls.size() - 1, before);
                look();
            }
        }
    }

    /// Only the choice of names depends on Quorate's reading of the calls so far.
    private void look() {
        cib = CrmConfiguration.read(PREAMBLE + calls.stream().map(RandomCrmScript::text).collect(Collectors.joining())).cib(Map.of());
    }

    private String configure() {
        if (ids(Set.of("primitive")).size() < 4) {
            return primitive();
        }
        return switch (random.nextInt(20)) {
            case 0, 1 -> primitive();
            case 2, 3 ->
                    topLevel(Set.of("primitive"), 1 + random.nextInt(3)).map(members -> "group %s %s%s".formatted(id("g"), members, meta()))
                            .orElseGet(this::primitive);
            case 4 -> topLevel(Set.of("primitive", "group"), 1)
                    .map(member -> "clone %s %s%s".formatted(id("c"), member, pick("", " meta interleave=true", " meta promotable=true")))
                    .orElseGet(this::primitive);
            case 5, 6, 7, 8, 9 -> constraint(id("k"));
            case 10, 11 -> options();
            case 12 -> "delete " + (chance(8) ? "missing" : pick(ids(chance(3) && !ids(CONSTRAINTS).isEmpty() ? CONSTRAINTS : RESOURCES)));
            case 13 -> "rename %s %s".formatted(pick(ids(RESOURCES).stream().filter(id -> !ids(Set.of("obj_ref")).contains(id)).toList()),
                    id("r"));
            case 14, 15 -> modgroup();
            case 16 -> "monitor %s %s".formatted(pick(ids(Set.of("primitive"))), pick("10s", "30:60", "1m:90s", "60"));
            case 17 -> "tag %s %s".formatted(id("t"), String.join(" ", resources(2)));
            case 18 -> "node %s %s".formatted(pick(NODES), pick("attributes site=a", "attributes site=b rack=1", "utilization cpu=8"));
            default -> pick("primitive " + pick(ids(RESOURCES)) + " Dummy", "primitive 1st Dummy",
                    "fencing_topology " + pick(ids(RESOURCES)),
                    "set " + pick(ids(Set.of("primitive"))) + ".fake changed", "alert " + id("a") + " /bin/true attributes x=1 to /tmp/log",
                    "role " + id("acl") + " read cib write meta:" + pick(ids(RESOURCES)));
        };
    }

    private String loadable() {
        return switch (random.nextInt(4)) {
            case 0 -> "primitive %s Dummy params fake=loaded%s".formatted(pick(ids(Set.of("primitive"))), meta());
            case 1 -> options();
            case 2 -> constraint(id("k"));
            default -> "node %s attributes loaded=yes".formatted(pick(NODES));
        };
    }

    private String primitive() {
        String agent = pick("Dummy", "Dummy fake=implicit", "ocf:heartbeat:Dummy params fake=two~words", "ocf:Dummy params fake=a;b",
                "ocf:pacemaker:Stateful", "ping params host_list=gateway",
                "IPaddr2 params ip=192.0.2.%d cidr-netmask=24".formatted(lastId));
        return "primitive %s %s%s%s".formatted(id("p"), agent, meta(), pick("", " op monitor interval=10s", " op start timeout=90",
                " utilization cpu=2", " op monitor interval=20 timeout=60 OCF_CHECK_LEVEL=10 op stop timeout=100"));
    }

    private String meta() {
        return pick("", "", " meta target-role=Stopped", " meta is-managed=false priority=3", " meta description=a~b");
    }

    private String constraint(String id) {
        List<String> some = resources(4);
        String pair = some.get(0) + " " + some.get(1);
        String sets = pick(pair, pair, pair + " " + some.get(2), "( " + pair + " ) " + some.get(2), "[ " + pair + " ] " + some.get(2),
                "(" + pair + ") " + some.get(2) + " " + some.get(3));
        return switch (random.nextInt(7)) {
            case 0 -> "location %s %s %s %s".formatted(id, some.getFirst(), pick("inf:", "-inf:", "100:", "role=Started -INFINITY:"),
                    pick(NODES));
            case 1 -> "location %s %s %s".formatted(id, pick(some.getFirst(), "{ " + pair + " }", "/p.*/"), pick("rule 50: #uname eq n1",
                    "resource-discovery=never rule -inf: not_defined pingd or pingd number:lte 0",
                    "rule site eq a and date spec hours=9-16"));
            case 2, 3 -> "colocation %s %s %s".formatted(id, pick("inf:", "-inf:", "2000:"), chance(4) ? pair + ":started" : sets);
            case 4, 5 -> "order %s %s%s%s".formatted(id, pick("", "Mandatory: ", "optional: ", "inf: ", "0: "),
                    chance(4) ? some.get(0) + ":stop " + some.get(1) + ":Start" : sets, pick("", " symmetrical=no"));
            default -> "rsc_ticket %s site-a: %s%s".formatted(id, pick(some.getFirst(), pair), pick("", " loss-policy=stop"));
        };
    }

    private String options() {
        return pick("property no-quorum-policy=" + pick("stop", "freeze"), "property maintenance-mode=" + pick("true", "false"),
                "property batch-limit=%d stonith-timeout=90".formatted(random.nextInt(9)), "property site: name=" + pick("a", "b"),
                "rsc_defaults resource-stickiness=" + random.nextInt(9), "rsc_defaults rsc-options: migration-threshold=3",
                "op_defaults timeout=" + pick("120", "600"));
    }

    private String modgroup() {
        List<XmlElement> groups = cib.all().filter(each -> each.name().equals("group")).toList();
        if (groups.isEmpty()) {
            return primitive();
        }
        XmlElement group = pick(groups);
        List<String> members = childIds(group, Set.of("primitive"));
        String command = "modgroup " + group.attribute("id").orElseThrow();
        return topLevel(Set.of("primitive"), 1).filter(_ -> members.size() == 1 || chance(2))
                .map(added -> command + " add " + added + pick("", " after " + pick(members), " before " + pick(members)))
                .orElseGet(() -> members.size() == 1 ? primitive() : command + " remove " + pick(members));
    }

    private String resourceCommand() {
        String resource = chance(15) ? "missing" : pick(ids(RESOURCES));
        return switch (random.nextInt(8)) {
            case 0, 1 -> pick("start ", "stop ") + (chance(3) && !ids(Set.of("tag")).isEmpty() ? pick(ids(Set.of("tag"))) : resource);
            case 2 -> pick("manage " + resource, "unmanage " + resource, "maintenance " + resource + pick("", " on", " off"));
            case 3, 4 -> pick("move ", "ban ") + resource + " " + pick(NODES);
            case 5 -> "clear " + ids(CONSTRAINTS).stream().filter(id -> id.startsWith("cli-")).findAny().map(id -> id.split("-")[2])
                    .filter(ids(RESOURCES)::contains).orElse(resource);
            // crm_resource 2.1.5 reuses a freed ID when it deletes an option from several members of a group
            case 6 -> chance(2) ? "meta %s set %s".formatted(resource, pick("priority 5", "target-role Started"))
                    : "meta %s delete %s".formatted(pick(ids(Set.of("primitive", "clone"))), pick("priority", "target-role"));
            default -> {
                String command =
                        pick("param %s set %s new~value", "param %s delete %s", "utilization %s set cpu 4", "utilization %s delete cpu");
                String primitive = pick(ids(Set.of("primitive")));
                yield command.formatted(primitive, declaredParameter(primitive));
            }
        };
    }

    /// crmsh refuses later changes to a resource with an undeclared parameter. Quorate imports them, and `check` reports the parameter.
    private String declaredParameter(String primitive) {
        String agent = cib.all().filter(each -> each.attribute("id").filter(primitive::equals).isPresent())
                .flatMap(each -> each.attribute("type").stream()).findFirst().orElseThrow();
        return Map.of("Stateful", "state", "ping", "name", "IPaddr2", "nic").getOrDefault(agent, "fake");
    }

    private String nodeCommand() {
        return pick("standby %s", "standby %s", "online %s", "maintenance %s", "ready %s", "attribute %s set site c",
                "attribute %s delete site",
                "utilization %s set memory 64", "utilization %s delete cpu").formatted(pick(NODES));
    }

    private String id(String prefix) {
        return prefix + ++lastId;
    }

    private List<String> ids(Set<String> kinds) {
        return cib.all().filter(each -> kinds.contains(each.name())).flatMap(each -> each.attribute("id").stream()).toList();
    }

    private static List<String> childIds(XmlElement parent, Set<String> kinds) {
        return parent.children().stream().filter(each -> kinds.contains(each.name())).flatMap(each -> each.attribute("id").stream())
                .toList();
    }

    private List<String> resources(int count) {
        List<String> all = shuffled(ids(RESOURCES));
        return Stream.iterate(0, i -> i + 1).limit(count).map(i -> all.get(i % all.size())).toList();
    }

    private Optional<String> topLevel(Set<String> kinds, int count) {
        XmlElement section = cib.all().filter(each -> each.name().equals("resources")).findFirst().orElseThrow();
        return shuffled(childIds(section, kinds)).stream().limit(count).reduce((one, other) -> one + " " + other);
    }

    private List<String> shuffled(List<String> items) {
        List<String> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }

    private boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
