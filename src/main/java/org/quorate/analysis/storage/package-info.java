/// What the design states about the disks of resources.
@NullMarked
package org.quorate.analysis.storage;

import org.jspecify.annotations.NullMarked;
