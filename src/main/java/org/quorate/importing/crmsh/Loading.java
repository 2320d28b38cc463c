package org.quorate.importing.crmsh;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.importing.draft.LineLedger;
import org.quorate.model.ClusterPart;

/// Applies a file of object definitions, in any order, as `crm configure load` does.
final class Loading {

    private static final String XML = "xml";

    private final CrmObjects objects;
    private final ObjectEdits edits;
    private final StatementLog log;
    private final boolean isTyped;
    private final List<Definition> definitions = new ArrayList<>();
    private final Set<Statement> rejected = new HashSet<>();

    /// @param isNested whether the object is a member within the XML of its container
    private record Definition(Statement statement, CrmObject object, boolean isNested) {}

    /// @param isTyped false for the output of `crm configure show`
    Loading(CrmObjects objects, StatementLog log, boolean isTyped) {
        this.objects = objects;
        edits = new ObjectEdits(objects);
        this.log = log;
        this.isTyped = isTyped;
    }

    static boolean isDefinition(String keyword) {
        return keyword.equals(XML) || ObjectWords.SECTIONS.containsKey(keyword);
    }

    /// Creates and replaces objects; properties and defaults are merged.
    void update(List<Statement> statements) {
        // fencing levels without a target need the nodes
        apply(statements.stream().filter(Loading::isNode).toList());
        apply(statements.stream().filter(each -> !isNode(each)).toList());
        statements.stream().filter(each -> !rejected.contains(each))
                .forEach(each -> each.skipReason().ifPresentOrElse(reason -> log.skipped(each, reason), () -> log.applied(each)));
    }

    private static boolean isNode(Statement statement) {
        return statement.keyword().equals("node") || statement.text().startsWith("xml <node ");
    }

    /// The same, but deletes the objects that the statements do not define.
    void push(List<Statement> statements) {
        Set<String> defined = new HashSet<>();
        statements.stream().filter(each -> !each.isSkipped()).forEach(each -> parse(each).forEach(object -> defined.add(key(object))));
        List<CrmObject> others = objects.all().stream().filter(object -> !defined.contains(key(object))).toList();
        delete(others.stream().filter(each -> each.section().equals("constraints")).toList());
        delete(others.stream().filter(CrmObject::isContainer).toList());
        update(statements.stream().filter(each -> !rejected.contains(each)).toList());
        delete(others);
    }

    private void delete(List<CrmObject> doomed) {
        edits.delete(doomed.stream().flatMap(each -> objects.find(each.section(), each.id()).stream()).toList());
    }

    private static String key(CrmObject object) {
        return object.section() + " " + object.id();
    }

    private void apply(List<Statement> statements) {
        definitions.clear();
        statements.stream().filter(each -> !each.isSkipped()).forEach(this::define);
        List<Definition> distinct = distinct();
        Set<String> existing = new HashSet<>(objects.all().stream().map(Loading::key).toList());
        // crmsh creates the new objects before it replaces the others
        Comparator<Definition> order = Comparator.comparing(each -> existing.contains(key(each.object())));
        for (Definition each : distinct.stream().sorted(order.thenComparing(Definition::object, ObjectEdits.IN_CREATION_ORDER)).toList()) {
            CrmObject object = each.object();
            try {
                if (existing.contains(key(object)) && !isMerged(object)) {
                    edits.replace(object);
                } else {
                    edits.create(object);
                }
            } catch (RejectedStatementException reason) {
                reject(each.statement(), reason);
            }
        }
    }

    /// crmsh replaces a node only if the statement has its ID.
    private static boolean isMerged(CrmObject object) {
        return object.isOptions() || object.isNode() && object.element().get("id").isEmpty();
    }

    private void define(Statement statement) {
        List<CrmObject> parsed = parse(statement);
        for (int i = 0; i < parsed.size(); i++) {
            statement.locate(parsed.get(i).element());
            definitions.add(new Definition(statement, parsed.get(i), parsed.get(i).isResource() && i + 1 < parsed.size()));
        }
    }

    private List<CrmObject> parse(Statement statement) {
        try {
            if (statement.keyword().equals(XML)) {
                return XmlStatement.read(statement.text().substring(XML.length()).strip());
            }
            Words words = isTyped ? Words.typed(statement.text()) : Words.listed(statement.text());
            String keyword = words.nextKeyword();
            return List.of(ObjectWords.read(keyword, words, edits::nodeNames));
        } catch (RejectedStatementException reason) {
            reject(statement, reason);
            return List.of();
        }
    }

    /// crmsh prints the members of a container in XML twice: within it, and on their own. Any other repetition is an error.
    private List<Definition> distinct() {
        Map<String, Integer> positions = new HashMap<>();
        List<Definition> distinct = new ArrayList<>();
        for (Definition each : definitions) {
            Integer earlier = each.object().isOptions() && !isTyped ? null : positions.putIfAbsent(key(each.object()), distinct.size());
            if (earlier == null) {
                distinct.add(each);
            } else if (each.isNested()) {
                distinct.set(earlier, each);
            } else if (!distinct.get(earlier).isNested()) {
                reject(each.statement(), new RejectedStatementException("%s is already defined at line %d. Remove one of the definitions."
                        .formatted(each.object().id(), distinct.get(earlier).statement().firstLine())));
            }
        }
        return distinct;
    }

    private void reject(Statement statement, RejectedStatementException reason) {
        if (rejected.add(statement)) {
            Optional<String> section = Optional.ofNullable(ObjectWords.SECTIONS.get(statement.keyword()));
            log.rejected(statement, reason, section.map(ClusterPart::in).map(Set::copyOf).orElse(LineLedger.ALL_PARTS));
        }
    }
}
