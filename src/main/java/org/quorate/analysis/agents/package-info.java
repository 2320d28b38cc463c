/// What agents need from the configuration and from other resources.
@NullMarked
package org.quorate.analysis.agents;

import org.jspecify.annotations.NullMarked;
