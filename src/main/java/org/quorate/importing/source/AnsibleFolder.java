package org.quorate.importing.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.TextEncoding;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.importing.ansible.InventoryText;
import org.quorate.importing.ansible.VariableFile;
import org.quorate.importing.ansible.VariableFile.Owner;
import org.quorate.platform.FileNames;

/// Reads the files that Ansible finds by itself beside a playbook and its inventory: `group_vars`, `host_vars` and `vars_files`.
///
/// Source: Ansible, "Organizing host and group variables"; `DataLoader.find_vars_files`
final class AnsibleFolder {

    /// Ansible reads only the first of these that exists for a name.
    private static final List<String> EXTENSIONS = List.of("", ".yml", ".yaml", ".json");
    private static final List<String> INVENTORY_FOLDERS = List.of("inventory", "inventories");
    /// A relative path that stays inside its folder, and is valid on every system.
    private static final Pattern INNER_PATH = Pattern.compile("(?!/|.*\\.\\.)[\\w./+@-]+");
    private static final Pattern ROLE_VARIABLE = Pattern.compile("\\bha_cluster_\\w+[\"']?\\s*[:=]|(?m)^ha_cluster:");
    private static final Pattern OTHER_PRECEDENCE =
            Pattern.compile("(?m)^(?:hash_behaviour\\s*[=:]\\s*merge|(?:precedence|playbook_vars_root|vars_plugins_enabled)\\s*[=:])");
    /// Links can form a loop.
    private static final int DEEPEST = 8;

    private final List<NamedText> files = new ArrayList<>();
    private final List<FileProblem> told = new ArrayList<>();

    private AnsibleFolder() {
    }

    /// Returns the files to add to those in a folder itself. There are none unless the folder uses the role.
    static Source read(Path folder, List<NamedText> own) throws IOException, UnusableFileException {
        if (own.stream().noneMatch(file -> Form.of(file.text()) == Form.HA_CLUSTER || Form.of(file.text()) == Form.INVENTORY)) {
            return new Source(List.of(), List.of());
        }
        AnsibleFolder found = new AnsibleFolder();
        if (own.stream().noneMatch(file -> InventoryText.is(file.text()))) {
            found.readInventoryFolder(folder);
        }
        found.readVariables(folder, true);
        found.readFilesOfPlays(folder, own);
        found.warnOfRoles(folder);
        found.warnOfSettings(folder.resolve("ansible.cfg"));
        boolean usesRole = Stream.concat(own.stream(), found.files.stream()).anyMatch(file -> file.text().contains("ha_cluster"));
        return usesRole ? new Source(found.files, found.told) : new Source(List.of(), List.of());
    }

    /// Several inventories are usually several clusters, of which the user has to choose one.
    private void readInventoryFolder(Path folder) throws IOException, UnusableFileException {
        Map<Path, List<NamedText>> inventories = new LinkedHashMap<>();
        for (String name : INVENTORY_FOLDERS) {
            List<Path> candidates = new ArrayList<>(List.of(folder.resolve(name)));
            entries(folder.resolve(name)).stream().filter(path -> !nameOf(path).endsWith("_vars")).forEach(candidates::add);
            for (Path candidate : candidates) {
                for (Path path : entries(candidate)) {
                    inventoryIn(path).ifPresent(file -> inventories.computeIfAbsent(candidate, _ -> new ArrayList<>()).add(file));
                }
            }
        }
        for (Map.Entry<Path, List<NamedText>> inventory : inventories.entrySet()) {
            if (inventories.size() == 1) {
                files.addAll(inventory.getValue());
                readVariables(inventory.getKey(), false);
            } else {
                warn(inventory.getKey(), "This inventory is not read, because there are several. "
                        + "Import a copy of the folder that has only the inventory of one cluster.");
            }
        }
    }

    private Optional<NamedText> inventoryIn(Path path) throws IOException {
        try {
            return Files.isRegularFile(path) ? Optional.of(new NamedText(FileNames.of(path), text(path)))
                    .filter(file -> InventoryText.is(file.text()) || HaClusterVariables.isDocument(file.text())) : Optional.empty();
        } catch (UnusableFileException notText) {
            return Optional.empty();
        }
    }

    private void readVariables(Path folder, boolean isBesidePlaybook) throws IOException, UnusableFileException {
        for (Owner owner : List.of(Owner.GROUP, Owner.HOST)) {
            Path parent = folder.resolve(owner == Owner.GROUP ? "group_vars" : "host_vars");
            for (Path path : entries(parent)) {
                String name = nameOf(path).replaceFirst("\\.(?:ya?ml|json)$", "");
                Path first = EXTENSIONS.stream().map(extension -> path.resolveSibling(name + extension)).filter(Files::exists).findFirst()
                        .orElse(path);
                if (!first.equals(path)) {
                    warn(path, "This file is not imported, because Ansible reads %s instead.".formatted(nameOf(first)));
                    continue;
                }
                for (Path file : filesIn(path, 0)) {
                    add(file, owner, name, isBesidePlaybook);
                }
            }
        }
    }

