package org.quorate.app.whatif.play;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlElement;
import org.quorate.model.Names;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.placement.Engine;

/// The engine for one design, built by whoever asks the first question: in the background, as it takes a while for a large design. Safe for
/// several threads.
public final class DesignEngine {

    private final Facts facts;
    private final Optional<XmlElement> status;
    private final EventWords words;
    private @Nullable WhatIf built;

    /// @param status how the cluster stands with which it begins; empty: all of it is up
    DesignEngine(Facts facts, Optional<XmlElement> status) {
        this.facts = facts;
        this.status = status;
        words = new EventWords(facts, Names.of(facts.topology().elements()));
    }

    boolean isFor(Facts present, Optional<XmlElement> standing) {
        return facts == present && status.equals(standing);
    }

    /// At hand at once.
    public EventWords words() {
        return words;
    }

    /// Not for the JavaFX thread: may build it first, or wait until another thread has.
    public synchronized WhatIf get() {
        WhatIf engine = built;
        if (engine == null) {
            engine = by(Engine.BUILT_IN);
            built = engine;
        }
        return engine;
    }

    /// The same with somebody else who places the resources. Not for the JavaFX thread.
    public WhatIf by(Engine engine) {
        return status.map(cib -> WhatIf.now(facts, engine, LiveClusterState.of(facts, cib))).orElseGet(() -> WhatIf.of(facts, engine));
    }
}
