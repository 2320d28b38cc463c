/// The predicted output of `crm_mon`.
@NullMarked
package org.quorate.app.panel.monitor;

import org.jspecify.annotations.NullMarked;
