/// Present: the diagram on a projector, with one caption and the playback buttons.
///
/// Not here: how a view is folded and framed, which `org.quorate.export` does for slides too.
@NullMarked
package org.quorate.app.mode.present;

import org.jspecify.annotations.NullMarked;
