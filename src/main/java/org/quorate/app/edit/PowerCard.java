package org.quorate.app.edit;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.Notices;
import org.quorate.compose.Offer;
import org.quorate.compose.Replugging;
import org.quorate.model.Design;

/// Offers the PDUs of their rack, and the feeds and switches of their site, to those that a step has left without them, however the
/// step was made.
public final class PowerCard {

    private static final String ID = "power-card";

    private final DesignSession session;
    private final Notices notices;
    /// the design before the steps that the card speaks of
    private Design since;
    private boolean shown;

    public PowerCard(DesignSession session, Notices notices) {
        this.session = session;
        this.notices = notices;
        since = session.design();
    }

    /// From now on.
    public void watch() {
        session.listen(this::changed);
    }

    private void changed(Design before, Design after) {
        if (session.isUntouched()) {
            close();
        } else if (before.topology() != after.topology()) {
            since = shown ? since : before;
            Replugging.after(since.topology(), after.topology()).ifPresentOrElse(this::show, this::close);
        }
    }

    private void show(Offer offer) {
        shown = true;
        Map<String, Runnable> answers = new LinkedHashMap<>();
        answers.put(offer.edit().label(), () -> session.commit(offer.edit()));
        answers.put("Keep connections", this::close);
        notices.offer(ID, offer.effect() + ".", answers);
    }

    private void close() {
        shown = false;
        notices.close(ID);
    }
}
