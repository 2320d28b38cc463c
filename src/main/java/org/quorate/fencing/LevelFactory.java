package org.quorate.fencing;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.NaturalId;

/// Creates fencing levels, with the names that pcs gives them.
public final class LevelFactory {

    /// The highest index that Pacemaker supports.
    public static final int LAST = 9;

    private LevelFactory() {
    }

    public static String nameFor(String node, int index) {
        return "fl-" + node + "-" + index;
    }

    public static FencingLevel create(ElementId id, String name, FencingLevel.Target target, int index, List<String> devices) {
        return new FencingLevel(id, name, target, Integer.toString(index), devices, Foreign.NONE);
    }

    /// All levels of a node, numbered from 1.
    ///
    /// @param firstName the node's name before any rename, from which the ids derive
    public static List<FencingLevel> numbered(String node, String firstName, List<List<String>> devices) {
        List<FencingLevel> levels = new ArrayList<>();
        for (int index = 1; index <= devices.size(); index++) {
            ElementId id = NaturalId.free(_ -> false, FencingLevel.class, nameFor(firstName, index));
            levels.add(create(id, nameFor(node, index), new FencingLevel.NodeTarget(node), index, devices.get(index - 1)));
        }
        return levels;
    }
}
