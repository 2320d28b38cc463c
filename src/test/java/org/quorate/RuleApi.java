package org.quorate;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.CibBoolean;
import org.quorate.rules.Remedy;
import org.quorate.rules.RuleProvider;

/// Finds the public types that a custom rule can reach.
final class RuleApi {

    private RuleApi() {
    }

    /// Returns the names of the top-level types, as in a release's `types.txt`.
    static Set<String> types(JavaClasses classes) {
        Deque<JavaClass> open = new ArrayDeque<>();
        open.add(classes.get(RuleProvider.class));
        open.add(classes.get(Remedy.class));
        open.add(classes.get(CibBoolean.class));
        Set<JavaClass> visited = new HashSet<>();
        Set<String> names = new TreeSet<>();
        while (!open.isEmpty()) {
            JavaClass type = open.remove();
            if (classes.contain(type.getName()) && type.getModifiers().contains(JavaModifier.PUBLIC) && visited.add(type)) {
                names.add(type.getName().split("\\$")[0]);
                open.addAll(reachedFrom(type));
            }
        }
        return names;
    }

    private static Set<JavaClass> reachedFrom(JavaClass type) {
        Set<JavaClass> reached = new HashSet<>(type.getAllClassesSelfIsAssignableTo());
        type.getPermittedSubclasses().ifPresent(reached::addAll);
        for (JavaMember member : type.getMembers()) {
            if (member.getModifiers().contains(JavaModifier.PUBLIC)) {
                reached.addAll(member.getAllInvolvedRawTypes());
            }
        }
        return reached;
    }
}
