package org.quorate.app.mode.whatif.play;

import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.model.Names;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.placement.Engine;

/// The engine for one design, built by whoever asks the first question: in the background, as it takes a while for a large design. Safe for
/// several threads.
public final class DesignEngine {

    private final Facts facts;
    private final EventWords words;
    private @Nullable WhatIf built;

    DesignEngine(Facts facts) {
        this.facts = facts;
        words = new EventWords(facts, Names.of(facts.topology().elements()));
    }

    boolean isFor(Facts present) {
        return facts == present;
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
        return WhatIf.of(facts, engine);
    }
}
