package org.quorate.export.ansible;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.quorate.RealTool;

/// Stands in for pacemaker_remote: accepts TLS sessions with one pre-shared key, on a free port of the loopback address.
public final class KeyServer implements AutoCloseable {
    private final Process process;
    private final String port;

    public KeyServer(String key) throws IOException {
        process = new ProcessBuilder(RealTool.require("openssl").program().toString(), "s_server", "-www", "-tls1_2", "-nocert", "-accept",
                "127.0.0.1:0", "-psk_identity", "lrmd", "-psk", HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8)))
                .redirectErrorStream(true).start();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        String listening = output.lines().filter(line -> line.startsWith("ACCEPT")).findFirst().orElseThrow();
        port = listening.substring(listening.lastIndexOf(':') + 1);
    }

    public String port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
