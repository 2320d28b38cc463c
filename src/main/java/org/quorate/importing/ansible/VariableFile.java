package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A file in `group_vars`, `host_vars` or `vars_files`. Only its path names its owner, so [#labelled] appends that to the text, as a YAML
/// document. The text is then recognised by its content like any other input, and its line numbers stay valid.
public final class VariableFile {

    private static final String LABEL = "quorate_variables_of";
    private static final String VAULT = "quorate_vault";
    /// The text that stands for an encrypted file.
    public static final String VAULT_TEXT = VAULT + ": true\n";
    private static final String LABEL_START = "\n--- {" + LABEL + ": ";

    /// The kind of object that a file is named after.
    public enum Owner {
        GROUP, HOST,
        /// A play names the file in `vars_files`.
        PLAY
    }

    private final Owner owner;
    private final String name;
    private final boolean isBesidePlaybook;
    private final YamlNode variables;

    private VariableFile(Owner owner, String name, boolean isBesidePlaybook, YamlNode variables) {
        this.isBesidePlaybook = isBesidePlaybook;
        this.owner = owner;
        this.name = name;
        this.variables = variables;
    }

    /// @param name             of the group or host, or as the play writes it
    /// @param isBesidePlaybook false if the file is in the folder of the inventory
    /// @param position         unique; the higher of two files with the same name overrides the lower
    public static String labelled(String text, Owner owner, String name, boolean isBesidePlaybook, int position) {
        return "%s%s[%s, '%s', %s, %d]}\n".formatted(text.endsWith("\n") ? text.substring(0, text.length() - 1) : text, LABEL_START, owner,
                name.replace("'", "''"), isBesidePlaybook, position);
    }

    public static boolean isLabelled(String text) {
        return text.endsWith("]}\n") && text.contains(LABEL_START);
    }

    /// Whether Ansible Vault has encrypted the whole file.
    public static boolean isEncrypted(String text) {
        return text.stripLeading().startsWith("$ANSIBLE_VAULT");
    }

    /// Removes the variable files and their labels from the documents, and returns the files, those that override first.
    static List<VariableFile> takeFrom(List<YamlNode> documents) {
        NavigableMap<Integer, VariableFile> files = new TreeMap<>();
        for (int index = documents.size() - 1; index > 0; index--) {
            List<YamlNode> label = documents.get(index).get(LABEL).map(YamlNode::items).orElse(List.of());
            Optional<Owner> owner = label.size() == 4 && label.getLast().text().matches("\\d{1,9}")
                    ? Stream.of(Owner.values()).filter(each -> each.name().equals(label.getFirst().text())).findFirst() : Optional.empty();
            if (owner.isPresent()) {
                documents.remove(index);
                index--;
                files.put(Integer.parseInt(label.getLast().text()),
                        new VariableFile(owner.get(), label.get(1).text(), label.get(2).text().equals("True"), documents.remove(index)));
                label.getFirst().use();
            }
        }
        return new ArrayList<>(files.reversed().values());
    }

    static boolean isVault(YamlNode variables) {
        return variables.get(VAULT).isPresent();
    }

    boolean isOf(Owner kind, String other) {
        return owner == kind && name.equals(other);
    }

    boolean isBesidePlaybook() {
        return isBesidePlaybook;
    }

    YamlNode variables() {
        return variables;
    }
}
