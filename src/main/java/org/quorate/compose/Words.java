package org.quorate.compose;

import org.quorate.analysis.nodes.MachineRole;
import org.quorate.model.Element;
import org.quorate.model.SharedStorage;
import org.quorate.model.Term;
import org.quorate.model.VirtualMachine;

/// What kinds of elements are called in sentences.
public final class Words {

    private Words() {
    }

    /// "a rack", "a managed VM"
    public static String a(Draft draft, Element element) {
        return switch (element) {
            case VirtualMachine vm when draft.role(vm) != MachineRole.OUTSIDE -> aRole(draft.role(vm));
            case SharedStorage _ -> Term.STORAGE.one();
            default -> Term.of(element, draft.topology()).withArticle();
        };
    }

    public static String aRole(MachineRole role) {
        return switch (role) {
            case MEMBER, REMOTE, GUEST, OPAQUE -> "a " + role.term();
            case OUTSIDE -> role.term();
        };
    }
}
