package org.quorate.importing.ansible;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agents.Disclosure;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;

/// Accounts for each line of a playbook, and warns about values that the role ignores or changes.
final class Usage {

    /// Keys that configure hosts or packages, not the cluster.
    private static final Set<String> HOST_KEYS = Set.of("sbd_watchdog_modules", "sbd_watchdog_modules_blocklist");
    /// A line without a key or value: brackets, dashes, anchors, tags, directives and the markers of documents.
    private static final Pattern SYNTAX_ONLY = Pattern.compile("(?:[-\\[\\]{},.:?\\s]|[&!]\\S++)*+(?:#.*)?|%.*");

    private final CibDraft draft;
    private final Map<YamlNode, String> collections = new LinkedHashMap<>();
    private final Set<YamlNode> convertedScalars = new LinkedHashSet<>();

    Usage(CibDraft draft) {
        this.draft = draft;
    }

    void readCollection(YamlNode node, String name) {
        collections.putIfAbsent(node, name);
    }

    void readScalar(YamlNode node) {
        if (!node.text().isEmpty() && !node.text().equalsIgnoreCase(node.source()) && !node.source().matches("(?i)yes|no")) {
            convertedScalars.add(node);
        }
    }

    /// Reads one entry of a list. If that fails, all its lines are rejected.
    void attempt(Set<ClusterPart> affected, Variable entry, Runnable step) {
        if (!attempt(affected, step)) {
            draft.lines().rejectedWithPrevious(entry.line(), entry.lastLine());
        }
    }

    /// Runs a step and returns whether it succeeded. If it fails, the error is recorded and the other objects are still read.
    boolean attempt(Set<ClusterPart> affected, Runnable step) {
        int collectionsBefore = collections.size();
        try {
            step.run();
            return true;
        } catch (UnreadableException unreadable) {
            reject(unreadable, affected);
            // The keys that the step did not reach need no warning.
            collections.keySet().stream().skip(collectionsBefore).toList().forEach(collections::remove);
            return false;
        }
    }

    void reject(UnreadableException unreadable, Set<ClusterPart> affected) {
        draft.lines().rejected(unreadable.line(), unreadable.line(), String.valueOf(unreadable.getMessage()), affected);
    }

    /// Rejects a text that cannot be parsed.
    void rejectAll(UnreadableException unreadable, String text) {
        reject(unreadable, Set.of(ClusterPart.values()));
        draft.lines().rejectedWithPrevious(1, (int) text.lines().count());
    }

    void warn(int line, String message) {
        draft.tell(Severity.WARNING, line, message);
    }

    void finish(YamlDocuments documents, String text) {
        account(documents, text.lines().toList());
        collections.forEach(this::warnOfUnused);
        documents.repeatedKeys()
                .forEach(key -> warn(key.line(), "%s is repeated in the same mapping. Ansible uses the last value.".formatted(key.text())));
        // The value is not quoted, because it may be a password.
        convertedScalars.forEach(node -> warn(node.line(), "Ansible reads the unquoted value on this line as %s, which changes its text. %s"
                .formatted(switch (node.kind()) {
                    case BOOLEAN -> "the boolean " + node.text();
                    case NUMBER -> "a number";
                    default -> "a time";
                }, "Put the value in quotes to keep it as written.")));
    }

    private void account(YamlDocuments documents, List<String> lines) {
        for (YamlNode node : documents.nodes()) {
            for (int line : node.lines()) {
                if (node.isUsed()) {
                    draft.lines().applied(line, line);
                } else {
                    draft.lines().skipped(line, line, SkipReason.NOT_CONFIGURATION);
                }
            }
        }
        for (int line = 1; line <= lines.size(); line++) {
            if (lines.get(line - 1).stripLeading().startsWith("#")) {
                draft.lines().skipped(line, line, SkipReason.COMMENT);
            } else if (SYNTAX_ONLY.matcher(lines.get(line - 1)).matches()) {
                draft.lines().applied(line, line);
            }
        }
    }

    private void warnOfUnused(YamlNode collection, String name) {
        collection.entries().values().stream().map(YamlNode.Entry::key).filter(key -> !key.isUsed() && !HOST_KEYS.contains(key.text()))
                .forEach(key -> warn(key.line(), "The role ignores the key %s here, so it is not imported."
                        .formatted(Disclosure.upToWithheld(key.text()))));
        collection.items().stream().filter(item -> !item.isUsed())
                .forEach(item -> warn(item.line(),
                        "The role uses only the first entry of %s, so this one is not imported.".formatted(name)));
    }
}
