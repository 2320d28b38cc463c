package org.quorate.export.pcs.command;

import org.quorate.model.AgentKind;
import org.quorate.model.Primitive;

/// What pcs takes a primitive for. It ignores templates, so a primitive that uses one is a plain resource to its commands.
///
/// Source: pcs/lib/cib/resource/stonith.py (`is_stonith`)
public final class PcsKind {

    private PcsKind() {
    }

    public static boolean isStonith(Primitive primitive) {
        return AgentKind.FENCE.includes(primitive.agent());
    }

    public static boolean isRemote(Primitive primitive) {
        return AgentKind.REMOTE.includes(primitive.agent());
    }
}
