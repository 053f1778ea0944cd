package io.murmur.client.bench;

import java.nio.file.Path;

/** Measures calls between two installed agents: {@code LAUNCHER lossy} over a bad link, or {@code LAUNCHER streams}. */
public final class CallRace {
    private CallRace() {}

    public static void main(String[] args) throws Exception {
        try (Processes processes =
                new Processes(Path.of(args[0]).toAbsolutePath().toString())) {
            switch (args[1]) {
                case "lossy" -> LossyLink.measure(processes);
                case "streams" -> StreamDelay.measure(processes);
                default -> throw new IllegalArgumentException("expected lossy or streams; see `murmur measure calls`");
            }
        }
        System.exit(0);
    }
}
