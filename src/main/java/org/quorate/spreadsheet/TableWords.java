package org.quorate.spreadsheet;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.Role;
import org.quorate.text.DataFile;

/// Recognises the headers, roles and placeholders that `words.txt` lists.
final class TableWords {

    private static final Pattern OTHER_THAN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern REMARK = Pattern.compile("\\([^()]*\\)$");
    private static final Pattern WITH_UNIT = Pattern.compile("(.+?)(?:in)?([mgt])i?b");

    static final TableWords BUNDLED = new TableWords();

    private final Map<String, Header> headers = new HashMap<>();
    private final Map<String, Role> roles = new HashMap<>();
    private final Map<Word, Set<String>> words = new EnumMap<>(Word.class);

    /// @param index empty: the header has no link number or supply letter
    /// @param rank  of two headers for one column, the lower is preferred
    record Header(MachineField field, Optional<Integer> index, int rank) {}

    /// The lists of words other than headers and roles.
    enum Word {
        BMC,
        /// A cell without a value.
        UNKNOWN,
        /// Such a cell, if no value is to be expected.
        ABSENT,
        /// Written in place of the names of two feeds.
        SEVERAL,
        /// The header of the name of a row's cluster.
        CLUSTER,
        YES,
        NO,
        /// Written in place of an address or a host, such as DHCP.
        STATE,
        /// In the name of a row that sums up the others.
        TOTAL,
        /// In the header of a password column, besides the names of secret parameters.
        SECRET,
        VM,
        HOST,
        /// A header for CPUs that only VMs have.
        VIRTUAL_CPUS,
        /// The header of a column that can tell hosts from VMs.
        KIND_HEADER,
        /// A header that means the host of a VM if another column has the names.
        HOST_HEADER,
        /// A header for names that tables of other objects have too.
        ANY_NAME,
        /// A product, written in place of a host.
        HYPERVISOR,
        /// A device that is not a host.
        EQUIPMENT,
        /// In the name of a sheet that lists no current machines.
        OTHER_SHEET,
        /// The header of a column that marks VMs that never run.
        TEMPLATE,
        /// The header of a column that can hold roles.
        ROLE_HEADER,
        /// In the name of a sheet that lists hosts, VMs or both.
        MACHINES,
        /// The header of a place within a site.
        ROOM,
        /// Not a name, if it is alone in its row.
        HEADING,
        /// In the header of an address that can be the machine's or its BMC's.
        MANAGEMENT,
        /// In the title of a table of switches, or in the type of a row.
        SWITCH,
        /// In the title of a table that can list switches.
        NETWORK,
        /// The header of the names in a table of switches.
        SWITCH_NAME,
        /// The header of the switch to which a row is connected.
        UPLINK,
        /// An uplink that is not a switch of the design.
        OUTSIDE,
        /// The header of a node's failover partner.
        PARTNER,
        /// The header of a label that both nodes of a pair have.
        PAIR,
        /// In the title of a table with one row per pair.
        PAIRS,
        /// The headers of such a table: for each node, or for both.
        PAIR_FIRST,
        PAIR_SECOND,
        PAIR_MEMBERS,
        /// A header that means the name of a pair only in such a table.
        PAIR_LABEL,
        /// In the header of the node that normally runs the services of a pair.
        PREFERRED,
        SOCKETS,
        CORES_PER_SOCKET,
        STATUS,
        /// Written in place of the value above.
        DITTO,
        /// The header of a column that tells the rows of one machine apart.
        CABLE,
        /// Such a header for a network.
        NETWORK_HEADER,
        /// In the name of a network for corosync.
        CLUSTER_NETWORK,
        /// The status of a machine that is no longer used.
        RETIRED;

        boolean matches(String text) {
            return BUNDLED.words.getOrDefault(this, Set.of()).contains(key(text));
        }

        /// Whether the text or one of its words matches.
        boolean occursIn(String text) {
            return matches(text) || OTHER_THAN_WORDS.splitAsStream(text).anyMatch(this::matches);
        }
    }

