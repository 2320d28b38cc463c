/// The replicas of promotable clones.
@NullMarked
package org.quorate.analysis.replicas;

import org.jspecify.annotations.NullMarked;
