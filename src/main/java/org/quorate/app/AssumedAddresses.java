package org.quorate.app;

import java.util.List;
import java.util.function.Consumer;
import org.quorate.app.document.DesignSession;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.text.Names;

/// Says which addresses the management controllers of new hosts have been given: a wrong one fences another machine.
final class AssumedAddresses {

    private AssumedAddresses() {
    }

    static void announce(DesignSession session, Consumer<String> say) {
        session.listen((before, after) -> {
            if (before.topology() != after.topology() && session.redoLabel().isEmpty()
                    && session.undoLabel().filter(label -> label.startsWith("Add ")).isPresent()) {
                List<String> assumed = assumed(before, after);
                if (!assumed.isEmpty()) {
                    say.accept("Management controller assumed: %s. The inspector has the address.".formatted(Names.listed(assumed, 3)));
                }
            }
        });
    }

    private static List<String> assumed(Design before, Design after) {
        return after.topology().all(Host.class).filter(host -> !before.topology().elements().contains(host.id()))
                .flatMap(host -> host.controller().flatMap(ManagementController::address).map(address -> host.name() + " at " + address)
                        .stream())
                .toList();
    }
}