    private TableWords() {
        List<String> lines = DataFile.lines(TableWords.class, "words.txt").toList();
        for (int rank = 0; rank < lines.size(); rank++) {
            String[] parts = lines.get(rank).split(":? ", 3);
            for (String word : parts[2].split(", ", -1)) {
                switch (parts[0]) {
                    case "header" -> addHeader(MachineField.valueOf(parts[1]), word, rank);
                    case "role" -> roles.put(key(word), Role.valueOf(parts[1]));
                    default -> words.computeIfAbsent(Word.valueOf(parts[1]), _ -> new HashSet<>()).add(key(word));
                }
            }
        }
    }

    private void addHeader(MachineField field, String word, int rank) {
        if (word.contains("@")) {
            words.getOrDefault(Word.BMC, Set.of()).forEach(bmc -> addHeader(field, word.replace("@", bmc), rank));
            return;
        }
        boolean numbered = word.contains("%") || word.contains("#");
        for (int index = 0; index < (numbered ? MachineColumn.MOST : 1); index++) {
            for (String mark : List.of(Integer.toString(index + 1), Character.toString('a' + index))) {
                headers.putIfAbsent(key(word.replace("%", Integer.toString(index)).replace("#", mark)),
                        new Header(field, Optional.of(index).filter(_ -> numbered), rank));
            }
        }
    }

    /// The letters and digits of a text, in lower case.
    static String key(String text) {
        StringBuilder key = new StringBuilder();
        for (int at = 0; at < text.length(); at++) {
            if (Character.isLetterOrDigit(text.codePointAt(at))) {
                key.appendCodePoint(Character.toLowerCase(text.codePointAt(at)));
            }
        }
        return key.toString();
    }

    /// A remark in brackets can change the meaning of a number or an address, as in `IP (backup)`, so it is skipped only elsewhere.
    Optional<Header> header(String text) {
        if (text.contains("%")) {
            return Optional.empty();
        }
        Matcher unit = WITH_UNIT.matcher(key(text));
        return listed(text)
                .or(() -> listed(unit.matches() ? unit.group(1) : "").filter(header -> header.field() == MachineField.MEMORY))
                .or(() -> listed(withoutRemark(text)).filter(header -> switch (header.field()) {
                    case NAME, ROLE, RUNS_ON -> !isSecret(text) && !Word.BMC.occursIn(text);
                    case BMC_ADDRESS -> !isSecret(text) && !Word.BMC.matches(withoutRemark(text));
                    default -> false;
                }));
    }

    private Optional<Header> listed(String text) {
        return Optional.ofNullable(headers.get(key(text)));
    }

    boolean means(String header, MachineField field) {
        return header(header).filter(known -> known.field() == field).isPresent();
    }

    static String withoutRemark(String text) {
        return REMARK.matcher(text).replaceFirst("").strip();
    }

    /// The unit of sizes that a header names, such as `MiB` in `RAM (MB)`.
    static Optional<String> unit(String header) {
        Matcher unit = WITH_UNIT.matcher(key(header));
        return unit.matches() ? Optional.of(unit.group(2).toUpperCase(Locale.ROOT) + "iB") : Optional.empty();
    }

    Optional<Role> role(String text) {
        return Optional.ofNullable(roles.get(key(withoutRemark(text))))
                .or(() -> Stream.of(Role.values()).filter(role -> role.matches(text)).findFirst());
    }

    /// `Access switch` is equipment, but `Firewall node` is a host.
    static boolean isEquipment(String role) {
        return Word.EQUIPMENT.matches(role) || Word.EQUIPMENT.occursIn(role) && !role.matches("(?is).*(server|host|node).*");
    }

    boolean isUnknown(String cell) {
        return key(cell).isEmpty() || Word.UNKNOWN.matches(cell);
    }

    boolean isSecret(String header) {
        return Stream.of(header.split("\\P{L}+")).anyMatch(word -> SecretParameters.isSecret(word) || Word.SECRET.matches(word));
    }
}
