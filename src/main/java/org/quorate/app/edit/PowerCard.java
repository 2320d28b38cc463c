package org.quorate.app.edit;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.Notices;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.Replugging;
import org.quorate.compose.fencing.MissingFencingValues;
import org.quorate.model.Design;

/// Offers the PDUs of their rack, and the feeds and switches of their site, to those that a step has left without them, however the
/// step was made. Then asks for the BMC addresses and outlets that fencing needs.
public final class PowerCard {

    private static final String ID = "power-card";

    private final DesignSession session;
    private final Notices notices;
    private final Runnable setUpFencing;
    /// the design before the steps that the card speaks of
    private Design since;
    private boolean shown;

    public PowerCard(DesignSession session, Notices notices, Runnable setUpFencing) {
        this.setUpFencing = setUpFencing;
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
            Replugging.after(since.topology(), after.topology()).ifPresentOrElse(this::show,
                    () -> MissingFencingValues.after(since.topology(), after.topology()).ifPresentOrElse(this::askForValues, this::close));
        }
    }

    private void show(Offer offer) {
        shown = true;
        Map<String, Runnable> answers = new LinkedHashMap<>();
        answers.put(offer.edit().label(), () -> session.commit(offer.edit()));
        answers.put("Keep connections", this::close);
        notices.offer(ID, offer.effect() + ".", answers);
    }

    private void askForValues(String text) {
        shown = true;
        Map<String, Runnable> answers = new LinkedHashMap<>();
        answers.put("Set up fencing…", setUpFencing);
        answers.put("Enter later", this::close);
        notices.offer(ID, text, answers);
    }

    private void close() {
        shown = false;
        notices.close(ID);
    }
}
