/// Routes the cables, uplinks and site links of the Hardware view. [CableRouter] is the entry point.
///
/// Lines run on a grid of tracks, and no two trunks share a piece of track. Lines that touch therefore either cross at a right angle or
/// belong together.
@NullMarked
package org.quorate.layout.cables;

import org.jspecify.annotations.NullMarked;
