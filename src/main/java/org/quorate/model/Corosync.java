package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What corosync.conf says beside nodes and quorum device. Option names are corosync's.
///
/// @param transport  `knet` (the default), `udp`, `udpu`
/// @param totem      options of `totem` without `version`, `cluster_name`, `transport` and links: `token`, `crypto_cipher` ...;
///                   with knet, absent `crypto_*` means what pcs would write (`aes256`, `sha256`)
/// @param quorum     options of `quorum` without device, and without the provider where it is `corosync_votequorum`: `two_node`,
///                   `wait_for_all`, `expected_votes` ...; an absent `two_node` means what pcs would write
/// @param logging    options of `logging`; empty: what pcs writes
/// @param subsystems what is logged otherwise for a part of corosync
/// @param sections   options of every other section that may stand once: `system`, `nozzle`, `resources` ...
/// @param layout     how an imported file is laid out: its lines in their order, with comments, blank lines and what has no
///                   place elsewhere in the design, and with slots for the values that have one; empty: as pcs lays it out.
///                   `org.quorate.corosync.Layout` knows its form
/// @param imported   whether it was read from a cluster's file. Quorate then adds nothing that pcs would write, such as node ids.
public record Corosync(Optional<String> transport, List<Link> links, Map<String, String> totem, Map<String, String> quorum,
                       Map<String, String> logging, List<Subsystem> subsystems, List<Section> sections, String layout,
                       boolean imported) {

    public static final Corosync DEFAULT = new Corosync(Optional.empty(), List.of(), Map.of(), Map.of(), Map.of());

    /// One that pcs could have written.
    public Corosync(Optional<String> transport, List<Link> links, Map<String, String> totem, Map<String, String> quorum,
                    Map<String, String> logging) {
        this(transport, links, totem, quorum, logging, List.of(), List.of(), "", false);
    }

    /// What the layout notes of a node that the CIB lacks; it is never written into a corosync.conf.
    public static final String IN_CIB = "in_cib";

    public Corosync {
        links = List.copyOf(links);
        totem = Ordered.copyOf(totem);
        quorum = Ordered.copyOf(quorum);
        logging = Ordered.copyOf(logging);
        subsystems = List.copyOf(subsystems);
        sections = List.copyOf(sections);
    }

    /// Whether the file is for corosync 2, as SUSE Linux Enterprise 15 has it: there udp and udpu are encrypted and carry two rings, and there is
    /// no knet.
    ///
    /// Source: corosync 2.4 exec/totemconfig.c, conf/corosync.conf.example.udpu
    public boolean isForVersion2() {
        boolean udp = transport.filter(name -> name.equals("udp") || name.equals("udpu")).isPresent();
        return !isForVersion3() && (totem.containsKey("rrp_mode") || udp && (totem.containsKey("secauth") || layout.contains("ringnumber")));
    }

    /// Whether the file says something that corosync 2 does not know. An option of corosync 2 beside it is left over, and not read.
    public boolean isForVersion3() {
        return transport.filter("knet"::equals).isPresent() || totem.containsKey("link_mode") || totem.containsKey("crypto_model") || layout.contains("linknumber")
                || Stream.concat(totem.keySet().stream(), links.stream().flatMap(link -> link.options().keySet().stream()))
                        .anyMatch(option -> option.startsWith("knet_"));
    }

    /// Whether the CIB that was read with the file had other nodes of it, and not this one.
    public boolean isUnknownToCib(ElementId node) {
        return layout.contains(IN_CIB)
                && Pattern.compile("\\{\\s*%s\\s*\\{%s: no}".formatted(Pattern.quote(node.value()), IN_CIB)).matcher(layout).find();
    }

    /// Whether an imported file does not say a value that the design has, so that it is not written either.
    ///
    /// @param option `totem.version`; for one of a node, its name alone
    public boolean leavesOut(String option, String value) {
        return layout.contains("{" + option + ": " + value + "}");
    }

    /// For the time after another CIB has been read.
    public Corosync withoutWhatTheCibLacked() {
        return withLayout(layout.replace("\n{" + IN_CIB + ": no}", ""));
    }

    /// Whether Pacemaker runs as a plugin that counts the votes itself, as with corosync 1.
    public boolean hasPacemakerPlugin() {
        return sections.stream().anyMatch(section -> section.path().equals("service") && "pacemaker".equals(section.options().get("name")));
    }

    /// Who counts the votes; empty where an imported file names nobody. A design that does not say has the one that pcs writes.
    public String quorumProvider() {
        return quorum.getOrDefault("provider", "corosync_votequorum").strip();
    }

    /// Whether an option of the `quorum` section is switched on.
    public boolean isQuorumOptionOn(String name) {
        String value = quorum.getOrDefault(name, "").strip();
        return value.equals("yes") || value.equals("on") || Numbers.integer(value).filter(number -> number != 0).isPresent();
    }

    /// Whether an option of the `quorum` section is written down and not switched on.
    public boolean isQuorumOptionOff(String name) {
        return quorum.containsKey(name) && !isQuorumOptionOn(name);
    }

    /// A number above zero that the `quorum` section gives; empty when it gives none.
    public OptionalInt positive(String name) {
        return Numbers.integer(quorum.get(name)).filter(number -> number > 0).map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    /// A corosync link.
    ///
    /// @param number  0 to 7
    /// @param network the [Network] it runs over; empty: not known
    /// @param options of its `interface` section, without `linknumber`: `knet_link_priority`, `mcastport` ...
    public record Link(int number, Optional<ElementId> network, Map<String, String> options) {

        public Link {
            options = Ordered.copyOf(options);
        }
    }

    /// A `logger_subsys` section.
    ///
    /// @param name    its `subsys`: `QUORUM`, `TOTEM`, `QDEVICE` ...
    /// @param options its other options, which stand before those of `logging`
    public record Subsystem(String name, Map<String, String> options) {

        public Subsystem {
            options = Ordered.copyOf(options);
        }
    }

    /// A section that has no component of its own.
    ///
    /// @param path the names of the sections that lead to it, with dots between: `resources.system.memory_used`
    public record Section(String path, Map<String, String> options) {

        public Section {
            options = Ordered.copyOf(options);
        }
    }

    public Corosync withTransport(Optional<String> newTransport) {
        return new Corosync(newTransport, links, totem, quorum, logging, subsystems, sections, layout, imported);
    }

    public Corosync withLinks(List<Link> newLinks) {
        return new Corosync(transport, newLinks, totem, quorum, logging, subsystems, sections, layout, imported);
    }

    public Corosync withTotem(Map<String, String> newTotem) {
        return new Corosync(transport, links, newTotem, quorum, logging, subsystems, sections, layout, imported);
    }

    public Corosync withQuorum(Map<String, String> newQuorum) {
        return new Corosync(transport, links, totem, newQuorum, logging, subsystems, sections, layout, imported);
    }

    public Corosync withLayout(String newLayout) {
        return new Corosync(transport, links, totem, quorum, logging, subsystems, sections, newLayout, imported);
    }

    public Corosync withImported(boolean isImported) {
        return new Corosync(transport, links, totem, quorum, logging, subsystems, sections, layout, isImported);
    }
}
