/// Translates a design into pcs commands ([PcsPlanner], [PcsPlan]) and writes them as shell text. Scripts and playbooks both use it.
@NullMarked
package org.quorate.export.pcs.command;

import org.jspecify.annotations.NullMarked;