    /// The reader of the playbook warns of each entry that is not read here. Newer versions of Ansible prefer a file in `vars`.
    private void readFilesOfPlays(Path folder, List<NamedText> own) throws IOException, UnusableFileException {
        for (String name : own.stream().flatMap(file -> HaClusterVariables.variableFiles(file.text()).stream()).distinct().toList()) {
            if (!INNER_PATH.matcher(name).matches()) {
                continue;
            }
            String relative = name.replaceFirst("^(?:\\./+)+", "");
            if (Files.isRegularFile(folder.resolve(relative)) && !Files.exists(folder.resolve("vars").resolve(relative))) {
                add(folder.resolve(relative), Owner.PLAY, name, true);
            }
        }
    }

    /// Ansible gives the variables of each role in a play to the other roles, too.
    private void warnOfRoles(Path folder) throws IOException {
        for (Path role : entries(folder.resolve("roles"))) {
            if (Files.isDirectory(role.resolve("tasks/shell_pcs"))) {
                continue; // the role ha_cluster itself
            }
            for (String part : List.of("defaults", "vars", "meta", "tasks")) {
                for (Path file : filesIn(role.resolve(part), 0)) {
                    if (mentions(file, ROLE_VARIABLE)) {
                        warn(file, "The ha_cluster variables of this file are not imported, because Quorate does not read roles. "
                                + "Move them to the play, or import the output of ha_cluster_info.");
                    }
                }
            }
        }
    }

    private void warnOfSettings(Path file) throws IOException {
        if (mentions(file, OTHER_PRECEDENCE)) {
            warn(file, "This file changes how Ansible combines variables, but Quorate uses the default precedence. "
                    + "Compare the design with the cluster, or import the output of ha_cluster_info.");
        }
    }

    private static boolean mentions(Path file, Pattern pattern) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) <= Source.MAX_BYTES
                && pattern.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find();
    }

    private void add(Path file, Owner owner, String name, boolean isBesidePlaybook) throws IOException, UnusableFileException {
        String text = text(file);
        if (VariableFile.isEncrypted(text)) {
            warn(file, "This file is not read, because Ansible Vault has encrypted it. "
                    + "An attribute that uses one of its variables becomes a named secret. "
                    + "It may also set ha_cluster variables, so the parts that no other file describes are unknown.");
            files.add(new NamedText(FileNames.of(file),
                    VariableFile.labelled(VariableFile.VAULT_TEXT, owner, name, isBesidePlaybook, files.size())));
        } else if (!text.lines().allMatch(line -> line.matches("\\s*(?:---\\s*|\\.\\.\\.\\s*)?(?:#.*)?"))) {
            files.add(new NamedText(FileNames.of(file), VariableFile.labelled(text, owner, name, isBesidePlaybook, files.size())));
        }
    }

    /// Returns a file, or the files of a folder in the order in which Ansible applies them.
    private List<Path> filesIn(Path path, int depth) throws IOException {
        if (Files.isRegularFile(path)) {
            return List.of(path);
        }
        if (depth >= DEEPEST) {
            warn(path, "This folder is not read, because it exceeds the limit of %d nested folders.".formatted(DEEPEST));
            return List.of();
        }
        List<Path> found = new ArrayList<>();
        for (Path entry : entries(path)) {
            if (nameOf(entry).matches(Files.isDirectory(entry) ? "[^.]+" : "[^.]+|.*\\.(?:ya?ml|json)")) {
                found.addAll(filesIn(entry, depth + 1));
            }
        }
        return found;
    }

    /// Omits hidden files and backups, as Ansible does.
    private static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(path -> !nameOf(path).startsWith(".") && !nameOf(path).endsWith("~"))
                    .sorted(Comparator.comparing(AnsibleFolder::nameOf)).toList();
        }
    }

    private static String nameOf(Path path) {
        return FileNames.of(path.getFileName());
    }

    private String text(Path file) throws IOException, UnusableFileException {
        if (Files.size(file) > Source.MAX_BYTES) {
            throw Source.tooLarge(FileNames.of(file));
        }
        TextEncoding.Decoded decoded = DesignFile.decode(FileNames.of(file), Files.readAllBytes(file));
        decoded.notes().forEach(note -> told.add(note.in(FileNames.of(file))));
        return decoded.text();
    }

    private void warn(Path path, String message) {
        told.add(new FileProblem(Severity.WARNING, 0, 0, message, FileNames.of(path)));
    }
}
