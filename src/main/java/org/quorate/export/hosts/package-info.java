/// The script that checks and prepares each machine.
@NullMarked
package org.quorate.export.hosts;

import org.jspecify.annotations.NullMarked;
