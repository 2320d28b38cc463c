/// What fails together with a rack, site, zone or power source.
@NullMarked
package org.quorate.analysis.domains;

import org.jspecify.annotations.NullMarked;
