package org.quorate.simulate.sizing;

import java.nio.charset.StandardCharsets;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.cib.XmlText;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.schedule.Startup;

/// The size of the uncompressed CIB of a running cluster, in bytes.
///
/// @param status         an estimate from the number of history entries
/// @param hasFixedBuffer whether Pacemaker may be older than 3.0.1, which no longer limits the size of a message
public record CibSize(long configuration, long status, boolean hasFixedBuffer) {

    /// The default of `PCMK_ipc_buffer`. Source: Pacemaker 2.1.9 etc/sysconfig/pacemaker.in
    static final int IPC_BUFFER_KIB = 128;

    /// Typical sizes of `node_state`, `lrm_resource` and `lrm_rsc_op` in Pacemaker 2.1.
    private static final int NODE = 250;
    private static final int RESOURCE = 110;
    private static final int OPERATION = 470;

    /// Each probe leaves one operation in the history, and each running resource adds its monitor.
    static CibSize of(Startup start, StartProbes probes, PacemakerVersion version) {
        SchedulingProblem problem = start.state().problem();
        long running = start.assignment().places().values().stream().filter(Placed::runs).count();
        return new CibSize(XmlText.of(problem.cib()).getBytes(StandardCharsets.UTF_8).length,
                (long) NODE * problem.nodeNames().size() + Math.max(probes.total(), running) * (RESOURCE + OPERATION)
                        + running * OPERATION,
                !version.isAtLeast("3.0.1"));
    }

    public long total() {
        return configuration + status;
    }

    /// Whether the uncompressed CIB may exceed the default IPC buffer. The margin allows for an inexact estimate and a growing history.
    boolean mayExceedBuffer() {
        return hasFixedBuffer && total() > IPC_BUFFER_KIB * 1024L * 3 / 4;
    }
}
