/// Differences between Linux, Windows and macOS that several packages need.
@NullMarked
package org.quorate.platform;

import org.jspecify.annotations.NullMarked;
