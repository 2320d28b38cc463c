/// How Pacemaker and Corosync read times, numbers and words, and which ones they refuse.
@NullMarked
package org.quorate.analysis.values;

import org.jspecify.annotations.NullMarked;
