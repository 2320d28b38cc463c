package org.quorate.app.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.OwnStep;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Notices;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.MachineConversion;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.References;
import org.quorate.text.Count;

/// "Convert to VM" and "Convert to host".
public record MachineCommands(DesignSession session, Selection selection, Notices notices) {

    private static final String NOTICE = "converted";
    private static final int LISTED_EFFECTS = 6;

    public void bind(Actions actions) {
        actions.bind(Command.MAKE_VM,
                Handler.when(() -> areAll(Host.class), () -> convert("Drag each VM onto its host in the Hardware view.")));
        actions.bind(Command.MAKE_HOST,
                Handler.when(() -> areAll(VirtualMachine.class), () -> convert("Add power and a BMC in the inspector.")));
        session.listen((_, _) -> notices.close(NOTICE));
    }

    /// A selected node means its host or VM.
    private List<Machine> machines() {
        return selection.elements().stream().map(each -> References.machine(each).orElse(each.id())).distinct()
                .flatMap(id -> session.design().topology().find(id, Machine.class).stream()).toList();
    }

    private boolean areAll(Class<? extends Machine> type) {
        List<Machine> machines = machines();
        return !machines.isEmpty() && machines.stream().allMatch(type::isInstance);
    }

    private void convert(String nextStep) {
        Verdict verdict = MachineConversion.of(session.design(), session.facts(), machines());
        if (!(verdict instanceof Verdict.Offers offers)) {
            notices.say(verdict.sentence() + ".");
            return;
        }
        List<String> effects = offers.best().clauses();
        List<String> sentences = new ArrayList<>(effects.stream().limit(LISTED_EFFECTS).toList());
        if (effects.size() > LISTED_EFFECTS) {
            sentences.add(Count.of(effects.size() - LISTED_EFFECTS, "more change"));
        }
        sentences.add(nextStep);
        OwnStep step = OwnStep.commit(session, offers.best().edit());
        Map<String, Runnable> answers = new LinkedHashMap<>();
        answers.put("OK", () -> {});
        answers.put("Undo", step::takeBack);
        notices.offer(NOTICE, String.join(". ", sentences), answers);
    }
}
